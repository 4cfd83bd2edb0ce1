package io.drover.api.history;

import io.drover.engine.history.DownReason;
import io.drover.engine.history.Outages;
import io.drover.engine.history.PeriodMap;
import io.drover.engine.history.ShiftIndex;
import io.drover.engine.history.Timelines;
import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Uptime;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** Sums shifts up for each VM. Does no I/O. Not thread-safe. */
public final class Uptimes {
    private final Timelines timelines;
    private final Set<String> current;
    private final Instant since;
    private final Instant until;
    private final ZoneId zone;

    /**
     * Reads an index, which must have a shift, and must not change while this is used.
     *
     * @param current the VMs that are in the cluster now
     * @param since the period begins then, or with the first shift if that is later
     * @param zone where months begin
     */
    public Uptimes(ShiftIndex index, Set<String> current, Instant since, Instant until, ZoneId zone) {
        this.timelines = new Timelines(index, until);
        this.current = current;
        this.since = TimeOrder.later(since, timelines.firstSeen());
        this.until = until;
        this.zone = zone;
    }

    public Instant since() {
        return since;
    }

    public Instant until() {
        return until;
    }

    /** Returns the VMs that are in the cluster now or were during the period, sorted by name. */
    public List<String> vms() {
        return timelines.namesWith(current).stream()
                .filter(vm -> current.contains(vm)
                        || !membership(vm).parts(since, until).isEmpty())
                .toList();
    }

    private PeriodMap<Boolean> membership(String vm) {
        return timelines.membership(vm, current.contains(vm));
    }

    /** Returns the outages that began before the end of the period. */
    public Outages outages() {
        return timelines.outages();
    }

    /** Sums up how these VMs have spent the period. */
    public Uptime total(List<String> vms) {
        Sum sum = new Sum();
        vms.forEach(vm -> sum.add(membership(vm), timelines.of(vm).down(), since, until));
        return sum.toProto().build();
    }

    /** Returns a VM's months, and at most the given number of its latest outages. */
    public VmAvailability of(String vm, int outagesMax) {
        PeriodMap<DownReason> down = timelines.of(vm).down();
        PeriodMap<Boolean> membership = membership(vm);
        VmAvailability.Builder answer = VmAvailability.newBuilder()
                .setVm(vm)
                .setRemoved(!current.contains(vm))
                .setAll(sum(membership, down, since, until));
        for (YearMonth month = YearMonth.from(since.atZone(zone));
                start(month).isBefore(until);
                month = month.plusMonths(1)) {
            Instant from = TimeOrder.later(since, start(month));
            Instant to = TimeOrder.earlier(until, start(month.plusMonths(1)));
            if (!membership.parts(from, to).isEmpty()) {
                answer.addMonths(sum(membership, down, from, to).setMonth(month.toString()));
            }
        }
        List<VmOutage> outages = membership.parts().stream()
                .flatMap(member -> Outages.joined(down.parts(member.from(), member.to())).stream())
                .filter(part -> part.to().isAfter(since) && part.from().isBefore(until))
                .map(this::outage)
                .toList();
        int omitted = Math.max(0, outages.size() - outagesMax);
        return answer.setOmittedOutages(omitted)
                .addAllOutages(outages.subList(omitted, outages.size()))
                .build();
    }

    /** Returns how a VM spent a part of the period. */
    public Uptime between(String vm, Instant from, Instant to) {
        return sum(membership(vm), timelines.of(vm).down(), TimeOrder.later(since, from), TimeOrder.earlier(until, to))
                .build();
    }

    private Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    private static Uptime.Builder sum(
            PeriodMap<Boolean> membership, PeriodMap<DownReason> down, Instant from, Instant to) {
        return new Sum().add(membership, down, from, to).toProto();
    }

    private VmOutage outage(PeriodMap.Part<DownReason> part) {
        OutageCause cause = part.value().cause();
        return VmOutage.newBuilder()
                .setSince(Times.toProto(part.from()))
                .setLength(Times.toProto(part.length()))
                .setOngoing(!part.to().isBefore(timelines.lastSeen()))
                .setPlanned(cause.isPlanned())
                .setCause(cause.label())
                .setWhy(cause.text())
                .setHost(part.value().host())
                .build();
    }

    private static final class Sum {
        private Duration up = Duration.ZERO;
        private Duration planned = Duration.ZERO;
        private Duration unplanned = Duration.ZERO;
        private Duration unknown = Duration.ZERO;

        Sum add(PeriodMap<Boolean> membership, PeriodMap<DownReason> down, Instant from, Instant to) {
            for (PeriodMap.Part<Boolean> member : membership.parts(from, to)) {
                up = up.plus(member.length());
                for (PeriodMap.Part<DownReason> part : down.parts(member.from(), member.to())) {
                    up = up.minus(part.length());
                    if (part.value().isUnknown()) {
                        unknown = unknown.plus(part.length());
                    } else if (part.value().cause().isPlanned()) {
                        planned = planned.plus(part.length());
                    } else {
                        unplanned = unplanned.plus(part.length());
                    }
                }
            }
            return this;
        }

        Uptime.Builder toProto() {
            Uptime.Builder sum = Uptime.newBuilder()
                    .setUp(Times.toProto(up))
                    .setPlanned(Times.toProto(planned))
                    .setUnplanned(Times.toProto(unplanned))
                    .setUnknown(Times.toProto(unknown));
            long wanted = up.plus(unplanned).toMillis();
            return wanted == 0 ? sum : sum.setShare((double) up.toMillis() / wanted);
        }
    }
}
