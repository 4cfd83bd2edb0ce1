package io.drover.api.history;

import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Uptime;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import io.drover.proto.v1.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sums watches up for each VM. Does no I/O. Not thread-safe. */
public final class Uptimes {
    private final WatchIndex index;
    private final List<WatchIndex.Head> watches;
    private final List<PeriodMap.Part<DownReason>> gaps;
    private final Set<String> current;
    private final Instant since;
    private final Instant until;
    private final Instant lastSeen;
    private final ZoneId zone;

    /**
     * Reads watches, of which there must be at least one, and each only once.
     *
     * @param current the VMs that are in the cluster now
     * @param since the period begins then, or with the first watch if that is later
     * @param zone where months begin
     */
    public Uptimes(Collection<Watch> watches, Set<String> current, Instant since, Instant until, ZoneId zone) {
        this(WatchIndex.of(watches), current, since, until, zone);
    }

    /** The same for an index, which must not change while this is used. */
    Uptimes(WatchIndex index, Set<String> current, Instant since, Instant until, ZoneId zone) {
        this.index = index;
        this.watches = index.watches();
        this.current = current;
        current.forEach(index::vm);
        Instant seen = watches.get(0).since();
        this.since = TimeOrder.later(since, seen);
        this.until = until;
        this.zone = zone;
        PeriodMap<DownReason> unwatched = new PeriodMap<>();
        Instant confirmed = seen;
        for (WatchIndex.Head watch : watches) {
            // Only a watch that continues the previous one knows what became of that one's last seconds.
            if (!watch.since().equals(seen)) {
                unwatched.put(confirmed, watch.since(), DownReason.UNKNOWN);
            }
            seen = TimeOrder.later(seen, watch.until());
            confirmed = TimeOrder.later(confirmed, watch.confirmedUntil());
        }
        unwatched.put(until.isAfter(seen.plus(Watcher.GAP_MAX)) ? confirmed : seen, until, DownReason.UNKNOWN);
        this.gaps = unwatched.parts();
        this.lastSeen = seen;
    }

    /** Returns the outages that began before a time; empty if the index has no watch. */
    static Optional<Outages> outagesOf(WatchIndex index, Instant until) {
        return index.end()
                .map(end -> new Uptimes(index, Set.of(), Instant.EPOCH, TimeOrder.earlier(end, until), ZoneOffset.UTC))
                .map(Uptimes::outages);
    }

    public Instant since() {
        return since;
    }

    public Instant until() {
        return until;
    }

    /** Returns the VMs that are in the cluster now or were during the period, sorted by name. */
    public List<String> vms() {
        return index.names().stream()
                .filter(vm -> current.contains(vm)
                        || !membership(vm).parts(since, until).isEmpty())
                .toList();
    }

    private PeriodMap<Boolean> membership(String vm) {
        return VmMemberships.of(index.vm(vm), watches, current.contains(vm));
    }

    /** Returns the outages that began before the end of the period. */
    public Outages outages() {
        return new Outages(
                index.names(), this::timeline, vm -> VmMemberships.of(index.vm(vm), watches, true), until, lastSeen);
    }

    /** Sums up how these VMs have spent the period. */
    public Uptime total(List<String> vms) {
        Sum sum = new Sum();
        vms.forEach(vm -> sum.add(membership(vm), timeline(vm).down(), since, until));
        return sum.toProto().build();
    }

    /** Returns a VM's months, and at most the given number of its latest outages. */
    public VmAvailability of(String vm, int outagesMax) {
        PeriodMap<DownReason> down = timeline(vm).down();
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
        return sum(membership(vm), timeline(vm).down(), TimeOrder.later(since, from), TimeOrder.earlier(until, to))
                .build();
    }

    private Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    private VmTimeline timeline(String vm) {
        return index.vm(vm).timeline(gaps);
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
                .setOngoing(!part.to().isBefore(lastSeen))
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
