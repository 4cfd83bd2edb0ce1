package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Carries calls between agents over the simulated networks. */
public final class AgentNetwork {
    private static final String SECOND = ".second:7443";

    private final Map<String, NodeId> nodesAt = new HashMap<>();

    /** Each node's addresses, beginning with the one in the network of its record. */
    private final Map<NodeId, List<String>> addresses = new HashMap<>();

    private final Set<NodeId> withLostRenewals = new HashSet<>();

    /** The ways on which chance has lost or delayed the last renewal, or its answer. */
    private final Set<RenewalWay> astray = new HashSet<>();

    private long strayed;
    private boolean isInstant;
    private final List<Consumer<Grant>> grantListeners = new ArrayList<>();
    private final SimCluster cluster;

    private record RenewalWay(NodeId node, String address) {}

    /** Says whether a message gets from one host to another, by their numbers. */
    private interface Way {
        boolean isOpen(int from, int to);
    }

    /**
     * A promise of another host that has reached a node.
     *
     * @param votersVersion the voter set by which the node counted when it asked
     * @param askedAt when it asked, in virtual nanoseconds
     * @param length for how long the voter has promised
     */
    public record Grant(NodeId node, NodeId voter, long votersVersion, long askedAt, Duration length) {}

    AgentNetwork(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds a listener for promises. */
    public void onGrant(Consumer<Grant> listener) {
        grantListeners.add(listener);
    }

    void granted(NodeId node, String address, long votersVersion, long askedAt, Duration length) {
        Grant grant = new Grant(node, nodeAt(address).orElseThrow(), votersVersion, askedAt, length);
        grantListeners.forEach(listener -> listener.accept(grant));
    }

    void add(NodeId node) {
        nodesAt.put(AgentCalls.addressOf(node), node);
        nodesAt.put(secondAddressOf(node), node);
        addresses.put(
                node,
                Stream.concat(Stream.of(AgentCalls.addressOf(node)), furtherAddresses(node).stream())
                        .toList());
    }

    private static String secondAddressOf(NodeId node) {
        return node + SECOND;
    }

    /** Returns a node's addresses in further networks. */
    List<String> furtherAddresses(NodeId node) {
        return cluster.plan().hasSecondNetwork() ? List.of(secondAddressOf(node)) : List.of();
    }

    /** Returns the node at an address; empty for a duplicate agent, which answers no calls. */
    Optional<NodeId> nodeAt(String address) {
        return Optional.ofNullable(nodesAt.get(address));
    }

    /** Sets whether calls between agents are answered instantly instead of over the network. */
    void isInstant(boolean isInstant) {
        this.isInstant = isInstant;
    }

    /** Sets whether a node's renewals are lost, in all networks. */
    public void loseRenewals(NodeId node, boolean areLost) {
        if (areLost) {
            withLostRenewals.add(node);
        } else {
            withLostRenewals.remove(node);
        }
    }

    /** Returns how many renewals a bad network has lost or delayed so far. */
    public long strayedRenewals() {
        return strayed;
    }

    /** Returns whether a bad network has lost or delayed a node's last renewal with a voter, on each way that is open. */
    public boolean isRenewalAstray(NodeId node, NodeId voter) {
        if (astray.isEmpty() || node.equals(voter)) {
            return false;
        }
        for (String address : addresses.getOrDefault(voter, List.of())) {
            if (!astray.contains(new RenewalWay(node, address)) && carriesRenewals(node, address)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a node's renewals reach a voter and are answered, in any network. */
    public boolean carriesRenewals(NodeId node, NodeId voter) {
        return carriesRenewalsInFirstNetwork(node, voter)
                || (cluster.plan().hasSecondNetwork()
                        && carriesRenewals(node, voter, cluster.world().secondNetwork()));
    }

    /** Returns whether a node's renewals reach a voter and are answered, in the network of its record. */
    public boolean carriesRenewalsInFirstNetwork(NodeId node, NodeId voter) {
        return node.equals(voter)
                || carriesRenewals(node, voter, cluster.world().network());
    }

    /** Returns whether a node's renewals reach an address and are answered. */
    boolean carriesRenewals(NodeId node, String address) {
        NodeId voter = nodesAt.get(address);
        return voter != null && carriesRenewals(node, voter, networkOf(address));
    }

    private boolean carriesRenewals(NodeId node, NodeId voter, Network network) {
        int here = cluster.machine(node).number();
        int there = cluster.machine(voter).number();
        return !withLostRenewals.contains(node)
                && network.carriesRenewals(here, there)
                && network.carriesRenewals(there, here);
    }

    private Network networkOf(String address) {
        return address.endsWith(SECOND)
                ? cluster.world().secondNetwork()
                : cluster.world().network();
    }

    /** Calls the agent at an address, which answers when it can. No answer comes if it is unreachable. */
    <T> void ask(NodeId from, String address, BiConsumer<SimAgent, Consumer<T>> question, Consumer<T> answer) {
        Network network = cluster.world().network();
        nodeAt(address)
                .ifPresent(to -> ask(
                        from,
                        cluster.machine(from).agent(),
                        to,
                        network,
                        network::reaches,
                        question,
                        answer,
                        isOnTime -> {}));
    }

    /** Like {@link #ask}, for a renewal. */
    <T> void renew(
            NodeId from,
            Program asking,
            String address,
            BiConsumer<SimAgent, Consumer<T>> question,
            Consumer<T> answer) {
        Network network = networkOf(address);
        NodeId to = nodesAt.get(address);
        if (to != null && !withLostRenewals.contains(from)) {
            RenewalWay way = new RenewalWay(from, address);
            astray.remove(way);
            ask(from, asking, to, network, network::carriesRenewals, question, answer, isOnTime -> {
                if (!isOnTime) {
                    astray.add(way);
                    strayed++;
                }
            });
        }
    }

    private <T> void ask(
            NodeId from,
            Program asking,
            NodeId to,
            Network network,
            Way way,
            BiConsumer<SimAgent, Consumer<T>> question,
            Consumer<T> answer,
            Consumer<Boolean> isOnTime) {
        int here = cluster.machine(from).number();
        int there = cluster.machine(to).number();

        int life = asking.life();
        if (isInstant) {
            cluster.agent(to)
                    .filter(other -> other.machine().agent().isResponsive()
                            && way.isOpen(here, there)
                            && way.isOpen(there, here))
                    .ifPresent(other -> question.accept(other, answer));
            return;
        }
        Consumer<T> reply = found -> isOnTime.accept(network.send(
                there,
                here,
                () -> way.isOpen(there, here),
                asking,
                () -> asking.run(life, () -> answer.accept(found))));
        isOnTime.accept(network.send(
                here,
                there,
                () -> way.isOpen(here, there),
                cluster.machine(to).agent(),
                () -> cluster.agent(to).ifPresent(other -> question.accept(other, reply))));
    }
}
