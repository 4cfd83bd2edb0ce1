package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.view.HealthFindings.LostShare;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.Shares;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes a host that has lost a share by itself from one that has not recovered from an outage of all hosts. A
 * loss that began before this coordinator's term counts as the latter. Not thread-safe.
 */
final class SharedOutages {
    /** For each share, the hosts that have reached it since the last time that none did. */
    private final Map<String, Set<NodeId>> recovered = new HashMap<>();

    /** Takes the hosts that are reporting, and returns those that have not recovered, each with its share. */
    Set<LostShare> seen(List<NodeView> hosts) {
        Set<String> reached = new HashSet<>();
        Set<LostShare> waiting = new HashSet<>();
        for (NodeView host : hosts) {
            for (String share : host.abilities().shares().keySet()) {
                if (reaches(host.abilities(), share)) {
                    reached.add(share);
                    recovered.computeIfAbsent(share, _ -> new HashSet<>()).add(host.id());
                } else {
                    waiting.add(new LostShare(host.id(), share));
                }
            }
        }
        recovered.keySet().retainAll(reached);
        waiting.removeIf(lost -> recovered.getOrDefault(lost.share(), Set.of()).contains(lost.node()));
        return waiting;
    }

    private static boolean reaches(HostAbilities host, String share) {
        return host.reach(share).isReached()
                && host.disks().entrySet().stream()
                        .noneMatch(disk -> disk.getValue().isLost()
                                && Shares.among(host.shares().keySet(), disk.getKey())
                                        .equals(Optional.of(share)));
    }
}
