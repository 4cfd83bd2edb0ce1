package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.RequestError;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator may ask under each protection level. */
class ProtectionLevelsTest {
    private final ClusterModel cluster = ClusterModel.of(3);

    private static VmSpec only(ProtectionLevel protectionLevel, String name) {
        return Specs.of(name, 4).withProtectionLevel(protectionLevel).withUnleased(true);
    }

    @Test
    void nothingTouchesAWatchedVm() {
        cluster.running(only(ProtectionLevel.WATCHED, "db"), "hv1").ticks(2);

        for (Request request : List.of(Requests.stop("db"), Requests.start("db"), Requests.migrate("db"))) {
            RequestError problem = cluster.refused(request);
            assertThat(problem.why()).isEqualTo("it is only monitored");
            assertThat(RemedyText.of(problem.remedies())).containsExactly("drover vm set db protection=migration-only");
        }
    }

    @Test
    void aLowerDegreeEndsTheRelianceOnTheLeaseAtOnceAndOnlyTheOwnerBeginsIt() {
        cluster.running("db", "hv1", 4);

        cluster.ask(Requests.set("db", "care", "moved"));
        assertThat(cluster.vm("db").spec().isUnleased()).isTrue();

        cluster.ask(Requests.set("db", "care", "protected"));
        assertThat(cluster.vm("db").spec().isProtected()).isTrue();
        assertThat(cluster.vm("db").spec().isUnleased()).isTrue();
    }

    @Test
    void aVmThatCannotFailOverIsNotCalledProtected() {
        VmTraits pinned = new VmTraits("HV1", 0, List.of(MobilityLimit.ASSIGNED_DEVICE), List.of(), 0);
        cluster.running(only(ProtectionLevel.MOVED, "gpu").withTraits(pinned), "hv1");

        assertThat(cluster.refused(Requests.set("gpu", "care", "protected")).why())
                .isEqualTo("its protection level can only be 'moved', because it has a device of its host (DDA)");
    }

    @Test
    void aMovedVmLeavesItsDeadHostOnlyOnAnOperatorsWord() {
        cluster.running(only(ProtectionLevel.MOVED, "db"), "hv2")
                .running("web", "hv2", 4)
                .ticks(2);
        cluster.host("hv2").powerOff();

        assertThat(cluster.ticks(30).nodeOf("web")).isNotEqualTo("hv2");
        assertThat(cluster.vm("db").phase()).isEqualTo(new Phase.Placed(new NodeId("hv2"), 1));
        assertThat(cluster.toDo("db")).contains("drover node confirm-dead hv2");

        cluster.ask(Requests.confirmDead("hv2", false));
        assertThat(cluster.ticks(10).vm("db").phase()).isInstanceOf(Phase.Stopped.class);

        cluster.end(cluster.begin(Requests.start("db")));
        assertThat(cluster.nodeOf("db")).isNotEqualTo("hv2");
    }

    @Test
    void vmsThatDroverDoesNotMoveFailADrainUnlessTheyMayStay() {
        cluster.running(only(ProtectionLevel.WATCHED, "db"), "hv1").running("web", "hv1", 4);
        cluster.host("hv1").guest("stranger", GuestState.RUNNING, 2);
        cluster.ticks(2);

        Operation drain = cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(drain.state()).isEqualTo(OperationState.FAILED);
        assertThat(drain.message())
                .isEqualTo("1 of 3 moved; left: stranger (it is not in the cluster), db (it is only monitored)");

        Request again = new Request.Drain(
                Requests.ADMIN,
                new NodeId("hv1"),
                Optional.empty(),
                Optional.empty(),
                new DrainPolicy(false, true, Immovable.FAIL));
        assertThat(cluster.end(cluster.begin(again)).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");
    }
}
