package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.model.problem.Cause;
import org.junit.jupiter.api.Test;

class UpdateSnapshotsTest {
    @Test
    void aRunningVmWhoseMoveFindsNoRoomLacksCapacity() {
        ClusterModel cluster = ClusterModel.of(2)
                .running("vm1", "hv1", 40)
                .running("vm2", "hv2", 40)
                .ticks(2);
        cluster.begin(Requests.drain("hv1"));
        cluster.ticks(2);

        ClusterSnapshot seen = UpdateSnapshots.of(cluster.view(), _ -> "");

        assertThat(seen.vms()).extracting(ClusterSnapshot.Vm::cause).containsExactly(Cause.NO_CAPACITY, Cause.NONE);
    }
}
