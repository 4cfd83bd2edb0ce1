package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** VMs that cannot move live are stopped and started elsewhere. */
class ForcedDrainTest {
    @Test
    void forceStopsAndStartsElsewhereWhatCannotMoveLive() {
        ClusterModel cluster =
                ClusterModel.of(2).running("vm1", "hv1", 4).running(Specs.fixed(Specs.of("vm2", 4)), "hv1");

        Operation ended = cluster.end(cluster.begin(Requests.forcedDrain("hv1")));

        assertThat(ended.state()).isEqualTo(OperationState.COMPLETED);
        OperationStep step = cluster.step(ended.id(), "vm2");
        assertThat(step.kind()).isEqualTo(MoveKind.RESTART);
        assertThat(step.message()).isEqualTo("stopped and started again");
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv2");
        assertThat(cluster.host("hv2").guest("vm2")).contains(GuestState.RUNNING);
        assertThat(cluster.told()).contains("vm2 is stopped on hv1 to be started on another node, as forced");
    }

    @Test
    void forceSendsToTheNodeThatWasAskedFor() {
        ClusterModel cluster = ClusterModel.of(4)
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .running("vm2", "hv3", 40);

        cluster.end(cluster.begin(Requests.forced(Requests.drainTo("hv1", "hv3"))));

        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
    }

    @Test
    void forceStopsNothingThatHasNowhereToStart() {
        ClusterModel cluster = ClusterModel.of(2)
                .running(Specs.fixed(Specs.of("vm1", 20)), "hv1")
                .running(Specs.fixed(Specs.of("vm2", 20)), "hv1")
                .running("vm3", "hv2", 34);

        Operation ended = cluster.end(cluster.begin(Requests.forcedDrain("hv1")));
        cluster.ticks(10);

        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        // One of the two would fit, but its restart would not empty the host.
        for (String vm : List.of("vm1", "vm2")) {
            assertThat(cluster.host("hv1").guest(vm)).contains(GuestState.RUNNING);
            assertThat(cluster.vm(vm).stopRequest()).isEmpty();
        }
    }

    @Test
    void memoryKeptForARestartIsGivenToNobodyElse() {
        ClusterModel cluster = ClusterModel.of(3)
                .running(Specs.fixed(Specs.of("vm1", 40)), "hv1")
                .deaf("vm1")
                .running("vm2", "hv3", 40);
        cluster.begin(Requests.forced(Requests.drainTo("hv1", "hv2")));
        cluster.tick();

        assertThat(cluster.refused(Requests.migrate("vm2")).why())
                .isEqualTo("hv1: is being drained; hv2: has 24 GiB of memory free, 40 GiB needed");
    }

    @Test
    void aForcedVmWhoseTargetIsLostStartsOnAnother() {
        ClusterModel cluster = ClusterModel.of(3)
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .deaf("vm1");
        OperationId drain = cluster.begin(Requests.forcedDrain("hv1"));
        cluster.ticks(2);
        String target = cluster.step(drain, "vm1").target().orElseThrow().value();
        cluster.host(target).inContact(false);
        cluster.ticks(7);
        cluster.store(cluster.vm("vm1").stopped(new NodeId("hv1")));
        cluster.host("hv1").guest("vm1", GuestState.OFF, 4);

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.nodeOf("vm1")).isNotEqualTo(target).isNotEqualTo("hv1");
    }

    @Test
    void aForcedVmThatNothingCanHoldAnyMoreEndsTheDrainAndSaysSo() {
        ClusterModel cluster = ClusterModel.of(2)
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .deaf("vm1");
        OperationId drain = cluster.begin(Requests.forcedDrain("hv1"));
        cluster.ticks(2);
        cluster.host("hv2").inContact(false);
        cluster.ticks(7);
        cluster.store(cluster.vm("vm1").stopped(new NodeId("hv1")));
        cluster.host("hv1").guest("vm1", GuestState.OFF, 4);

        assertThat(cluster.end(drain).message())
                .isEqualTo("0 of 1 moved; left: vm1 (it is off, waiting for capacity: hv1: is being drained; hv2:"
                        + " is unresponsive)");
        assertThat(cluster.toDo("vm1")).isEqualTo("it would start after: drover node resume hv1");
        cluster.host("hv2").inContact(true);
        cluster.ticks(3);
        assertThat(cluster.host("hv2").guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void aForcedVmThatDoesNotStartElsewhereFailsItsStep() {
        ClusterModel cluster = ClusterModel.of(2)
                .running(Specs.maxRestarts(Specs.fixed(Specs.of("vm1", 4)), 1), "hv1")
                .unstartable("vm1", true);

        Operation ended = cluster.end(cluster.begin(Requests.forcedDrain("hv1")));

        assertThat(ended.message()).isEqualTo("0 of 1 moved; left: vm1 (its disk is missing)");
        assertThat(cluster.vm("vm1").failed()).isTrue();
    }

    @Test
    void anOperatorsStopEndsAForcedRestart() {
        ClusterModel cluster = ClusterModel.of(2)
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .deaf("vm1");
        OperationId drain = cluster.begin(Requests.forcedDrain("hv1"));
        cluster.ticks(2);
        cluster.begin(Requests.turnOff("vm1"));

        Operation ended = cluster.end(drain);
        assertThat(ended.state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.step(drain, "vm1").message()).isEqualTo("it is off");
        cluster.ticks(3);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Stopped(Optional.of(new NodeId("hv1"))));
    }

    @ParameterizedTest
    @CsvSource({"QUICK, SAVE", "RESTART, SHUT_DOWN"})
    void onlyAQuickMoveSavesTheGuest(MoveKind kind, StopRequest.Way way) {
        ClusterModel cluster = ClusterModel.of(2).running("vm1", "hv1", 4);
        OperationId move = cluster.begin(Requests.migrateTo("vm1", "hv2", kind));
        cluster.round();
        assertThat(cluster.vm("vm1").stopRequest()).contains(new StopRequest(move, way));
    }

    @ParameterizedTest
    @CsvSource({"true, FAILED, it has not shut down", "false, RUNNING, ''"})
    void aSlowRestartIsGivenUpOnlyWhileItsNodeIsInContact(boolean inContact, StepState state, String message) {
        ClusterModel cluster = ClusterModel.of(3)
                .running(Specs.fixed(Specs.of("vm1", 4)), "hv1")
                .deaf("vm1")
                .unstoppable("vm1", true);
        cluster.settings(cluster.settings().withFailover(FailoverPolicy.DEFAULTS.suspended(Optional.empty(), "")));
        OperationId drain = cluster.begin(Requests.forcedDrain("hv1"));
        cluster.tick();
        cluster.host("hv1").inContact(inContact);
        cluster.ticks(200);
        assertThat(cluster.step(drain, "vm1"))
                .extracting(OperationStep::state, OperationStep::message)
                .containsExactly(state, message);
    }
}
