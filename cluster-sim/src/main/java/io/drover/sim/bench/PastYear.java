package io.drover.sim.bench;

import io.drover.api.events.EventJournal;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.OutageCause;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.StoredShift;
import io.drover.proto.v1.VmNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Writes a made-up year of uptime history and events into a cluster's data folders. Each month, every VM migrates away
 * and back for an update, one host fails, and the coordinator changes twice. Each day, one VM in a thousand crashes. One
 * in fifty is stopped all year, and all hosts lose power once.
 */
final class PastYear {
    private static final int DAYS = 365;
    private static final int MONTH = 30;
    private static final int POWER_CUT = 180;

    /** A coordinator fetches this many hosts' logs at a time, and then begins another shift. */
    private static final int LOGS_OF_WATCH = 4;

    private final Instant start = Instant.now().minus(Duration.ofDays(DAYS));
    private final Random random = new Random(1);
    private final List<String> hosts;
    private final List<String> vms;
    private Instant now = start;

    /** VM number N lives on host number N modulo the number of hosts. */
    PastYear(List<String> hosts, List<String> vms) {
        this.hosts = hosts;
        this.vms = vms;
    }

    /** Writes the shifts that voters keep. */
    void writeShifts(List<Path> dataFolders) throws IOException {
        for (int day = 0; day < DAYS; day++) {
            for (StoredShift shift : shifts(day)) {
                byte[] bytes = shift.toByteArray();
                for (Path data : dataFolders) {
                    Files.write(
                            Files.createDirectories(data.resolve("availability"))
                                    .resolve(Times.fromProto(shift.getSince()).toEpochMilli() + ".watch"),
                            bytes);
                }
            }
        }
    }

    private List<StoredShift> shifts(int day) {
        boolean isElection = day % (MONTH / 2) == 0;
        now = morning(day).plusSeconds(day == POWER_CUT ? 900 : isElection ? 8 : 0);
        List<StoredShift> shifts = new ArrayList<>();
        shifts.add(next(now.plusSeconds(1))
                .setMembers(VmNames.newBuilder().addAllVms(vms))
                .build());
        for (int first = 0; isElection && first < hosts.size(); first += LOGS_OF_WATCH) {
            StoredShift.Builder logs = next(now.plusSeconds(1));
            IntStream.range(first, Math.min(hosts.size(), first + LOGS_OF_WATCH))
                    .flatMap(this::vmsOf)
                    .forEach(vm -> addRuns(logs, vm, day));
            shifts.add(logs.build());
        }
        StoredShift.Builder rest = next(morning(day + 1));
        random.ints(Math.max(1, vms.size() / 1000), 0, vms.size())
                .forEach(vm ->
                        rest.addLapses(outage(vm, OutageCause.CRASHED, noon(day).plusSeconds(3600))));
        if (day % MONTH == 1) {
            vmsOf(day % hosts.size()).forEach(vm -> rest.addLapses(outage(vm, OutageCause.HOST_LOST, noon(day))));
        }
        shifts.add(rest.build());
        return shifts;
    }

    private StoredShift.Builder next(Instant until) {
        StoredShift.Builder shift = StoredShift.newBuilder()
                .setSince(Times.toProto(now))
                .setUntil(Times.toProto(until))
                .setTracksRemovals(true);
        now = until;
        for (int vm = 0; vm < vms.size(); vm += 50) {
            shift.addLapses(outage(vm, OutageCause.STOPPED, start).clearUntil());
        }
        return shift;
    }

    /** The logs have the runs before, during and since the last update. */
    private void addRuns(StoredShift.Builder shift, int vm, int day) {
        Instant left = morning(day - 7).plusSeconds(vm);
        Instant back = left.plusSeconds(1200);
        shift.addRuns(run(vm, morning(day - MONTH).plusSeconds(3600), left).setEnd(OutageCause.UNSEEN.label()))
                .addRuns(run(vm, left, back)
                        .setHost(hosts.get(random.nextInt(hosts.size())))
                        .setEnd(OutageCause.UNSEEN.label()))
                .addRuns(
                        day == POWER_CUT
                                ? run(vm, back, morning(day)).setEnd(OutageCause.HOST_LOST.label())
                                : run(vm, back, now));
    }

    private GuestRun.Builder run(int vm, Instant since, Instant until) {
        boolean spansPowerCut = since.isBefore(morning(POWER_CUT)) && until.isAfter(morning(POWER_CUT));
        return GuestRun.newBuilder()
                .setVm(vms.get(vm))
                .setHost(hosts.get(vm % hosts.size()))
                .setSince(Times.toProto(spansPowerCut ? morning(POWER_CUT).plusSeconds(900) : since))
                .setUntil(Times.toProto(until));
    }

    private Lapse.Builder outage(int vm, OutageCause cause, Instant since) {
        return Lapse.newBuilder()
                .setVm(vms.get(vm))
                .setHost(hosts.get(vm % hosts.size()))
                .setCause(cause.label())
                .setSince(Times.toProto(since))
                .setUntil(Times.toProto(since.plusSeconds(40)));
    }

    /** Writes a host's journal: two events for each migration, and one for each failover. */
    void writeEvents(String host, Path data) {
        int number = hosts.indexOf(host);
        for (int day = 1; day + 7 < DAYS; day += MONTH) {
            now = noon(day);
            if (day % hosts.size() == number) {
                log(data, number, Severity.WARNING, EventKind.VM_LOST_ITS_HOST, "has lost its host " + host);
            }
            now = morning(day + 7).plusSeconds(600L * number);
            for (String step : List.of("leaves ", "has left ", "returns to ", "has returned to ")) {
                String text = step + host + " by live migration, for the monthly update";
                log(data, number, Severity.INFO, EventKind.MIGRATION, text);
            }
        }
    }

    /** A journal drops the events that come faster than it writes them, and closing it waits for the writes. */
    private void log(Path data, int host, Severity severity, EventKind kind, String text) {
        try (EventJournal journal = EventJournal.open(data.resolve("events"), new NodeId(hosts.get(host)), () -> now)) {
            vmsOf(host).forEach(vm -> {
                now = now.plusMillis(100);
                journal.append(Reason.of(severity, kind, vms.get(vm), text));
            });
        }
    }

    private IntStream vmsOf(int host) {
        return IntStream.iterate(host, vm -> vm < vms.size(), vm -> vm + hosts.size());
    }

    private Instant morning(int day) {
        return start.plus(Duration.ofDays(day));
    }

    private Instant noon(int day) {
        return morning(day).plus(Duration.ofHours(6));
    }
}
