package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds when a node's current incarnation last showed a sign of life: a report to this coordinator, or a lease renewal
 * seen by a voter.
 *
 * <p>Silence counts only up to the time a majority of the voters last reported. While this coordinator hears no
 * majority, whether it is cut off or just slow, no node's silence grows.
 */
public final class SignsOfLife {
    private SignsOfLife() {}

    /** Returns when the current incarnation, or a later one, last reported. */
    static Optional<Instant> lastReport(NodeView node) {
        return node.heard()
                .filter(heard -> heard.report().incarnation() >= node.record().incarnation())
                .map(NodeView.Heard::at);
    }

    /** Returns when a voter last saw a renewal from the node's current agent. */
    static Optional<Instant> lastRenewal(NodeView node, ClusterView view) {
        Instant last = null;
        for (NodeView.Heard heard : reportsOfVoters(view)) {
            for (RenewalSeen seen : heard.renewals().getOrDefault(node.id(), List.of())) {
                Instant at = heard.at().minus(seen.age());
                // An agent with the same folder may have asked before an earlier join, and its host have died since.
                boolean isOfEarlierJoin =
                        seen.incarnation() < node.record().incarnation() && at.isBefore(knownSince(node, view));
                if (seen.isBy(node.record()) && !isOfEarlierJoin) {
                    last = last == null ? at : TimeOrder.later(last, at);
                }
            }
        }
        return Optional.ofNullable(last);
    }

    /** Returns why a node sends no reports, if it has lately told a voter. */
    static Optional<String> trouble(NodeView node, ClusterView view) {
        return notes(node, view)
                .map(RenewalNote::trouble)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Returns the worst that a node has lately told a voter of its probes. */
    public static HealthLevel health(NodeView node, ClusterView view) {
        return notes(node, view).map(RenewalNote::health).reduce(HealthLevel.HEALTHY, HealthLevel::worse);
    }

    private static Stream<RenewalNote> notes(NodeView node, ClusterView view) {
        return reportsOfVoters(view).stream()
                .flatMap(heard -> heard.renewals().getOrDefault(node.id(), List.of()).stream()
                        .filter(seen -> heard.at()
                                .minus(seen.age())
                                .plus(NodeStates.SILENCE)
                                .isAfter(view.now())))
                .map(RenewalSeen::note);
    }

    private static List<NodeView.Heard> reportsOfVoters(ClusterView view) {
        List<NodeView.Heard> reports = new ArrayList<>();
        for (NodeId voter : view.voters().members()) {
            NodeView node = view.nodes().get(voter);
            if (node != null && node.heard().isPresent()) {
                reports.add(node.heard().get());
            }
        }
        return reports;
    }

    /** Returns the last sign of either kind, or empty if there was none since this coordinator took over. */
    public static Optional<Instant> last(NodeView node, ClusterView view) {
        Optional<Instant> report = lastReport(node);
        Optional<Instant> renewal = lastRenewal(node, view);
        return report.isPresent() && renewal.isPresent()
                ? Optional.of(TimeOrder.later(report.get(), renewal.get()))
                : report.or(() -> renewal);
    }

    /** Returns the last sign of life, or else the time from which one would have been seen. */
    public static Instant lastOrKnown(NodeView node, ClusterView view) {
        return last(node, view).orElseGet(() -> knownSince(node, view));
    }

    /** Returns the time from which this coordinator would have seen a sign of the current incarnation. */
    public static Instant knownSince(NodeView node, ClusterView view) {
        return TimeOrder.later(view.since(), view.findings().knownSince().getOrDefault(node.id(), view.since()));
    }

    /** Returns the cutoff for counting silence: the time a majority of the voters last reported. */
    static Optional<Instant> horizon(ClusterView view) {
        VoterSet voters = view.voters();
        List<NodeView.Heard> reports = reportsOfVoters(view);
        reports.sort((one, other) -> other.at().compareTo(one.at()));
        return voters.members().isEmpty() || reports.size() < voters.majority()
                ? Optional.empty()
                : Optional.of(reports.get(voters.majority() - 1).at());
    }

    /** Returns how long a node has shown no sign of life, or zero if that is unknown. */
    public static Duration silence(NodeView node, ClusterView view) {
        Optional<Instant> horizon = horizon(view);
        if (horizon.isEmpty()) {
            return Duration.ZERO;
        }
        Duration silence = Duration.between(silentSince(node, view), horizon.get());
        return silence.isNegative() ? Duration.ZERO : silence;
    }

    /** Returns since when a node is known to have been silent. Voters that are away or have restarted may know more. */
    public static Instant silentSince(NodeView node, ClusterView view) {
        return TimeOrder.later(lastOrKnown(node, view), witnessedSince(node, view));
    }

    /** Returns whether a node's {@link #silence} has reached a positive length. Quick for a node that reports. */
    public static boolean isSilentFor(NodeView node, ClusterView view, Duration length) {
        Optional<Instant> reported = lastReport(node);
        return (reported.isEmpty() || !reported.get().plus(length).isAfter(view.now()))
                && silence(node, view).compareTo(length) >= 0;
    }

    /**
     * Returns since when a majority of the voters would remember a node's renewal. An agent forgets them when it restarts,
     * so one that names none speaks only for the time since it joined.
     */
    static Instant witnessedSince(NodeView node, ClusterView view) {
        List<Instant> times = new ArrayList<>();
        for (NodeId member : view.voters().members()) {
            NodeView voter = view.nodes().get(member);
            if (voter != null && voter.heard().isPresent() && !member.equals(node.id())) {
                boolean remembers = voter.heard().get().renewals().containsKey(node.id());
                times.add(remembers ? Instant.MIN : knownSince(voter, view));
            }
        }
        Collections.sort(times);
        return times.isEmpty()
                ? Instant.MIN
                : times.get(Math.min(times.size(), view.voters().majority()) - 1);
    }

    /**
     * Returns whether the coordinator has not heard a majority of the voters lately. A new one has heard nobody yet,
     * so it goes by its own node's lease.
     */
    public static boolean isCutOff(NodeId self, ClusterView view) {
        // A stall far shorter than a blip leaves the other nodes time to be heard again, and must not delay a failover.
        Instant lately = view.now()
                .minus(TimeOrder.longer(
                        view.settings().failover().suspectAfter(),
                        TimeOrder.half(view.settings().lease().pausesAfter())));
        return horizon(view)
                .map(at -> !at.isAfter(lately))
                .orElseGet(() -> view.node(self)
                        .flatMap(NodeView::report)
                        .filter(report -> report.lease().state() != LeaseState.HELD)
                        .isPresent());
    }

    /** Returns the voters that have reported recently. */
    public static List<NodeId> heardVoters(ClusterView view) {
        List<NodeId> heard = new ArrayList<>();
        for (NodeId voter : view.voters().members()) {
            if (Reports.isHeard(view, voter)) {
                heard.add(voter);
            }
        }
        return heard;
    }
}
