package io.drover.engine.coordinator.view;

import io.drover.engine.lease.ReleaseProof;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Derives a node's state. The states are tested in this order:
 *
 * <ul>
 *   <li>{@code DOWN}: its incarnation is fenced, or it left, or it never joined.
 *   <li>{@code ISOLATED}: it is being fenced; or it has a session but its report is overdue; or it is {@link Suspicion
 *       suspected}; or it has not reported for {@link #SILENCE}, or has told the voters why it does not; or it
 *       reports but has had no session for that long.
 *       Its VMs are left alone, because nothing proves that they have stopped.
 *   <li>{@code JOINING}: it has a session and is within the one lease allowed for its first report in this incarnation
 *       or to this coordinator; or it reports that it holds no lease.
 *   <li>{@code QUARANTINED}: it has been flapping.
 *   <li>{@code PAUSED}: an operator or a rolling update paused it, or its host is shutting down.
 *   <li>{@code UP}: everything else.
 * </ul>
 */
public final class NodeStates {
    /** A node is out of contact after this long without a report: five report intervals. */
    public static final Duration SILENCE = Duration.ofSeconds(5);

    private NodeStates() {}

    public static NodeState of(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        if (!isMember(record)) {
            return NodeState.DOWN;
        } else if (record.fencing() == FencingState.FENCING) {
            return NodeState.ISOLATED;
        } else if (isJoining(node, view)) {
            return NodeState.JOINING;
        } else if (isIsolated(node, view)) {
            return NodeState.ISOLATED;
        } else if (!record.witness() && isWithoutLease(node)) {
            return NodeState.JOINING;
        }
        return inContact(record, view.now());
    }

    /** Returns the state of a node that reports and holds its lease. */
    public static NodeState inContact(NodeRecord record, Instant now) {
        if (isQuarantined(record, now)) {
            return NodeState.QUARANTINED;
        }
        return record.mode() == NodeMode.ACTIVE ? NodeState.UP : NodeState.PAUSED;
    }

    /** Whether the record shows that the node's incarnation runs nothing, so other nodes may take its VMs. */
    public static boolean isGone(NodeRecord record) {
        return record.fencing() == FencingState.FENCED || record.fencing() == FencingState.LEFT;
    }

    /** Whether the node has joined and is not gone. */
    public static boolean isMember(NodeRecord record) {
        return record.incarnation() > 0 && !isGone(record);
    }

    /** Whether the node has a session, so that its first report to this coordinator is about to arrive. */
    public static boolean isJoining(NodeView node, ClusterView view) {
        if (node.report().isPresent() || node.live().isEmpty()) {
            return false;
        }
        Duration lease = view.settings().lease().duration();
        Duration waited = Duration.between(SignsOfLife.knownSince(node, view), view.now());
        return waited.compareTo(lease) < 0;
    }

    /** The node is reporting, so it either gets a lease shortly or keeps reporting that it has none. */
    public static boolean isWithoutLease(NodeView node) {
        return node.report()
                .filter(report -> report.lease().state() == LeaseState.NONE
                        || report.lease().state() == LeaseState.GIVEN_UP)
                .isPresent();
    }

    private static boolean isIsolated(NodeView node, ClusterView view) {
        return !isReporting(node, view)
                || Suspicion.of(node, view).isPresent()
                || sessionless(node, view).compareTo(SILENCE) >= 0;
    }

    private static boolean isReporting(NodeView node, ClusterView view) {
        return isHeard(node, view.now()) && !hasStoppedReporting(node, view);
    }

    /**
     * Whether a node's report is overdue and its renewals say why. A watchdog process that renews for a dead agent ends
     * the suspicion, but does not bring the node back.
     */
    public static boolean hasStoppedReporting(NodeView node, ClusterView view) {
        Instant overdue = view.now().minus(view.settings().failover().suspectAfter());
        return SignsOfLife.lastReport(node).filter(overdue::isAfter).isPresent()
                && SignsOfLife.trouble(node, view).isPresent();
    }

    /** Returns how long a node has had no session with the coordination service, or zero if it has one. */
    public static Duration sessionless(NodeView node, ClusterView view) {
        return Optional.ofNullable(view.findings().sessionlessSince().get(node.id()))
                .map(since -> Duration.between(since, view.now()))
                .orElse(Duration.ZERO);
    }

    /** Returns how long a node has reported having no lease while another has one, or zero. */
    public static Duration leaseless(NodeView node, ClusterView view) {
        return Optional.ofNullable(view.findings().leaselessSince().get(node.id()))
                .map(since -> Duration.between(since, view.now()))
                .orElse(Duration.ZERO);
    }

    /** Whether the node is barred from owning VMs because it has been flapping. */
    public static boolean isQuarantined(NodeRecord record, Instant now) {
        return record.quarantinedUntil().filter(now::isBefore).isPresent();
    }

    /** Whether the node has reported recently, and has not been fenced or left since. */
    public static boolean isInContact(NodeView node, ClusterView view) {
        return !isGone(node.record()) && isHeard(node, view.now());
    }

    /** Whether the node's current incarnation has reported recently. */
    public static boolean isHeard(NodeView node, Instant now) {
        return node.report().isPresent()
                && !now.isAfter(node.heard().orElseThrow().at().plus(SILENCE));
    }

    /**
     * Whether this coordinator is too new to know the cluster's state: it has not heard from every node that may be
     * alive. It waits one lease for them.
     */
    public static boolean isSettling(ClusterView view) {
        return isNew(view) && view.nodes().values().stream().anyMatch(NodeStates::isAwaited);
    }

    /** Whether hosts are still coming up with this coordinator, so that a move chosen now might soon be a poor one. */
    public static boolean isGathering(ClusterView view) {
        return isSettling(view)
                || (isNew(view) && view.nodes().values().stream().anyMatch(node -> isComingUp(node, view)));
    }

    /** Whether a host that is in service and not down takes no VMs yet. */
    public static boolean isComingUp(NodeView node, ClusterView view) {
        return node.record().mode() == NodeMode.ACTIVE
                && !node.record().witness()
                && of(node, view) != NodeState.DOWN
                && closed(node, view).isPresent();
    }

    /** Whether this coordinator has been in office for less than one lease. */
    public static boolean isNew(ClusterView view) {
        return Duration.between(view.since(), view.now())
                        .compareTo(view.settings().lease().duration())
                < 0;
    }

    private static boolean isAwaited(NodeView node) {
        NodeRecord record = node.record();
        return record.incarnation() > 0
                && record.fencing() == FencingState.CLEAR
                && node.report().isEmpty();
    }

    /** Returns why the node cannot accept VMs, or empty if it can. */
    public static Optional<String> closed(NodeView node, ClusterView view) {
        if (node.record().witness()) {
            return Optional.of("is a witness");
        }
        Optional<String> state = switch (of(node, view)) {
            case UP -> Optional.empty();
            case PAUSED -> Optional.of(paused(node.record()));
            case JOINING -> Optional.of(isWithoutLease(node) ? "holds no lease" : "is joining");
            case ISOLATED -> Optional.of(isolatedInShort(node, view));
            case QUARANTINED ->
                Optional.of("is quarantined until "
                        + node.record().quarantinedUntil().orElseThrow().truncatedTo(ChronoUnit.SECONDS));
            case DOWN -> Optional.of("is down");
        };
        return state.or(() -> unable(node, view))
                .or(() -> unhealthy(node, view))
                .or(() -> byItsReport(node));
    }

    /** Whether a host could run VMs, although it may be closed for its health, in quarantine or for a rolling update. */
    public static boolean isAble(NodeView node, ClusterView view) {
        NodeState state = of(node, view);
        return !node.record().witness()
                && (node.record().mode() == NodeMode.ACTIVE || isPauseYielding(node, view))
                && (state == NodeState.UP || state == NodeState.PAUSED || state == NodeState.QUARANTINED)
                && unable(node, view).or(() -> byItsReport(node)).isEmpty();
    }

    /** A paused node keeps its mode when its host shuts down, so only its report shows that. */
    private static boolean isPauseYielding(NodeView node, ClusterView view) {
        return node.record().isPausedByUpdate()
                && !new RollingUpdateState(view).isRebootOrdered(node.id())
                && node.report().filter(report -> report.health().isLeaving()).isEmpty();
    }

    private static Optional<String> unable(NodeView node, ClusterView view) {
        return stopping(node, view.now()).or(() -> orderedOff(node, view)).or(() -> withoutLease(node));
    }

    /** Returns why the agent is declining VMs, worded to follow the node's name. */
    public static Optional<String> byItsReport(NodeView node) {
        return node.report()
                .map(said -> said.health().closedFor())
                .filter(reasons -> !reasons.isEmpty())
                .map(reasons -> String.join(", and ", reasons));
    }

    private static Optional<String> stopping(NodeView node, Instant now) {
        return node.record().isExpectedBack(now) ? Optional.of("has an agent that is being stopped") : Optional.empty();
    }

    private static Optional<String> orderedOff(NodeView node, ClusterView view) {
        return view.findings().orderedOff().contains(node.id())
                ? Optional.of("may still be switched off by its fencing device")
                : Optional.empty();
    }

    private static String paused(NodeRecord record) {
        if (record.mode() == NodeMode.LEAVING) {
            return "is leaving: its host shuts down";
        }
        String state = record.drainStatus() == DrainStatus.IN_PROGRESS ? "is being drained" : "is paused";
        return record.isPausedByUpdate() ? state + " for a rolling update" : state;
    }

    /** Omits figures, because this text goes into records, which must not change every round. */
    private static String isolatedInShort(NodeView node, ClusterView view) {
        if (node.record().fencing() == FencingState.FENCING) {
            return "is being fenced";
        } else if (node.record().isExpectedBack(view.now())) {
            return "has no agent after a clean stop";
        } else if (Suspicion.of(node, view).isPresent()) {
            return "is suspected to have failed";
        }
        return isReporting(node, view) ? "is not connected to ZooKeeper" : "is unresponsive";
    }

    /** Returns why a node is isolated, with figures, worded to follow the node's name. */
    public static String isolated(NodeView node, ClusterView view) {
        if (node.record().fencing() == FencingState.FENCING) {
            return "is being fenced: " + fencingProgress(node, view);
        }
        if (node.record().isExpectedBack(view.now())) {
            Duration left =
                    Duration.between(view.now(), node.record().expectedBack().orElseThrow());
            return "has no agent after a clean stop: the cluster waits " + left.toSeconds() + " s more";
        }
        Optional<Suspicion> suspicion = Suspicion.of(node, view);
        if (suspicion.isPresent()) {
            return "is suspected to have failed: " + suspicion.get().why();
        }
        if (isReporting(node, view)) {
            return "has not been connected to ZooKeeper for " + Suspicion.seconds(sessionless(node, view));
        }
        Optional<Duration> renewed = SignsOfLife.lastRenewal(node, view).map(at -> Duration.between(at, view.now()));
        return renewed.filter(age -> age.compareTo(SILENCE) < 0)
                .map(age -> "is unresponsive and cannot be asked to move its VMs, but renewed its lease "
                        + Suspicion.seconds(age) + " ago"
                        + SignsOfLife.trouble(node, view).map(why -> ": " + why).orElse(""))
                .orElse("is unresponsive");
    }

    private static Optional<String> withoutLease(NodeView node) {
        return node.report().map(said -> said.lease().state()).flatMap(lease -> switch (lease) {
            case HELD -> Optional.empty();
            case ENDING -> Optional.of("is about to lose its lease");
            case NONE, GIVEN_UP -> Optional.of("holds no lease");
        });
    }

    private static Optional<String> unhealthy(NodeView node, ClusterView view) {
        return HostHealth.worst(node, view)
                .filter(signal -> signal.level().compareTo(HealthLevel.CRITICAL) >= 0)
                .map(signal -> "is unhealthy: health check " + signal.name() + ": " + signal.evidence());
    }

    /** Describes the progress toward proving that a node is fenced. */
    public static String fencingProgress(NodeView node, ClusterView view) {
        FencingEvidence evidence = view.fencingEvidence().get(node.id());
        if (evidence == null) {
            return "it has just begun";
        }
        Optional<Duration> left = ReleaseProof.at(
                        view.voters(), evidence.promiseEnds(), view.settings().longestLease())
                .map(at -> Duration.between(view.now(), at));
        String power = evidence.power()
                .map(said -> "; its fencing device says " + said.state()
                        + (view.findings().orderedOff().contains(node.id()) ? ", told to switch off" : ""))
                .orElse("");
        if (node.record().mayHoldEarlierLease()) {
            return "it may hold a longer lease from earlier voters, which can last a minute" + power;
        } else if (!view.voters().known() && view.voters().previous().isEmpty()) {
            return "it may hold a lease from the voters before quorum was forced, so you must confirm that it is off"
                    + power;
        }
        return left.map(wait -> "its lease ends in " + Suspicion.seconds(wait))
                        .orElse(evidence.promiseEnds().size() + " of "
                                + view.voters().members().size() + " voters have answered, "
                                + view.voters().majority() + " are needed")
                + power;
    }
}
