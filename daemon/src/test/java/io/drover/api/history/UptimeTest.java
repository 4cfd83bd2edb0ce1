package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.codec.HistoryCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.status.HealthChanges;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.history.GuestLog;
import io.drover.engine.history.ShiftRecorder;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.problem.Cause;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.GuestPoll;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmSpec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.StoredShift;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the coordinators' shifts make of a cluster's days. */
class UptimeTest {
    private ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).running("db", "hv3", 4).ticks(4);
    private final Map<Timestamp, StoredShift> shifts = new HashMap<>();
    private ShiftRecorder recorder = new ShiftRecorder();

    private final Map<NodeId, GuestLog> logs = new HashMap<>();

    private void pass(Duration time) {
        for (Instant end = cluster.now().plus(time); cluster.now().isBefore(end); cluster.tick()) {
            cluster.hosts().values().stream()
                    .filter(FakeHost::isExecutingAnything)
                    .forEach(this::poll);
            recorder.poll(cluster.view(), cluster.now())
                    .map(HistoryCodec::toProto)
                    .ifPresent(shift -> shifts.put(shift.getSince(), shift));
            for (NodeId host : recorder.dueLogs()) {
                recorder.addLog(host, log(host).stored().log(), Duration.between(hostTime(), cluster.now()));
            }
        }
    }

    /** The hosts' clocks differ from the coordinator's. */
    private Instant hostTime() {
        return cluster.now().plus(Duration.ofHours(3));
    }

    private GuestLog log(NodeId host) {
        return logs.computeIfAbsent(host, id -> new GuestLog(GuestLog.Stored.NOTHING, "first boot"));
    }

    private void poll(FakeHost host) {
        Map<VmId, GuestStatus> guests = new HashMap<>();
        host.report()
                .guests()
                .forEach(guest -> guests.put(guest.vm(), new GuestStatus(guest.vm(), guest.state(), 0, false, "")));
        log(host.id()).add(new GuestPoll(hostTime(), guests, guests.keySet(), Set.of()), Optional.empty());
    }

    private void passWithoutCoordinator(int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.hosts().values().forEach(this::poll);
            cluster.skip(Duration.ofSeconds(1));
        }
        cluster.newCoordinator();
    }

    private void passUntilRunning(String vm, String notOn) {
        while (cluster.hosts().values().stream()
                .noneMatch(host -> !host.id().value().equals(notOn) && host.isExecuting(new VmId(vm)))) {
            pass(Duration.ofMillis(1));
        }
    }

    private VmAvailability of(String vm) {
        return uptimes().of(vm, 100);
    }

    private Uptimes uptimes() {
        Instant seen = shifts.values().stream()
                .map(shift -> Times.fromProto(shift.getUntil()))
                .reduce(Instant.MIN, TimeOrder::later);
        Set<String> current = cluster.vms().keySet().stream().map(VmId::value).collect(Collectors.toSet());
        return new Uptimes(StoredShifts.index(shifts.values()), current, Instant.EPOCH, seen, ZoneOffset.UTC);
    }

    private static void assertLasts(com.google.protobuf.Duration found, Duration expected) {
        assertThat(Times.fromProto(found)).isCloseTo(expected, Duration.ofSeconds(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageRunsFromTheHostsDeathToTheStartElsewhere(boolean isCoordinatorLostToo) {
        pass(Duration.ofSeconds(30));
        Instant death = cluster.now();
        cluster.host("hv2").powerOff();
        if (isCoordinatorLostToo) {
            cluster.skip(Duration.ofSeconds(8)).newCoordinator();
            recorder = new ShiftRecorder();
        }
        passUntilRunning("web", "hv2");
        Duration down = Duration.between(death, cluster.now());
        pass(Duration.ofSeconds(30));

        assertThat(of("web").getOutagesList()).singleElement().satisfies(outage -> {
            assertThat(outage.getCause()).isEqualTo("host_lost");
            assertLasts(outage.getLength(), down);
        });
        assertThat(of("web").getAll().getUnknown().getSeconds()).isZero();
        assertThat(of("db").getOutagesList()).isEmpty();
        assertThat(of("db").getAll().getShare()).isOne();
    }

    @Test
    void theUnconfirmedEndOfACoordinatorsTermIsNotUptime() {
        pass(Duration.ofSeconds(30));
        Instant death = cluster.now();
        cluster.host("hv2").powerOff();
        pass(Duration.ofSeconds(3));
        cluster.skip(Duration.ofSeconds(8)).newCoordinator();
        passUntilRunning("web", "hv2");
        pass(Duration.ofSeconds(10));

        assertThat(Times.fromProto(
                        uptimes().between("web", death, death.plusSeconds(10)).getUp()))
                .isZero();
    }

    private void assertOneOutage(String vm, String cause, Duration length) {
        assertThat(of(vm).getOutagesList()).map(VmOutage::getCause).containsExactly(cause);
        assertLasts(of(vm).getAll().getUnplanned(), length);
        assertThat(Times.fromProto(of(vm).getAll().getUnknown())).isZero();
    }

    private void cutAllPower(Duration time) {
        cluster.skip(time).newCoordinator();
        logs.replaceAll((host, log) -> new GuestLog(log.stored(), "second boot"));
    }

    @Test
    void aPowerCutOfAllHostsIsUnplannedExceptForStoppedVms() {
        cluster.ask(Requests.turnOff("db"));
        pass(Duration.ofSeconds(10));
        cutAllPower(Duration.ofHours(8));
        pass(Duration.ofSeconds(10));

        assertOneOutage("web", "host_lost", Duration.ofHours(8));
        assertThat(of("db").getOutagesList()).map(VmOutage::getCause).containsExactly("stopped");
    }

    @Test
    void hostsReportWhatHappenedWithoutACoordinator() {
        pass(Duration.ofSeconds(10));
        passWithoutCoordinator(20);
        cluster.host("hv2").guest("web", GuestState.PAUSED, 4);
        passWithoutCoordinator(300);
        cluster.host("hv2").guest("web", GuestState.RUNNING, 4);
        passWithoutCoordinator(20);
        pass(Duration.ofSeconds(10));

        assertOneOutage("web", "paused", Duration.ofMinutes(5));
        assertLasts(of("db").getAll().getUp(), Duration.ofMinutes(6));
    }

    @Test
    void aVmOfASilentHostIsUnknownUntilTheHostReportsThatItRan() {
        cluster.ask(new Request.SuspendFailover(Requests.ADMIN, Optional.empty()));
        pass(Duration.ofSeconds(10));
        cluster.host("hv2").cut(true);
        for (int second = 0; second < 90; second++) {
            // Like a guest that the lease does not cover.
            poll(cluster.host("hv2").guest("web", GuestState.RUNNING, 4));
            pass(Duration.ofSeconds(1));
        }
        assertThat(of("web").getOutagesList()).isEmpty();
        assertLasts(of("web").getAll().getUnknown(), Duration.ofSeconds(90));

        cluster.host("hv2").cut(false).guest("web", GuestState.RUNNING, 4);
        pass(Duration.ofSeconds(10));
        assertThat(of("web").getOutagesList()).isEmpty();
        assertLasts(of("web").getAll().getUp(), Duration.ofSeconds(110));
    }

    @Test
    void aFailoverIsNotAttributedToAnEarlierCrash() {
        pass(Duration.ofSeconds(10));
        cluster.put(cluster.vm("web").withFailure(new VmFailure(cluster.now(), new NodeId("hv2"), "crash")));
        pass(Duration.ofSeconds(20));
        cluster.host("hv2").powerOff();
        cluster.skip(Duration.ofSeconds(8)).newCoordinator();
        pass(Duration.ofSeconds(60));

        assertThat(of("web").getOutagesList()).map(VmOutage::getCause).containsExactly("crashed", "host_lost");
    }

    @ParameterizedTest(name = "unseen again from {0} s ago")
    @ValueSource(ints = {2, 5})
    void aStartThatANewCoordinatorHearsOfLateIsNoSecondOutage(int unseenSecondsAgo) {
        pass(Duration.ofSeconds(10));
        cluster.skip(Duration.ofSeconds(30));
        Instant now = cluster.now();
        Timestamp elected = Times.toProto(now.minusSeconds(8));
        shifts.put(
                elected,
                StoredShift.newBuilder()
                        .setSince(elected)
                        .setUntil(Times.toProto(now))
                        .addLapses(Lapse.newBuilder()
                                .setVm("web")
                                .setCause("host_lost")
                                .setHost("hv2")
                                .setSince(elected)
                                .setUntil(Times.toProto(now.minusSeconds(5))))
                        .addLapses(Lapse.newBuilder()
                                .setVm("web")
                                .setCause("unseen")
                                .setHost("hv1")
                                .setSince(Times.toProto(now.minusSeconds(unseenSecondsAgo)))
                                .setUntil(Times.toProto(now)))
                        .addRuns(GuestRun.newBuilder()
                                .setVm("web")
                                .setHost("hv1")
                                .setSince(Times.toProto(now.minusSeconds(9)))
                                .setUntil(Times.toProto(now)))
                        .build());

        assertOneOutage("web", "host_lost", Duration.ofSeconds(22));
    }

    @Test
    void aRemovedVmKeepsItsHistoryAlsoWhenItIsAddedAgain() {
        VmSpec spec = cluster.vm("web").spec();
        pass(Duration.ofSeconds(30));
        cluster.ask(Requests.turnOff("web"));
        pass(Duration.ofSeconds(20));
        cluster.ask(Requests.remove("web"));
        pass(Duration.ofSeconds(60));

        assertThat(uptimes().vms()).containsExactly("db", "web");
        assertThat(of("web").getRemoved()).isTrue();
        assertLasts(of("web").getAll().getPlanned(), Duration.ofSeconds(20));

        cluster.running(spec, "hv2");
        pass(Duration.ofSeconds(30));
        assertThat(of("web").getRemoved()).isFalse();
        assertLasts(of("web").getAll().getUp(), Duration.ofSeconds(58));
    }

    @Test
    void aShiftOfVersion040IsReadWithAllItsOutages() {
        Instant start = cluster.now().minusSeconds(1500);
        StoredShift.Builder old =
                StoredShift.newBuilder().setSince(Times.toProto(start)).setUntil(Times.toProto(cluster.now()));
        for (int second = 0; second < 1500; second += 10) {
            old.addLapses(Lapse.newBuilder()
                    .setVm("web")
                    .setCause("crashed")
                    .setSince(Times.toProto(start.plusSeconds(second)))
                    .setUntil(Times.toProto(start.plusSeconds(second + 2))));
        }
        shifts.put(old.getSince(), old.build());
        pass(Duration.ofSeconds(10));

        assertLasts(of("db").getAll().getUp(), Duration.ofSeconds(1510));
        assertLasts(of("web").getAll().getUnplanned(), Duration.ofMinutes(5));
        assertThat(of("web").getOmittedOutages()).isEqualTo(50);
        assertThat(uptimes().of("web", 1000).getOutagesList()).hasSize(150);
    }

    @Test
    void theGuestLogReplacesADamagedFileAndNoticesAReboot(@TempDir Path folder) throws IOException {
        VmId web = new VmId("web");
        Map<VmId, GuestStatus> running = Map.of(web, new GuestStatus(web, GuestState.RUNNING, 0, false, ""));
        Files.writeString(folder.resolve("guests"), "damaged");
        new GuestLogFile(folder, "").add(new GuestPoll(hostTime(), running, Set.of(web), Set.of()), Optional.empty());

        GuestLogFile next = new GuestLogFile(folder, "");
        next.add(
                new GuestPoll(hostTime().plusSeconds(90), running, Set.of(web), Set.of()),
                Optional.of(hostTime().plusSeconds(60)));

        assertThat(HistoryCodec.runs(next.stored().log())).map(GuestRun::getEnd).containsExactly("host_lost", "");
    }

    @Test
    void aLiveMigrationIsNoOutageAndAStopIsAPlannedOne() {
        pass(Duration.ofSeconds(5));
        cluster.ask(Requests.drain("hv2"));
        pass(Duration.ofSeconds(30));
        assertThat(of("web").getOutagesList()).isEmpty();

        cluster.ask(Requests.turnOff("web"));
        pass(Duration.ofMinutes(5));
        cluster.ask(Requests.start("web"));
        pass(Duration.ofSeconds(30));

        assertThat(of("web").getOutagesList()).map(VmOutage::getCause).containsExactly("stopped");
        assertLasts(of("web").getAll().getPlanned(), Duration.ofMinutes(5));
        assertThat(of("web").getAll().getShare()).isOne();
    }

    @Test
    void timeThatNobodyHasSeenIsUnknownInEachOfItsMonths() {
        pass(Duration.ofSeconds(10));
        cluster.skip(Duration.ofDays(40)).newCoordinator();
        pass(Duration.ofSeconds(10));

        assertThat(of("web").getOutagesList()).isEmpty();
        assertThat(of("web").getMonthsList())
                .map(month -> month.getMonth() + " "
                        + Times.fromProto(month.getUnknown()).plusMinutes(1).toDays())
                .containsExactly("2030-01 31", "2030-02 9");
        assertLasts(of("web").getAll().getUp(), Duration.ofSeconds(18));
    }

    @Test
    void aFolderGivesBackWhatItWasGivenAndSkipsADamagedFile(@TempDir Path folder) throws IOException {
        pass(Duration.ofSeconds(10));
        cluster.skip(Duration.ofHours(1)).newCoordinator();
        pass(Duration.ofSeconds(10));
        List<StoredShift> all = shifts.values().stream()
                .sorted(Comparator.comparingLong(shift -> shift.getSince().getSeconds()))
                .toList();
        try (ShiftFolder first = new ShiftFolder(folder, cluster::now)) {
            first.extend(all.get(0), true);
            first.extend(all.get(1).toBuilder().setUntil(all.get(1).getSince()).build(), true);
            first.extend(all.get(1), true);
        }
        Files.writeString(folder.resolve("5.watch"), "damaged");

        ShiftFolder next = new ShiftFolder(folder, cluster::now);

        assertThat(next.after(Instant.EPOCH, List.of()).getShiftsList()).isEqualTo(all);
        assertThat(next.after(Times.fromProto(all.get(0).getUntil()), List.of()).getShiftsList())
                .containsExactly(all.get(1));
        assertThat(next.after(next.end(), List.of()).getShiftsList()).isEmpty();
    }

    @Test
    void theLoadOfADayIsKeptAndNoMore(@TempDir Path folder) throws IOException {
        NodeReport report = cluster.host("hv2").report();
        Instant end = ClusterModel.START.plus(Duration.ofHours(30));
        for (Instant now = ClusterModel.START; now.isBefore(end); now = now.plus(Duration.ofMinutes(10))) {
            new LoadFolder(folder).add(report, now);
        }

        assertThat(new LoadFolder(folder).lastDay("web", end))
                .hasSize(24 * 6)
                .allMatch(point -> point.getMemory() == 4L << 30);
        assertThat(new LoadFolder(folder).lastDay("db", end)).isEmpty();
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).hasSize(25);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "SILENT", "DOUBTFUL"})
    void hangingDisksAreAnOutageInEveryReportUnlessTheGuestHasAHeartbeat(Vitals vitals) {
        cluster.running(Specs.of("sql", 4).withDisks(List.of(new DiskSpec("/vms/sql.img", "raw"))), "hv1");
        cluster.host("hv1").vitals("sql", Vitals.BEATING).finds("/vms/sql.img", DiskAccess.HUNG);
        pass(Duration.ofSeconds(10));
        HealthFindings before = cluster.view().findings().health();

        cluster.host("hv1").vitals("sql", vitals);
        pass(Duration.ofSeconds(20));

        assertOneOutage("sql", "storage", Duration.ofSeconds(20));
        assertThat(VmStates.of(cluster.vm("sql"), cluster.view()).cause()).isEqualTo(Cause.DISKS_STALLED);
        assertThat(HealthChanges.between(before, cluster.view()))
                .map(Reason::kind)
                .containsExactly(EventKind.VM_HUNG);
    }

    @Test
    void aGuestThatIsFoundPausedAfterItsAgentsAbsenceIsDownFromThen() {
        pass(Duration.ofSeconds(30));
        cluster.skip(Duration.ofSeconds(60));
        cluster.host("hv2").guest("web", GuestState.PAUSED, 0);
        passWithoutCoordinator(20);
        cluster.host("hv2").guest("web", GuestState.RUNNING, 0);
        passWithoutCoordinator(5);
        pass(Duration.ofSeconds(30));

        assertLasts(of("web").getAll().getUnplanned(), Duration.ofSeconds(20));
        assertLasts(of("web").getAll().getUnknown(), Duration.ofSeconds(60));
    }

    @Test
    void aGuestThatIsFoundRunningAfterItsAgentsAbsenceWasDownOnlyUntilTheLastPoll() {
        pass(Duration.ofSeconds(30));
        cluster.host("hv2").guest("web", GuestState.PAUSED, 0);
        passWithoutCoordinator(20);
        cluster.skip(Duration.ofSeconds(60));
        cluster.host("hv2").guest("web", GuestState.RUNNING, 0);
        passWithoutCoordinator(5);
        pass(Duration.ofSeconds(30));

        assertLasts(of("web").getAll().getUnplanned(), Duration.ofSeconds(20));
        assertLasts(of("web").getAll().getUnknown(), Duration.ofSeconds(60));
    }

    @Test
    void theGuestLogShowsACrashBetweenTwoPolls() {
        VmId web = new VmId("web");
        GuestLog log = log(new NodeId("hv2"));
        for (long lastCrash : List.of(7L, 7L, 9L, 9L)) {
            GuestStatus guest = new GuestStatus(web, GuestState.RUNNING, 0, false, "").withLastCrash(lastCrash);
            log.add(new GuestPoll(hostTime(), Map.of(web, guest), Set.of(web), Set.of()), Optional.empty());
            cluster.tick();
        }

        assertThat(HistoryCodec.runs(log.stored().log())).map(GuestRun::getEnd).containsExactly("crashed", "");
    }

    @Test
    void aSlowPlannedFailoverIsOnePlannedOutage() {
        ReplicaPairModel pair = new ReplicaPairModel(3);
        cluster = pair.cluster;
        pass(Duration.ofSeconds(10));
        pair.failOverAsPlanned("db");
        for (int call = 0; call < 9; call++) {
            pass(Duration.ofSeconds(50));
            pair.obey();
        }

        assertThat(cluster.host("hv2").isExecuting(new VmId("db"))).isTrue();
        assertThat(of("db").getOutagesList()).singleElement().satisfies(outage -> {
            assertThat(outage.getPlanned()).isTrue();
            assertThat(Times.fromProto(outage.getLength())).isGreaterThan(Duration.ofMinutes(2));
        });
    }
}
