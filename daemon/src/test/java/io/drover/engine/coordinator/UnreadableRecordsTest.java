package io.drover.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.FencingState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records of a later version of Drover: what they are about is left alone, and everything else goes on. */
class UnreadableRecordsTest {
    @Test
    void aDrainNamesTheVmThatItCannotMoveAndMovesTheOthers() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("vm1", "hv1", 4)
                .running("vm2", "hv1", 4)
                .unreadable("vms/vm1");

        Operation drain = cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(drain.state()).isEqualTo(OperationState.FAILED);
        assertThat(drain.message())
                .isEqualTo("1 of 2 moved; left: vm1 (the coordinator is too old to read its record)");
        assertThat(cluster.nodeOf("vm2")).isNotEqualTo("hv1");
        assertThat(cluster.host("hv1").guest("vm1")).contains(GuestState.RUNNING);
    }

    /** It is paused by its lease, for example, or was turned off by it and is to start again. */
    @ParameterizedTest
    @EnumSource(
            value = GuestState.class,
            names = {"PAUSED", "OFF"})
    void aDrainIsNotCompleteWhileAVmMayBeThereThatItCannotMove(GuestState state) {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4).unreadable("vms/vm1");
        cluster.host("hv1").guest("vm1", state, 4);

        assertThat(cluster.end(cluster.begin(Requests.drain("hv1"))).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void anOperationDoesNotTakeAVmForRemoved() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4).ticks(2);
        OperationId drain = cluster.begin(Requests.drain("hv1"));

        cluster.tick();
        cluster.unreadable("vms/vm1");

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.FAILED);
        assertThat(cluster.step(drain, "vm1").message()).isEqualTo("the coordinator is too old to read its record");
    }

    @Test
    void aVmIsNotStartedElsewhereWhenItsHostDies() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("vm1", "hv3", 4)
                .running("vm2", "hv3", 4)
                .unreadable("vms/vm1")
                .ticks(2);
        cluster.host("hv3").powerOff();
        cluster.ticks(30);

        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(new NodeId("hv3"), 1));
        assertThat(cluster.nodeOf("vm2")).isNotEqualTo("hv3");
        assertThat(cluster.refused(Requests.add(Specs.of("vm1", 4), DesiredState.RUNNING))
                        .why())
                .isEqualTo("the coordinator is too old to read its record");
    }

    @Test
    void aNodeIsNeitherFencedNorGivenVmsAndKeepsItsVote() {
        ClusterModel cluster =
                ClusterModel.of(4).running("vm1", "hv3", 4).ticks(2).unreadable("nodes/hv3");
        cluster.host("hv3").cut(true);
        cluster.ask(Requests.add(Specs.of("vm2", 4), DesiredState.RUNNING));
        cluster.ticks(60);

        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.CLEAR);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
        assertThat(cluster.nodeOf("vm2")).isNotEqualTo("hv3");
        assertThat(cluster.voters().members()).contains(new NodeId("hv3"));
        assertThat(cluster.refused(Requests.drain("hv3")).why()).contains("too old to read its record");
    }
}
