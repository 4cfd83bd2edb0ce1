package io.drover.platform.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.model.problem.Cause;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterSnapshotsTest {
    @Test
    void aRunningVmWhoseMoveFindsNoRoomLacksCapacity() {
        ClusterModel cluster = ClusterModel.of(2)
                .running("vm1", "hv1", 40)
                .running("vm2", "hv2", 40)
                .ticks(2);
        cluster.begin(Requests.drain("hv1"));
        cluster.ticks(2);

        ClusterSnapshot.Seen seen = ClusterSnapshots.of(
                StatusResponses.of(cluster.view(), key -> Optional.empty()).build());

        assertThat(seen.vms()).extracting(ClusterSnapshot.Vm::cause).containsExactly(Cause.NO_CAPACITY, Cause.NONE);
    }
}
