package io.drover.model.report;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import java.util.List;

/**
 * Invites a node to probe a host whose agent reports. The result shows what that host's later silence is worth.
 *
 * @param endpoints where the host can be probed
 */
public record PracticeProbe(NodeId node, List<HostEndpoint> endpoints) {
    public PracticeProbe {
        endpoints = List.copyOf(endpoints);
    }
}
