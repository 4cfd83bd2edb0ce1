package io.drover.sim.shell;

import io.drover.coordination.RecordKind;
import io.drover.model.FencingState;
import io.drover.model.NodeHome;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeRecordBuilder;
import io.drover.sim.world.Namesake;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Second agents that were started with a copy of another node's configuration. */
public final class Namesakes {
    /** How the data folders of second agents are called. */
    private static final String COPY = "copy on ";
    /** Agents under the names of other nodes, by the host that they are on. */
    private final Map<NodeId, List<Namesake>> namesakes = new TreeMap<>();

    private final SimCluster cluster;

    Namesakes(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts a second agent with the configuration of a node and a data folder of its own.
     *
     * @param on whose host it is on
     */
    public void start(NodeId node, NodeId on) {
        if (cluster.agent(on).isPresent()) {
            String folder = COPY + on;
            NodeHome home = cluster.defects().has(Defect.NAMESAKE_PASSES_FOR_NODE)
                    ? new NodeHome(folder, SimCluster.cards(node), AgentCalls.addressOf(node))
                    : new NodeHome(folder, SimCluster.cards(on), "second agent on " + AgentCalls.addressOf(on));
            NodeRecord first = NodeRecordBuilder.builder(NodeRecord.unseen(node, cluster.votes(node)))
                    .home(home)
                    .build();
            namesakes
                    .computeIfAbsent(on, unused -> new ArrayList<>())
                    .add(new Namesake(cluster.world(), cluster.machine(on), first));
        }
    }

    /** Nodes that are not proved gone, and whose names second agents had last that have been ended. */
    public List<NodeId> ended() {
        return cluster.world().ensemble().truth(RecordKind.NODES).stream()
                .filter(node -> node.fencing() != FencingState.FENCED
                        && node.home().folder().startsWith(COPY)
                        && namesakes.isEmpty())
                .map(NodeRecord::id)
                .toList();
    }

    /** Ends all agents that go by the names of other nodes. */
    public void endAll() {
        namesakes.values().forEach(all -> all.forEach(Namesake::end));
        namesakes.clear();
    }

    void lostOn(NodeId host) {
        Optional.ofNullable(namesakes.remove(host)).ifPresent(all -> all.forEach(Namesake::lost));
    }
}
