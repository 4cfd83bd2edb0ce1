package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;

/** Node names and set-up shared by the failover tests. */
public abstract class FailoverFixture {
    public static final NodeId HV1 = new NodeId("hv1");
    public static final NodeId HV2 = new NodeId("hv2");
    public static final NodeId HV3 = new NodeId("hv3");

    /** As if a proof were there. */
    static void prove(ClusterModel cluster, String host) {
        cluster.put(cluster.node(host).withFencing(FencingState.FENCED, "a test says so"));
    }
}
