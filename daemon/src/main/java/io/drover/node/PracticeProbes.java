package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.PracticeProbe;
import io.drover.node.port.HostProbes;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Probes running hosts now and then, so that a firewall in the way is known before it matters. A probe asks one endpoint
 * after the other, and ends at the first answer. Runs on the node's loop.
 */
final class PracticeProbes {
    private static final Duration AFTER_ANSWER = Duration.ofMinutes(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Leaves time for a probe in which each of many endpoints times out. */
    private static final Duration IN_A_ROW = Duration.ofMinutes(5);

    /** A blocked probe holds one of the threads that the probes of a silent host need. */
    private static final int RUNNING_MAX = 16;

    private final Loop loop;
    private final HostProbes probes;
    private final Map<NodeId, Instant> dueAt = new HashMap<>();
    private final Set<NodeId> running = new HashSet<>();
    private final Map<NodeId, Instant> failedAt = new HashMap<>();
    private final Set<NodeId> answered = new HashSet<>();
    private final Set<NodeId> unanswered = new HashSet<>();

    PracticeProbes(Loop loop, HostProbes probes) {
        this.loop = loop;
        this.probes = probes;
    }

    /** Begins a probe if the host's last one is long enough ago. */
    void offer(PracticeProbe probe) {
        boolean isDue = !loop.instant().isBefore(dueAt.getOrDefault(probe.node(), Instant.MIN));
        if (isDue && running.size() < RUNNING_MAX && running.add(probe.node())) {
            ask(probe.node(), probe.endpoints());
        }
    }

    private void ask(NodeId node, List<HostEndpoint> left) {
        if (left.isEmpty()) {
            end(node, false);
            return;
        }
        HostEndpoint endpoint = left.get(0);
        loop.when(probes.identify(endpoint.address()), (identity, failure) -> {
            if (failure == null && identity.equals(Optional.of(endpoint.identity()))) {
                end(node, true);
            } else {
                ask(node, left.subList(1, left.size()));
            }
        });
    }

    /** One failure is not told, because the host may have just died. A failure of long ago may have been another death. */
    private void end(NodeId node, boolean isAnswered) {
        running.remove(node);
        dueAt.put(node, loop.instant().plus(isAnswered ? AFTER_ANSWER : AFTER_FAILURE));
        if (isAnswered) {
            failedAt.remove(node);
            unanswered.remove(node);
            answered.add(node);
            return;
        }
        Instant before = failedAt.put(node, loop.instant());
        if (before != null && before.plus(IN_A_ROW).isAfter(loop.instant())) {
            answered.remove(node);
            unanswered.add(node);
        }
    }

    /** Returns the hosts that have answered, and have not failed two probes since. */
    Set<NodeId> answered() {
        return answered;
    }

    /** Returns the hosts whose last two probes got no answer. */
    Set<NodeId> unanswered() {
        return unanswered;
    }
}
