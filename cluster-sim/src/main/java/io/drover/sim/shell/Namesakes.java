package io.drover.sim.shell;

import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.sim.world.Namesake;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Duplicate agents, started with a copy of another node's configuration. */
public final class Namesakes {
    /** Name prefix of the data directories of duplicate agents. */
    private static final String COPY = "copy on ";
    /** Duplicate agents by the host they run on. */
    private final Map<NodeId, List<Namesake>> namesakes = new TreeMap<>();

    private final SimCluster cluster;

    Namesakes(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts a duplicate agent with a node's configuration and its own data directory.
     *
     * @param on the node whose host runs it
     */
    public void start(NodeId node, NodeId on) {
        if (cluster.agent(on).isPresent()) {
            String folder = COPY + on;
            NodeHome home = new NodeHome(folder, SimCluster.cards(on), "second agent on " + AgentCalls.addressOf(on));
            NodeRecord first = NodeRecordBuilder.builder(NodeRecord.unseen(node, cluster.votes(node)))
                    .home(home)
                    .build();
            namesakes
                    .computeIfAbsent(on, _ -> new ArrayList<>())
                    .add(new Namesake(cluster.world(), cluster.machine(on), first));
        }
    }

    /** Returns the unfenced nodes whose names were last held by duplicate agents that have since been stopped. */
    public List<NodeId> ended() {
        return namesakes.isEmpty() ? takenNames() : List.of();
    }

    /** Returns the unfenced nodes whose names were last held by duplicate agents. */
    public List<NodeId> takenNames() {
        return records()
                .filter(node -> node.fencing() != FencingState.FENCED)
                .map(NodeRecord::id)
                .toList();
    }

    /** Returns whether a duplicate agent held a node's name last. Its vote went with the name, even if it is fenced. */
    public boolean holdsName(NodeId node) {
        return records().anyMatch(record -> record.id().equals(node));
    }

    private Stream<NodeRecord> records() {
        return cluster.world().ensemble().truth(RecordKind.NODES).stream().filter(node -> isCopy(node.home()));
    }

    /** Returns whether a home is a duplicate agent's. The writer's name cannot tell, because it is the node's own. */
    public static boolean isCopy(NodeHome home) {
        return home.folder().startsWith(COPY);
    }

    /** Stops all duplicate agents. */
    public void endAll() {
        namesakes.values().forEach(all -> all.forEach(Namesake::end));
        namesakes.clear();
    }

    void lostOn(NodeId host) {
        Optional.ofNullable(namesakes.remove(host)).ifPresent(all -> all.forEach(Namesake::lost));
    }
}
