package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.sim.kernel.Program;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries calls between agents over the simulated network. */
final class AgentNetwork {
    private final Map<String, NodeId> nodesAt = new HashMap<>();
    private boolean isInstant;
    private final SimCluster cluster;

    AgentNetwork(SimCluster cluster) {
        this.cluster = cluster;
    }

    void add(NodeId node) {
        nodesAt.put(AgentCalls.addressOf(node), node);
    }

    /** Returns the node at an address; empty for a duplicate agent, which answers no calls. */
    Optional<NodeId> nodeAt(String address) {
        return Optional.ofNullable(nodesAt.get(address));
    }

    /** Sets whether calls between agents are answered instantly instead of over the network. */
    void isInstant(boolean isInstant) {
        this.isInstant = isInstant;
    }

    /** Calls the agent at an address, which answers when it can. No answer comes if it is unreachable. */
    <T> void ask(NodeId from, String address, BiConsumer<SimAgent, Consumer<T>> question, Consumer<T> answer) {
        nodeAt(address).ifPresent(to -> ask(from, to, question, answer));
    }

    private <T> void ask(NodeId from, NodeId to, BiConsumer<SimAgent, Consumer<T>> question, Consumer<T> answer) {
        int here = cluster.machine(from).number();
        int there = cluster.machine(to).number();
        Program asking = cluster.machine(from).agent();
        int life = asking.life();
        if (isInstant) {
            cluster.agent(to)
                    .filter(other -> other.machine().agent().isResponsive()
                            && cluster.world().network().links(here, there))
                    .ifPresent(other -> question.accept(other, answer));
            return;
        }
        cluster.world().network().send(here, there, cluster.machine(to).agent(), () -> {
            SimAgent other = cluster.agent(to).orElse(null);
            if (other != null) {
                question.accept(
                        other,
                        found -> cluster.world().network().send(there, here, asking, life, () -> answer.accept(found)));
            }
        });
    }
}
