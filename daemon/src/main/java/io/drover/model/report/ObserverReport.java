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
 * @param unanswered the hosts that have not answered its {@link ProbeTrial}s
 */
public record ObserverReport(List<HostEndpoint> endpoints, Map<NodeId, HostObservation> hosts, Set<NodeId> unanswered) {
    public ObserverReport {
        endpoints = List.copyOf(endpoints);
        hosts = Map.copyOf(hosts);
        unanswered = Set.copyOf(unanswered);
    }
}
