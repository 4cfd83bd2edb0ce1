package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;

/**
 * A coordinator takes a VM from its owner only once the owner is proved gone, and from a migrating pair only if neither
 * node has it.
 */
final class ProofBeforeReassignment extends Invariant {
    private final Executions executions;

    ProofBeforeReassignment(SimCluster cluster, Executions executions, Judgements judgements) {
        super("proof before reassignment", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            boolean isVm = change.key().kind().equals(RecordKind.VMS);
            if (isVm
                    && epoch.isPresent()
                    && change.before() instanceof VmRecord before
                    && change.after() instanceof VmRecord after
                    && !before.phase().equals(after.phase())) {
                judges();
                check(before, after);
            }
        }
    }

    private void check(VmRecord before, VmRecord after) {
        if (before.phase() instanceof Phase.Placed placed) {
            boolean stays = after.phase() instanceof Phase.Migrating migrating
                    && migrating.source().equals(placed.owner());
            if (!stays && !isGone(placed.owner())) {
                broken(text(before, after) + ", " + placed.owner() + " is "
                        + cluster.console().describe(placed.owner()));
            }
        } else if (before.phase() instanceof Phase.Migrating migrating) {
            boolean isNobodyGone = !isGone(migrating.source()) && !isGone(migrating.target());
            if (isNobodyGone || executions.areMeant(before.id())) {
                broken(text(before, after) + ", it executes on "
                        + executions.hosts(before.id()).keySet() + "; "
                        + cluster.console().describe(migrating.source())
                        + ", " + cluster.console().describe(migrating.target()));
            }
        }
    }

    private static String text(VmRecord before, VmRecord after) {
        return before.id() + " is taken from " + before.phase() + " to " + after.phase();
    }

    private boolean isGone(NodeId node) {
        Optional<NodeRecord> record = cluster.world().ensemble().truth(RecordKey.of(node));
        return record.isEmpty()
                || record.get().fencing() == FencingState.FENCED
                || record.get().fencing() == FencingState.LEFT;
    }
}
