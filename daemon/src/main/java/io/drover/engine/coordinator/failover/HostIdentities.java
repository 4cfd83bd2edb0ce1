package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Probers;
import io.drover.model.node.HostIdentity;
import io.drover.model.node.NodeRecordBuilder;

/** Stores how each host is recognized, and by whom, for a coordinator that is elected after the host has fallen silent. */
public final class HostIdentities {
    private HostIdentities() {}

    public static void advance(Round round) {
        for (NodeView node : round.view().nodes().values()) {
            HostIdentity reported = node.host().withReachedBy(Probers.thatReach(node, round.view()));
            if (!reported.equals(node.record().host())) {
                round.put(NodeRecordBuilder.builder(round.node(node.id()).orElseThrow())
                        .host(reported)
                        .build());
            }
        }
    }
}
