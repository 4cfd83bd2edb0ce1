package io.drover.engine.coordinator;

import io.drover.engine.coordinator.failover.FencingRule;
import io.drover.engine.coordinator.failover.HostEvidence;
import io.drover.engine.coordinator.failover.PowerCycles;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.automatic.BalancePlanner;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.node.NodeState;
import io.drover.model.node.ProofKind;
import io.drover.model.vm.PlannedFailover;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out the rounds that would decide nothing. Not thread-safe.
 *
 * <p>After an idle round, only news or a deadline can lead to a decision. News shows in the view. Deadlines are found by
 * running one round {@link #AHEAD} of time, whose proposals are never stored: if it has none, no deadline lies in
 * between. So no step has to declare its deadlines, provided that what has come due stays due.
 *
 * <p>Measurements are no news, but each look ahead takes the latest. A mistake here cannot lead to a wrong decision, and
 * delays a right one by {@link #AHEAD} at most.
 */
public final class IdleRounds {
    /** How far one round looks ahead. */
    static final Duration AHEAD = Duration.ofSeconds(2);

    private final Function<ClusterView, List<Proposal>> decide;

    /** What the last round saw; null unless it was idle. */
    private @Nullable Input idle;

    private Outlook outlook = new Outlook(Instant.MIN, false);

    /** Whether nothing comes due up to a time. */
    private record Outlook(Instant until, boolean isClear) {}

    /**
     * What decisions make of the ages of a node's reports and renewals.
     *
     * @param state decides what is due for its VMs, so that need not stay due beyond it
     * @param isDue whether it is to be fenced; empty unless it is suspected
     * @param isSpared whether it is suspected and may not be fenced. Voters may change only while that lasts
     * @param isAwaited whether it is gone, but keeps its VMs after the coordinator's own isolation. A sign of life
     *     shortens that wait
     * @param isPowerOffDue whether its silence calls for a power-off that is not stored yet
     * @param isRebootOverdue whether a rolling update has waited long enough for it
     * @param liveness empty unless the node has VMs and an expired lease
     */
    private record Silence(
            NodeState state,
            boolean isOff,
            boolean hasStoppedReporting,
            Optional<Boolean> isDue,
            boolean isSpared,
            boolean isAwaited,
            boolean isPowerOffDue,
            boolean isRebootOverdue,
            Optional<FencingRule.Liveness> liveness) {}

    private record Input(ClusterView view, List<Silence> silences) {
        Input(ClusterView view) {
            this(view, silencesOf(view));
        }

        boolean isSameAs(Input other) {
            return silences.equals(other.silences)
                    && view.saysTheSameAs(other.view)
                    && view.fencingEvidence().equals(other.view.fencingEvidence())
                    && Objects.equals(view.findings(), other.view.findings());
        }
    }

    /** Wraps the engine, which must have no side effects. */
    public IdleRounds(Function<ClusterView, List<Proposal>> decide) {
        this.decide = decide;
    }

    /** Returns a round's proposals, or empty if the round is left out. The time of the views must not go back. */
    public Optional<List<Proposal>> run(ClusterView view) {
        Input input = new Input(view);
        // A balance does not stay due, so a look ahead could miss it.
        if (idle == null || !input.isSameAs(idle) || BalancePlanner.mayBegin(view) || awaitsReplication(view)) {
            outlook = new Outlook(view.now(), true);
        } else if (isNothingDue(input)) {
            idle = input;
            return Optional.empty();
        }
        idle = null;
        List<Proposal> proposals = decide.apply(view);
        if (proposals.isEmpty()) {
            idle = input;
        }
        return Optional.of(proposals);
    }

    /** Whether replication has caught up shows only in measurements, and does not stay so. */
    private static boolean awaitsReplication(ClusterView view) {
        return view.vms().unsettled().stream()
                .flatMap(vm -> vm.replica().underWay().stream())
                .anyMatch(planned -> planned.stage() == PlannedFailover.Stage.CHECKING);
    }

    private boolean isNothingDue(Input input) {
        Instant now = input.view.now();
        if (now.isAfter(outlook.until)) {
            Input then = new Input(ahead(input.view));
            outlook = new Outlook(
                    then.view.now(),
                    then.silences.equals(input.silences)
                            && decide.apply(then.view).isEmpty());
        }
        return outlook.isClear;
    }

    /** The reports keep their ages, because a node that falls silent is news. */
    private static ClusterView ahead(ClusterView view) {
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.replaceAll((id, node) ->
                new NodeView(node.record(), node.live(), node.heard().map(heard -> heard.later(AHEAD))));
        return view.with()
                .now(view.now().plus(AHEAD))
                .nodes(Collections.unmodifiableSortedMap(nodes))
                .build();
    }

    private static List<Silence> silencesOf(ClusterView view) {
        List<Silence> silences = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            Optional<Boolean> isDue = Suspicion.of(node, view).map(Suspicion::isDue);
            boolean isSpared =
                    isDue.isPresent() && Suspicion.hindrance(node, view).isPresent();
            Optional<FencingRule.Liveness> liveness = node.record().proof() == ProofKind.LEASE_EXPIRED
                            && !view.vms().on(node.id()).isEmpty()
                    ? Optional.of(new HostEvidence(view, node).liveness())
                    : Optional.empty();
            silences.add(new Silence(
                    NodeStates.of(node, view),
                    Suspicion.isOff(node, view),
                    NodeStates.hasStoppedReporting(node, view),
                    isDue,
                    isSpared,
                    NodeStates.isGone(node.record())
                            && Suspicion.recovery(node, view).isPresent(),
                    PowerCycles.isUnrecorded(node, view),
                    node.record().isPausedByUpdate() && new UpdatedHost(view, node).isOverdue(),
                    liveness));
        }
        return silences;
    }
}
