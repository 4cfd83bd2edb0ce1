package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.sim.shell.AgentNetwork;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Once a voter set is known, no node gets a majority by the set before it. Such a lease would do harm only after a
 * second change and a fencing, which hardly any history has.
 */
final class OldVotersAreDone extends Invariant {
    private final Map<Long, Replaced> byVersion = new HashMap<>();

    /**
     * A voter set whose successor is known.
     *
     * @param since when that was stored, in virtual nanoseconds
     * @param granting for each node, the members that have granted what it asked by this set since
     */
    private record Replaced(Set<NodeId> members, long since, Map<NodeId, Set<NodeId>> granting) {}

    OldVotersAreDone(SimCluster cluster, Judgements judgements) {
        super("old voters are done", cluster, judgements);
        cluster.network().onGrant(this::granted);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof VoterSet set && set.known()) {
                judges();
                byVersion.putIfAbsent(
                        set.version() - 1,
                        new Replaced(set.previous(), cluster.world().kernel().now(), new HashMap<>()));
            }
        }
    }

    private void granted(AgentNetwork.Grant grant) {
        Replaced old = byVersion.get(grant.votersVersion());
        if (old == null || grant.askedAt() <= old.since || !old.members.contains(grant.voter())) {
            return;
        }
        Set<NodeId> granting = old.granting.computeIfAbsent(grant.node(), _ -> new TreeSet<>());
        if (granting.add(grant.voter()) && granting.size() > old.members.size() / 2) {
            broken(grant.node() + " has promises of " + granting + " by version " + grant.votersVersion()
                    + ", whose successor was known when it asked");
        }
    }
}
