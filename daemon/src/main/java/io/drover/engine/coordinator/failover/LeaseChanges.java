package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.lease.Drift;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides when shorter lease terms take effect: once every node that is not gone reports using them, and all earlier
 * promises have expired.
 */
public final class LeaseChanges {
    private LeaseChanges() {}

    /** Returns whether every node that is not gone reports using the current terms. */
    static boolean isKnown(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> !NodeStates.isGone(node.record()))
                .allMatch(node -> NodeStates.isHeard(node, view.now())
                        && node.report()
                                .flatMap(said -> said.lease().terms())
                                .equals(Optional.of(view.settings().lease())));
    }

    public static void advance(Round round) {
        ClusterSettings settings = round.view().settings();
        LeaseTerms longest = settings.longestLease();
        // Arming writes the settings in such a round.
        boolean isResuming = round.isEnabled()
                && (!settings.failover().enabled()
                        || settings.failover().raisedLease().isPresent());
        if (longest.equals(settings.lease()) || isResuming) {
            return;
        }
        Duration rest =
                new Drift(longest.driftPpm()).longest(longest.duration()).plus(longest.granularity());
        Instant now = round.view().now();
        round.view()
                .findings()
                .leaseKnownSince()
                .filter(since -> Duration.between(since, now).compareTo(rest) >= 0)
                .ifPresent(
                        since -> round.put(
                                settings.leaseKnown(),
                                Reason.of(
                                        Severity.INFO,
                                        EventKind.OPERATION,
                                        Reason.CLUSTER,
                                        "all nodes use the current lease length; failover no longer waits for the earlier one")));
    }
}
