package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeMode;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Notes when each host last became a better place to start VMs. A new coordinator cannot know what has changed before
 * its time, so a host that it first hears counts too. Not thread-safe.
 */
final class Improvements {
    private Map<NodeId, Offer> offers = Map.of();
    private final Map<NodeId, Instant> improvedAt = new HashMap<>();

    /** What a start may depend on. */
    private record Offer(
            long incarnation, boolean isInService, HealthLevel health, List<String> networks, HostAbilities abilities) {

        static Offer of(NodeView host) {
            NodeReport report = host.report().orElseThrow();
            return new Offer(
                    report.incarnation(),
                    host.record().mode() == NodeMode.ACTIVE,
                    report.health().level(),
                    report.resources().networks(),
                    host.abilities());
        }

        boolean isBetterThan(Offer before) {
            return incarnation != before.incarnation
                    || (isInService && !before.isInService)
                    || health.compareTo(before.health) < 0
                    || !before.networks.containsAll(networks)
                    || !before.abilities.offers().equals(abilities.offers())
                    || !abilities.copies().containsAll(before.abilities.copies())
                    || !before.reachedShares().containsAll(reachedShares());
        }

        private Set<String> reachedShares() {
            Set<String> reached = new HashSet<>(abilities.shares().keySet());
            reached.removeIf(share -> !abilities.reach(share).isReached());
            return reached;
        }
    }

    /** Takes in the hosts that report now, and returns the time for each of them. */
    Map<NodeId, Instant> seen(List<NodeView> hosts, Instant now) {
        Map<NodeId, Offer> next = new HashMap<>();
        for (NodeView host : hosts) {
            Offer offer = Offer.of(host);
            Offer before = offers.get(host.id());
            if (before == null || offer.isBetterThan(before)) {
                improvedAt.put(host.id(), now);
            }
            next.put(host.id(), offer);
        }
        offers = next;
        improvedAt.keySet().retainAll(next.keySet());
        return improvedAt;
    }
}
