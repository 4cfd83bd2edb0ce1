package io.drover.api.history;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.ReplicaOutcome;
import io.drover.model.text.NameOrder;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.DecidedFailover;
import io.drover.proto.v1.Lapse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;

/** The VMs' outages, of which the uptime report, incidents and the summaries of failovers all tell. Not thread-safe. */
public final class Outages {
    private final List<String> vms;
    private final Function<String, VmTimeline> timelines;
    private final Function<String, PeriodMap<Boolean>> memberships;
    private final Instant until;
    private final Instant lastSeen;

    /**
     * Reads timelines.
     *
     * @param memberships when each VM was in the cluster
     * @param until outages that begin later are left out
     * @param lastSeen the end of the history
     */
    Outages(
            List<String> vms,
            Function<String, VmTimeline> timelines,
            Function<String, PeriodMap<Boolean>> memberships,
            Instant until,
            Instant lastSeen) {
        this.vms = vms;
        this.timelines = timelines;
        this.memberships = memberships;
        this.until = until;
        this.lastSeen = lastSeen;
    }

    /** Joins the consecutive parts of each outage, which keeps its first cause and host. Leaves out unknown time. */
    static List<PeriodMap.Part<DownReason>> joined(List<PeriodMap.Part<DownReason>> parts) {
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
    public List<Lapse> unplanned(int limit) {
        return latest(limit, Outages::unplanned);
    }

    private static List<PeriodMap.Part<DownReason>> unplanned(VmTimeline vm) {
        return joined(vm.down().parts()).stream()
                .filter(part -> part.value().cause().isUnplanned())
                .toList();
    }

    /** Returns up to this many of the latest outages from the loss of a host on, even if the VM was paused or hung before. */
    List<Lapse> ofLostHosts(int limit) {
        return latest(limit, Outages::ofLostHosts);
    }

    private static List<PeriodMap.Part<DownReason>> ofLostHosts(VmTimeline vm) {
        PeriodMap<DownReason> lost = new PeriodMap<>();
        for (PeriodMap.Part<DownReason> part : vm.down().parts()) {
            DownReason first = lost.before(part.from()).orElse(part.value());
            if (first.cause() == OutageCause.HOST_LOST && part.value().cause().isUnplanned()) {
                lost.put(part.from(), part.to(), first);
            }
        }
        return lost.parts();
    }

    private List<Lapse> latest(int limit, Function<VmTimeline, List<PeriodMap.Part<DownReason>>> outages) {
        Queue<Lapse> latest = new PriorityQueue<>(
                Comparator.comparingLong(lapse -> lapse.getSince().getSeconds()));
        for (String vm : vms) {
            VmTimeline timeline = timelines.apply(vm);
            for (PeriodMap.Part<DownReason> part : whileMember(vm, outages.apply(timeline))) {
                if (part.from().isBefore(until)) {
                    latest.add(lapse(vm, timeline, part));
                }
                if (latest.size() > limit) {
                    latest.remove();
                }
            }
        }
        return latest.stream()
                .sorted(Comparator.comparing(Lapse::getVm, NameOrder::compare)
                        .thenComparing(lapse -> Times.fromProto(lapse.getSince())))
                .toList();
    }

    /** A VM may be removed while no coordinator watches, and its host's log then says no more of it. */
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

    private Lapse lapse(String vm, VmTimeline timeline, PeriodMap.Part<DownReason> part) {
        Lapse.Builder lapse = Lapse.newBuilder()
                .setVm(vm)
                .setSince(Times.toProto(part.from()))
                .setCause(part.value().cause().label())
                .setHost(part.value().host());
        if (part.to().isBefore(lastSeen)) {
            lapse.setUntil(Times.toProto(part.to()));
            timeline.backOn(part.to()).ifPresent(lapse::setBackOn);
        }
        return lapse.build();
    }

    /** Returns the failovers that were decided, each with the outage in which it was. */
    public List<RecordedFailover> failovers() {
        List<RecordedFailover> all = new ArrayList<>();
        for (String vm : vms) {
            VmTimeline timeline = timelines.apply(vm);
            timeline.failovers().forEach(failover -> all.add(recorded(new VmId(vm), timeline, failover)));
        }
        return all;
    }

    private RecordedFailover recorded(VmId vm, VmTimeline timeline, DecidedFailover failover) {
        Instant at = Times.fromProto(failover.getAt());
        Optional<PeriodMap.Part<DownReason>> outage =
                around(at, ofLostHosts(timeline)).or(() -> around(at, unplanned(timeline)));
        Instant end = outage.map(PeriodMap.Part::to).orElse(at);
        Optional<NodeId> backOn = timeline.backOn(end).map(NodeId::new);
        // After an election, only the hosts' logs tell when and where the VM has started.
        Instant knownAt = timeline.knownAgainAt(end);
        boolean isOver =
                backOn.isPresent() || (knownAt.equals(end) ? end : knownAt.plus(UnseenTime.SHORT)).isBefore(lastSeen);
        Optional<Instant> safeUntil = Optional.of(failover.getSafeUntil())
                .filter(time -> failover.hasSafeUntil())
                .map(Times::fromProto);
        return new RecordedFailover(
                vm,
                new NodeId(failover.getHost()),
                outage.map(PeriodMap.Part::from).orElse(at),
                at,
                failover.getHighlyAvailable(),
                Optional.of(new ReplicaOutcome.Loss(vm, safeUntil, failover.getUnreplicatedDisksList()))
                        .filter(loss -> failover.getToReplica()),
                isOver,
                backOn);
    }

    private static Optional<PeriodMap.Part<DownReason>> around(Instant time, List<PeriodMap.Part<DownReason>> outages) {
        return outages.stream()
                .filter(outage -> !outage.from().isAfter(time)
                        && outage.to().plus(Watcher.GAP_MAX).isAfter(time))
                .reduce((earlier, later) -> later);
    }
}
