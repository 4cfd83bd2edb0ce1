package io.drover.engine.history;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.Outage;
import io.drover.model.history.RecordedOutages;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.ReplicaOutcome;
import io.drover.model.text.NameOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;

/** The VMs' outages, of which the uptime report, incidents and the summaries of failovers all tell. Not thread-safe. */
public final class Outages {
    private final List<String> vms;
    private final Predicate<String> hasFailedOver;
    private final Function<String, VmTimeline> timelines;
    private final Function<String, PeriodMap<Boolean>> memberships;
    private final Instant until;
    private final Instant lastSeen;

    /**
     * Reads timelines.
     *
     * @param hasFailedOver answers without the work of a timeline
     * @param memberships when each VM was in the cluster
     * @param until outages that begin later are left out
     * @param lastSeen the end of the history
     */
    Outages(
            List<String> vms,
            Predicate<String> hasFailedOver,
            Function<String, VmTimeline> timelines,
            Function<String, PeriodMap<Boolean>> memberships,
            Instant until,
            Instant lastSeen) {
        this.vms = vms;
        this.hasFailedOver = hasFailedOver;
        this.timelines = timelines;
        this.memberships = memberships;
        this.until = until;
        this.lastSeen = lastSeen;
    }

    /** Joins the consecutive parts of each outage, which keeps its first cause and host. Leaves out unknown time. */
    public static List<PeriodMap.Part<DownReason>> joined(List<PeriodMap.Part<DownReason>> parts) {
        PeriodMap<DownReason> outages = new PeriodMap<>();
        for (PeriodMap.Part<DownReason> part : parts) {
            OutageCause cause = part.value().cause();
            outages.put(
                    part.from(),
                    part.to(),
                    outages.before(part.from())
                            .filter(first ->
                                    first.cause() == cause || (first.cause().isUnplanned() && cause.isUnplanned()))
                            .orElse(part.value()));
        }
        return outages.parts().stream()
                .filter(part -> !part.value().isUnknown())
                .toList();
    }

    /** Returns up to this many of the latest unplanned outages. */
    public RecordedOutages latest(int limit) {
        return new RecordedOutages(latest(limit, Outages::unplanned), latest(limit, Outages::ofLostHosts));
    }

    private static List<PeriodMap.Part<DownReason>> unplanned(VmTimeline vm) {
        return joined(vm.down().parts()).stream()
                .filter(part -> part.value().cause().isUnplanned())
                .toList();
    }

    private static List<PeriodMap.Part<DownReason>> ofLostHosts(VmTimeline vm) {
        PeriodMap<DownReason> lost = new PeriodMap<>();
        for (PeriodMap.Part<DownReason> part : vm.down().parts()) {
            DownReason first = lost.before(part.from()).orElse(part.value());
            if (first.cause().isLossOfHost() && part.value().cause().isUnplanned()) {
                lost.put(part.from(), part.to(), first);
            }
        }
        return lost.parts();
    }

    private List<Outage> latest(int limit, Function<VmTimeline, List<PeriodMap.Part<DownReason>>> outages) {
        Queue<Outage> latest = new PriorityQueue<>(Comparator.comparing(Outage::since));
        for (String vm : vms) {
            VmTimeline timeline = timelines.apply(vm);
            for (PeriodMap.Part<DownReason> part : whileMember(vm, outages.apply(timeline))) {
                if (part.from().isBefore(until)) {
                    latest.add(outage(vm, timeline, part));
                }
                if (latest.size() > limit) {
                    latest.remove();
                }
            }
        }
        return latest.stream()
                .sorted(Comparator.comparing(Outage::vm, NameOrder::compare).thenComparing(Outage::since))
                .toList();
    }

    /** A VM may be removed while no coordinator records, and its host's log then says no more of it. */
    private List<PeriodMap.Part<DownReason>> whileMember(String vm, List<PeriodMap.Part<DownReason>> outages) {
        if (outages.isEmpty()) {
            return outages;
        }
        PeriodMap<Boolean> membership = memberships.apply(vm);
        return outages.stream()
                .flatMap(outage -> membership.parts(outage.from(), outage.to()).stream()
                        .map(part -> new PeriodMap.Part<>(part.from(), part.to(), outage.value())))
                .toList();
    }

    private Outage outage(String vm, VmTimeline timeline, PeriodMap.Part<DownReason> part) {
        Optional<Instant> end = Optional.of(part.to()).filter(lastSeen::isAfter);
        Optional<String> backOn = end.flatMap(timeline::backOn);
        Outage.Ending ending = end.isEmpty()
                ? Outage.Ending.NONE
                : backOn.isPresent() ? Outage.Ending.RECOVERED : ending(vm, timeline, part.to());
        return new Outage(
                vm, part.from(), end, part.value().cause(), part.value().host(), ending, backOn.orElse(""));
    }

    /** Returns what followed an outage after which the VM was not seen to start. */
    private Outage.Ending ending(String vm, VmTimeline timeline, Instant end) {
        if (memberships.apply(vm).at(end).isEmpty()) {
            return Outage.Ending.REMOVED;
        }
        return timeline.down()
                .at(end)
                .map(next -> next.cause().isPlanned() ? Outage.Ending.STOPPED : Outage.Ending.UNKNOWN)
                .orElse(Outage.Ending.RECOVERED);
    }

    /** Returns the failovers that were decided, each with the outage in which it was. */
    public List<RecordedFailover> failovers() {
        List<RecordedFailover> all = new ArrayList<>();
        for (String vm : vms.stream().filter(hasFailedOver).toList()) {
            VmTimeline timeline = timelines.apply(vm);
            timeline.failovers().forEach(failover -> all.add(recorded(new VmId(vm), timeline, failover)));
        }
        return all;
    }

    private RecordedFailover recorded(VmId vm, VmTimeline timeline, DecidedFailover failover) {
        Instant at = failover.at();
        Optional<PeriodMap.Part<DownReason>> outage =
                around(at, ofLostHosts(timeline)).or(() -> around(at, unplanned(timeline)));
        Instant end = outage.map(PeriodMap.Part::to).orElse(at);
        Optional<NodeId> backOn = timeline.backOn(end).map(NodeId::new);
        // After an election, only the hosts' logs tell when and where the VM has started.
        Instant knownAt = timeline.knownAgainAt(end);
        boolean isOver =
                backOn.isPresent() || (knownAt.equals(end) ? end : knownAt.plus(UnseenTime.SHORT)).isBefore(lastSeen);
        return new RecordedFailover(
                vm,
                new NodeId(failover.host()),
                failover.hostLostAt(),
                outage.map(PeriodMap.Part::from).orElse(at),
                at,
                failover.wasHighlyAvailable(),
                Optional.of(new ReplicaOutcome.Loss(vm, failover.safeUntil(), failover.unreplicatedDisks()))
                        .filter(loss -> failover.isToReplica()),
                isOver,
                backOn);
    }

    private static Optional<PeriodMap.Part<DownReason>> around(Instant time, List<PeriodMap.Part<DownReason>> outages) {
        return outages.stream()
                .filter(outage -> !outage.from().isAfter(time)
                        && outage.to().plus(ShiftRecorder.GAP_MAX).isAfter(time))
                .reduce((earlier, later) -> later);
    }
}
