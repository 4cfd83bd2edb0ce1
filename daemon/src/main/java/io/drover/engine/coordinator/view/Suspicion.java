package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.FencingState;
import io.drover.model.node.PowerState;
import io.drover.model.settings.FailoverPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A node that may be dead. Suspicion is a reason to seek proof, never proof itself.
 *
 * @param why which signs of life are missing and for how long, worded to follow the node's name
 * @param isDue whether to fence it now. Until it begins to pause its VMs, that would only disturb a node that returns:
 *     the proof has to wait for the end of its lease anyway
 */
public record Suspicion(NodeId node, String why, boolean isDue) {
    /** How long hosts may be late after an outage of all hosts. */
    private static final Duration LATE_HOSTS = Duration.ofSeconds(90);

    /** How long a switch port without rapid spanning tree may take to forward. */
    private static final Duration LATE_PORTS = Duration.ofSeconds(50);

    /**
     * Returns why a node is suspected, or empty if it is not. A node is suspected if it has shown no sign of life for
     * {@code suspectAfter}, or has missed a renewal while its fencing device reports no power. An incarnation that has
     * not yet reported or renewed gets one lease to do so. A new coordinator can therefore suspect nodes as soon as a
     * majority of the voters has reported each node's last renewal. A node with VMs is also suspected if it reports,
     * but has been without a lease for as long as one lasts.
     *
     * <p>The coordinator never suspects its own node. A node whose agent stopped cleanly and is expected back is
     * suspected only if it has no power.
     */
    public static Optional<Suspicion> of(NodeView node, ClusterView view) {
        boolean isSelf = view.findings().self().equals(Optional.of(node.id()));
        if (isSelf || !isMember(node) || node.record().fencing() != FencingState.CLEAR) {
            return Optional.empty();
        }
        Duration limit = view.settings().failover().suspectAfter();
        boolean isOff = isOff(node, view);
        if (!isOff && node.record().isExpectedBack(view.now())) {
            return Optional.empty();
        }
        Duration least = isOff ? view.settings().lease().missedAfter() : limit;
        boolean hasReported = SignsOfLife.lastReport(node)
                .filter(at -> Duration.between(at, view.now()).compareTo(least) < 0)
                .isPresent();
        if (hasReported) {
            // The common case: there is no need to scan the renewals.
            return withoutLease(node, view);
        }
        Duration silence = SignsOfLife.silence(node, view);
        if (isOff && silence.compareTo(least) >= 0) {
            return Optional.of(new Suspicion(
                    node.id(), "its fencing device says that it has no power, and " + text(node, view), true));
        }
        Duration wait = SignsOfLife.last(node, view).isPresent()
                ? limit
                : TimeOrder.longer(limit, view.settings().lease().duration());
        boolean isPausing = silence.compareTo(view.settings().lease().pausesAfter()) >= 0;
        return silence.compareTo(wait) >= 0
                ? Optional.of(new Suspicion(node.id(), text(node, view), isPausing))
                : Optional.empty();
    }

    /** A node that is heard and gets no lease, although others do, runs none of its VMs. */
    private static Optional<Suspicion> withoutLease(NodeView node, ClusterView view) {
        Duration wait =
                TimeOrder.longer(NodeStates.SILENCE, view.settings().lease().duration());
        return Optional.of(NodeStates.leaseless(node, view))
                .filter(time -> time.compareTo(wait) >= 0
                        && !view.vms().addedOn(node.id()).isEmpty())
                .map(time -> new Suspicion(node.id(), "it reports, but has had no lease for " + seconds(time), true));
    }

    /** Returns all suspected nodes, sorted by name. */
    public static List<Suspicion> all(ClusterView view) {
        List<Suspicion> all = new ArrayList<>();
        view.nodes().values().forEach(node -> of(node, view).ifPresent(all::add));
        return all;
    }

    /** Returns the suspected nodes that nothing keeps from being fenced once they are due. */
    public static List<Suspicion> unhindered(ClusterView view) {
        return all(view).stream()
                .filter(suspicion ->
                        hindrance(view.node(suspicion.node).orElseThrow(), view).isEmpty())
                .toList();
    }

    /** Returns why a node may not be fenced now, or empty if fencing may proceed. */
    public static Optional<String> hindrance(NodeView node, ClusterView view) {
        FailoverPolicy policy = view.settings().failover();
        if (!policy.isEnabled(view.now())) {
            return Optional.of("automatic failover is suspended"
                    + (policy.suspensionReason().isEmpty() ? "" : " (" + policy.suspensionReason() + ")"));
        }
        int heard = SignsOfLife.heardVoters(view).size();
        if (view.voters().members().isEmpty() || heard < view.voters().majority()) {
            return Optional.of("the coordinator can reach " + heard + " of "
                    + view.voters().members().size() + " voters (needed: "
                    + view.voters().majority() + "), so the coordinator itself may be isolated");
        }
        return recovery(node, view);
    }

    /**
     * Returns why a node still has time to reconnect. Hosts return from a total outage one after another, and silence during
     * it says nothing about the last ones. A host that has been back only gets time for its link to settle.
     */
    public static Optional<String> recovery(NodeView node, ClusterView view) {
        Instant ended = view.findings().cutOffAt().orElse(null);
        if (ended == null || node.record().proof().isOff() || isOff(node, view)) {
            return Optional.empty();
        }
        Duration settling = view.settings().lease().duration().multipliedBy(2);
        boolean wasBack =
                SignsOfLife.last(node, view).filter(at -> !at.isBefore(ended)).isPresent();
        Duration grace =
                wasBack ? settling : TimeOrder.longer(settling, endedWithReboot(ended, view) ? LATE_PORTS : LATE_HOSTS);
        return view.now().isBefore(ended.plus(grace))
                ? Optional.of("the coordinator was isolated a moment ago, and gives the other nodes " + seconds(grace)
                        + " to reconnect")
                : Optional.empty();
    }

    /**
     * Returns whether quorum came back together with a host that a rolling update had rebooted. One failed host then
     * explains the outage. A switch may have restarted instead, so the wait only gets shorter.
     */
    private static boolean endedWithReboot(Instant ended, ClusterView view) {
        return view.findings()
                .rebootEndedAt()
                .filter(at -> Duration.between(ended, at)
                                .abs()
                                .compareTo(view.settings().lease().duration())
                        <= 0)
                .isPresent();
    }

    private static boolean isMember(NodeView node) {
        return node.record().incarnation() > 0;
    }

    /** Whether the fencing device has reported power off since the node's last sign of life. */
    public static boolean isOff(NodeView node, ClusterView view) {
        FencingEvidence.Power power = view.findings().powers().get(node.id());
        return power != null
                && power.state() == PowerState.OFF
                && power.at().isAfter(SignsOfLife.lastOrKnown(node, view));
    }

    /** Describes the missing signs of life, with figures. */
    private static String text(NodeView node, ClusterView view) {
        String voters = SignsOfLife.heardVoters(view).stream()
                .filter(voter -> !voter.equals(node.id()))
                .map(NodeId::value)
                .collect(Collectors.joining(", "));
        Optional<Instant> renewed = SignsOfLife.lastRenewal(node, view)
                .map(at -> TimeOrder.later(at, SignsOfLife.witnessedSince(node, view)));
        return "no report for " + seconds(age(SignsOfLife.lastReport(node), node, view)) + " and no renewal seen by "
                + (voters.isEmpty() ? "any voter" : voters) + " for "
                + seconds(age(renewed, node, view));
    }

    /** Returns the longer of the times since the node's last report and since its last renewal. */
    public static Duration unheardFor(NodeView node, ClusterView view) {
        return TimeOrder.longer(
                age(SignsOfLife.lastReport(node), node, view), age(SignsOfLife.lastRenewal(node, view), node, view));
    }

    private static Duration age(Optional<Instant> last, NodeView node, ClusterView view) {
        Instant from = last.orElse(
                TimeOrder.later(view.since(), view.findings().knownSince().getOrDefault(node.id(), view.since())));
        return Duration.between(from, view.now());
    }

    /** Formats a duration in seconds with one decimal. */
    public static String seconds(Duration length) {
        long tenths = Math.max(0, length.toMillis() + 50) / 100;
        return tenths / 10 + "." + tenths % 10 + " s";
    }
}
