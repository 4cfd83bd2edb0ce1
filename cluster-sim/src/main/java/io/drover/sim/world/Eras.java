package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The ensembles that a forced quorum leaves behind. Their hosts keep the old members and records, and form a cluster of
 * their own if they have a majority of those members. A host joins the latest era once it reaches one of its servers.
 * Only that era's transactions have observers.
 */
public final class Eras {
    /** How often a server asks the others for a later era, in nanoseconds. */
    private static final long ASK_EVERY = 2_000_000_000L;

    private final World world;
    private final Map<NodeId, Ensemble> leftBehind = new TreeMap<>();
    private final Set<NodeId> returned = new HashSet<>();
    private final Set<NodeId> withMajority = new HashSet<>();
    private boolean hasForked;

    Eras(World world) {
        this.world = world;
    }

    /** Returns the ensemble that a host's server and clients belong to. */
    public Ensemble of(Machine host) {
        return leftBehind.getOrDefault(host.id(), world.ensemble());
    }

    public boolean isLeftBehind(NodeId host) {
        return leftBehind.containsKey(host);
    }

    /** Returns whether a host is left behind with several voters that were a majority when the quorum was forced. */
    public boolean hasOldMajority(NodeId host) {
        return withMajority.contains(host);
    }

    /** Returns whether there has been more than one era. */
    public boolean hasForked() {
        return hasForked;
    }

    /** Returns whether a host has come from an earlier era, so that it may remember more than the records do. */
    public boolean hasReturned(NodeId host) {
        return returned.contains(host);
    }

    /** Returns whether no host of an earlier era is up. */
    public boolean isSettled() {
        return leftBehind.keySet().stream()
                .noneMatch(host -> world.machine(host).isUp());
    }

    /**
     * Begins an era with the servers that a host reaches, whether or not they are members. Does nothing if the members can
     * elect a leader, or if the host's own server does not run.
     *
     * @return the hosts that are left behind
     */
    public List<Machine> force(Machine host) {
        Ensemble latest = world.ensemble();
        SortedSet<Integer> left = latest.numbers(server -> server.host == host && server.isAlive());
        if (left.isEmpty() || latest.leader >= 0 || latest.canElect()) {
            return List.of();
        }
        left.addAll(latest.numbers(server -> latest.isReached(host.number(), server.host.number())));
        List<Machine> dropped = world.machines().stream()
                .filter(other ->
                        other.number() < latest.size() && !left.contains(other.number()) && !isLeftBehind(other.id()))
                .toList();
        Ensemble former = latest.copy();
        noteMajority(dropped.stream().map(Machine::id).toList());
        for (Machine other : dropped) {
            leftBehind.put(other.id(), former);
            former.admit(other, latest);
        }
        latest.goOnWith(left);
        if (!hasForked) {
            hasForked = true;
            world.kernel().every(ASK_EVERY, ASK_EVERY, () -> world.machines().forEach(this::ask));
        }
        return dropped;
    }

    private void noteMajority(List<NodeId> dropped) {
        VoterSet voters = world.ensemble().truth(RecordKey.VOTERS).orElseThrow();
        // A set that is not known yet does not count.
        Set<NodeId> counted = voters.known() ? voters.members() : voters.previous();
        long lost = dropped.stream().filter(counted::contains).count();
        if (lost > 1 && lost > counted.size() / 2) {
            withMajority.addAll(dropped);
        }
    }

    /** Has a host's server ask for a later era, as it does at its start and afterwards. */
    public void ask(Machine host) {
        Ensemble own = leftBehind.get(host.id());
        if (own != null
                && own.servers.get(host.number()).isAlive()
                && world.ensemble().answers(host)) {
            world.journal().note("zookeeper: " + host.id() + " learns that the quorum was forced without it");
            leftBehind.remove(host.id());
            withMajority.remove(host.id());
            returned.add(host.id());
            world.ensemble().admit(host, own);
        }
    }
}
