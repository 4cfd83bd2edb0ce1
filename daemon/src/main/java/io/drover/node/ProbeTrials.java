package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.ProbeTrial;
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
 * Probes running hosts now and then, so that a firewall in the way is known before it matters. A trial asks one endpoint
 * after the other, and ends at the first answer. Runs on the node's loop.
 */
final class ProbeTrials {
    private static final Duration AFTER_ANSWER = Duration.ofMinutes(5);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);

    /** A blocked probe holds one of the threads that the probes of a silent host need. */
    private static final int RUNNING_MAX = 16;

    private final Loop loop;
    private final HostProbes probes;
    private final Map<NodeId, Instant> dueAt = new HashMap<>();
    private final Set<NodeId> running = new HashSet<>();
    private final Set<NodeId> failed = new HashSet<>();
    private final Set<NodeId> unanswered = new HashSet<>();

    ProbeTrials(Loop loop, HostProbes probes) {
        this.loop = loop;
        this.probes = probes;
    }

    /** Begins a trial if the host's last one is long enough ago. */
    void offer(ProbeTrial trial) {
        boolean isDue = !loop.instant().isBefore(dueAt.getOrDefault(trial.node(), Instant.MIN));
        if (isDue && running.size() < RUNNING_MAX && running.add(trial.node())) {
            ask(trial.node(), trial.endpoints());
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

    /** One failure is not told, because the host may have just died. */
    private void end(NodeId node, boolean isAnswered) {
        running.remove(node);
        dueAt.put(node, loop.instant().plus(isAnswered ? AFTER_ANSWER : AFTER_FAILURE));
        if (isAnswered) {
            failed.remove(node);
            unanswered.remove(node);
        } else if (!failed.add(node)) {
            unanswered.add(node);
        }
    }

    /** Returns the hosts whose last two trials got no answer. */
    Set<NodeId> unanswered() {
        return unanswered;
    }
}
