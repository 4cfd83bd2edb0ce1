package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/**
 * The preview of one VM's failover to its Hyper-V replica, or of a test of it.
 *
 * @param replica empty if no node reports one
 * @param warnings what else the administrator should know, one sentence each
 */
public record ReplicaRecovery(
        VmRecord vm, Optional<Replicas.Standby> replica, List<Obstacle> obstacles, List<String> warnings) {
    public ReplicaRecovery {
        obstacles =
                obstacles.stream().map(obstacle -> obstacle.holding(vm.id())).toList();
        warnings = List.copyOf(warnings);
    }

    public boolean isPossible() {
        return obstacles.isEmpty();
    }

    /** Returns the replica's host. If no node reports a replica, that is the host with an idle copy on record, if any. */
    public Optional<NodeId> target() {
        return replica.map(standby -> standby.host().id())
                .or(() -> vm.otherCopies().stream()
                        .filter(copy -> copy.state() == OtherCopy.State.IDLE)
                        .map(OtherCopy::node)
                        .findFirst());
    }
}
