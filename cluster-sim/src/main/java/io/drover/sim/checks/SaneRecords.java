package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;

/** Records only advance: revisions grow, generations and incarnations never fall, final states stay final. */
final class SaneRecords extends Invariant {
    SaneRecords(SimCluster cluster, Judgements judgements) {
        super("sane records", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before && change.after() instanceof VmRecord after) {
                check(before, after, writer);
            } else if (change.before() instanceof NodeRecord before && change.after() instanceof NodeRecord after) {
                long step = after.incarnation() - before.incarnation();
                require(
                        step >= 0 && (step <= 1 || cluster.world().eras().hasReturned(after.id())),
                        "incarnation of " + after.id() + ": " + before.incarnation() + " to " + after.incarnation());
            } else if (change.before() instanceof Operation before && change.after() instanceof Operation after) {
                require(
                        !before.state().isFinal() || before.state() == after.state(),
                        "operation " + after.id() + " has ended as " + before.state() + " and becomes "
                                + after.state());
            }
        }
    }

    private void check(VmRecord before, VmRecord after, NodeId writer) {
        require(
                after.revision() > before.revision(),
                "revision of " + after.id() + ": " + before.revision() + " to " + after.revision() + " by " + writer);
        require(
                after.generation() >= before.generation(),
                "generation of " + after.id() + ": " + before.generation() + " to " + after.generation());
        boolean isOwnerOther = !after.phase().nodes().isEmpty()
                && !before.phase().nodes().isEmpty()
                && java.util.Collections.disjoint(
                        after.phase().nodes(), before.phase().nodes());
        require(
                !isOwnerOther || after.generation() > before.generation(),
                after.id() + " changes hands without a new generation: " + before.phase() + " to " + after.phase());
    }

    private void require(boolean isRight, String text) {
        judges();
        if (!isRight) {
            broken(text);
        }
    }
}
