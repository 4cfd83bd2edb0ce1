package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.report.ShareReach;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the hosts that read from a share far more slowly than the others. A fixed limit would blame them all. */
final class SlowStorage {
    /** A host that has just started reports its first read alone, which includes connecting to the share. */
    static final Duration TOLERATED = Duration.ofSeconds(15);

    private static final Duration NOTICEABLE = Duration.ofMillis(200);
    private static final int TIMES = 10;

    /** Of two hosts that differ, either may be the odd one. */
    private static final int PEERS_NEEDED = 2;

    private SlowStorage() {}

    /** Returns the evidence against each slow host. It has no figures, because it goes into records. */
    static Map<NodeId, String> of(List<NodeView> hosts) {
        Map<NodeId, String> slow = new HashMap<>();
        for (NodeView host : hosts) {
            if (host.abilities().shares().isEmpty()) {
                continue;
            }
            host.abilities().shares().entrySet().stream()
                    .filter(share -> share.getValue().time().compareTo(NOTICEABLE) >= 0)
                    .map(Map.Entry::getKey)
                    .filter(share -> isFarSlower(host, share, hosts))
                    .min(Comparator.naturalOrder())
                    .ifPresent(share -> slow.put(
                            host.id(), "storage " + share + " is over " + TIMES + " times slower than on other hosts"));
        }
        return slow;
    }

    private static boolean isFarSlower(NodeView host, String share, List<NodeView> hosts) {
        List<Duration> peers = hosts.stream()
                .filter(peer -> !peer.id().equals(host.id()))
                .map(peer -> peer.abilities().reach(share))
                .filter(ShareReach::isReached)
                .map(ShareReach::time)
                .sorted()
                .toList();
        return peers.size() >= PEERS_NEEDED
                && host.abilities()
                                .reach(share)
                                .time()
                                .compareTo(peers.get(peers.size() / 2).multipliedBy(TIMES))
                        > 0;
    }
}
