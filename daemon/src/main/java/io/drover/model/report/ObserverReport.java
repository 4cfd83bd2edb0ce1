package io.drover.model.report;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A node's contribution to the evidence about silent hosts.
 *
 * @param endpoints where its own host can be probed
 * @param hosts its observations, by silent node
 * @param answered the hosts that answer its {@link PracticeProbe}s
 * @param unanswered those that do not. A host that it has not tried is in neither set
 */
public record ObserverReport(
        List<HostEndpoint> endpoints,
        Map<NodeId, HostObservation> hosts,
        Set<NodeId> answered,
        Set<NodeId> unanswered) {
    public ObserverReport {
        endpoints = List.copyOf(endpoints);
        hosts = Map.copyOf(hosts);
        answered = Set.copyOf(answered);
        unanswered = Set.copyOf(unanswered);
    }
}
