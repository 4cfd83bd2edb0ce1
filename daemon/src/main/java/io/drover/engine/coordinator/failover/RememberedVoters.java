package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.node.VoterSet;
import java.util.Comparator;
import java.util.Optional;

/**
 * Reconciles the stored voters with those that nodes remember, after the records were lost or rolled back. Nodes ignore
 * a set that is no newer than their own. The coordinator would then revoke a lease at voters that do not grant it.
 */
final class RememberedVoters {
    private RememberedVoters() {}

    /** Returns the set to store if a node uses one that the records do not know. */
    static Optional<Voters.Change> repair(ClusterView view) {
        return view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .map(said -> said.lease().voters())
                .filter(remembered -> isUnknown(remembered, view.voters()))
                .max(Comparator.comparingLong(VoterSet::version))
                .map(remembered -> successor(remembered, view))
                .map(next -> new Voters.Change(
                        next,
                        "the stored set is outdated, and becomes version " + next.version() + ": "
                                + Voters.names(next.members())));
    }

    private static boolean isUnknown(VoterSet remembered, VoterSet stored) {
        return remembered.version() > stored.version()
                || (remembered.version() == stored.version()
                        && !remembered.members().equals(stored.members()));
    }

    /**
     * Adopts a newer set, because a node that is cut off may still hold a lease from it. If the cluster was rebuilt
     * without most of its members, that would end all leases, so the stored members get a higher version instead.
     */
    private static VoterSet successor(VoterSet remembered, ClusterView view) {
        VoterSet stored = view.voters();
        long present = remembered.members().stream()
                .filter(node -> view.node(node).isPresent())
                .count();
        boolean isUsable = stored.members().isEmpty() || present >= remembered.majority();
        return remembered.version() > stored.version() && isUsable
                ? remembered
                : new VoterSet(remembered.version() + 1, stored.members(), stored.members(), false);
    }
}
