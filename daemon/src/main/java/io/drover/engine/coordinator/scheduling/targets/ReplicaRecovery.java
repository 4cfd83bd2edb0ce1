package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/**
 * The preview of one VM's failover to its Hyper-V replica, or of a test of it.
 *
 * @param replica empty if no node reports one
 * @param target see {@link Replicas#hostOf}
 * @param oldCopy what the old copy does when its host boots
 * @param hasFailedTest see {@link Replicas#failedTest}; it rules nothing out, because the replica may be all that is left
 * @param warnings what else the administrator should know, one sentence each
 */
public record ReplicaRecovery(
        VmRecord vm,
        Optional<Replicas.Standby> replica,
        Optional<NodeId> target,
        List<Obstacle> obstacles,
        StartAction oldCopy,
        boolean hasFailedTest,
        List<String> warnings) {
    public ReplicaRecovery {
        obstacles =
                obstacles.stream().map(obstacle -> obstacle.holding(vm.id())).toList();
        warnings = List.copyOf(warnings);
    }

    public boolean isPossible() {
        return obstacles.isEmpty();
    }
}
