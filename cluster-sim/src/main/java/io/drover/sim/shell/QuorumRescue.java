package io.drover.sim.shell;

import io.drover.engine.coordinator.requests.QuorumForcing;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.sim.world.Machine;

/** What an operator does before each attempt to force the quorum. Careless operators are outside the promises. */
public final class QuorumRescue {
    private QuorumRescue() {}

    /** Forces ZooKeeper on one host, and switches off the hosts that keep the old ensemble. */
    public static void forceOn(SimCluster cluster, NodeId node) {
        cluster.world().eras().force(cluster.machine(node)).forEach(QuorumRescue::switchOff);
    }

    /** Forces ZooKeeper if it lacks a majority, and switches off every host that the request would take for off. */
    static void prepare(SimCluster cluster) {
        cluster.world().ensemble().members().force().forEach(QuorumRescue::switchOff);
        cluster.coordinator()
                .flatMap(coordinator -> coordinator.node().seat().view())
                .filter(view -> !QuorumForcing.hasMajority(view) && !NodeStates.isSettling(view))
                .ifPresent(view -> view.nodes().values().stream()
                        .filter(node -> !NodeStates.isHeard(node, view.now()))
                        .forEach(node -> switchOff(cluster.machine(node.id()))));
    }

    private static void switchOff(Machine host) {
        if (host.isPowered()) {
            host.powerOff("the operator is about to force the quorum");
        }
    }
}
