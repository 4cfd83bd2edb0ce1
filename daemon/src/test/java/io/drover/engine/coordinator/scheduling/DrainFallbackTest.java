package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.MoveScript;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drains whose migrations fail, and drains whose host shuts down or dies. */
class DrainFallbackTest {
    private static final DrainPolicy FORCE = DrainPolicy.DEFAULT.withForce(true);

    private static ClusterModel cluster(MoveScript.End end) {
        return ClusterModel.of(3).running("vm1", "hv1", 4).moves((vm, source, target, attempt) -> end);
    }

    /** A deadline of 0 seconds means none. */
    private static Request.Drain drain(DrainPolicy policy, int deadlineSeconds) {
        Optional<Duration> deadline =
                Optional.of(Duration.ofSeconds(deadlineSeconds)).filter(time -> !time.isZero());
        return new Request.Drain(Requests.ADMIN, new NodeId("hv1"), Optional.empty(), deadline, policy);
    }

    private static void assertRunsElsewhere(ClusterModel cluster) {
        assertThat(cluster.nodeOf("vm1")).isNotEqualTo("hv1");
        assertThat(cluster.host(cluster.nodeOf("vm1")).guest("vm1")).contains(GuestState.RUNNING);
    }

    @ParameterizedTest
    @CsvSource({"BREAKS, 0, 3", "BREAKS, 600, 3", "REFUSES, 0, 3", "VANISHES, 0, 1"})
    void forceRestartsAVmWhoseMigrationsFail(MoveScript.End end, int deadlineSeconds, int migrations) {
        ClusterModel cluster = cluster(end);

        Operation ended = cluster.end(cluster.begin(drain(FORCE, deadlineSeconds)));

        assertThat(ended.message()).isEqualTo("1 of 1 moved");
        assertThat(cluster.movesBegun()).isEqualTo(migrations);
        assertRunsElsewhere(cluster);
    }

    @Test
    void forceRestartsAVmThatTheOnlyTargetRefusesToTakeLive() {
        ClusterModel cluster = cluster(MoveScript.End.REFUSES);

        cluster.end(cluster.begin(Requests.forced(Requests.drainTo("hv1", "hv3"))));

        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
    }

    @Test
    void slowFailuresLeaveTimeForTheFallback() {
        ClusterModel cluster = cluster(MoveScript.End.BREAKS).roundsOfMove(60);

        Operation ended = cluster.end(cluster.begin(drain(FORCE, 90)));

        assertThat(ended.state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.movesBegun()).isEqualTo(1);
        assertRunsElsewhere(cluster);
    }

    @ParameterizedTest
    @CsvSource({"RUN, 0", "RUN, 600", "SHUT_DOWN, 0", "SHUT_DOWN, 600"})
    void immovableAppliesToAVmWhoseMigrationsFail(Immovable immovable, int deadlineSeconds) {
        ClusterModel cluster = cluster(MoveScript.End.BREAKS);

        Operation ended =
                cluster.end(cluster.begin(drain(DrainPolicy.DEFAULT.withImmovable(immovable), deadlineSeconds)));

        assertThat(ended.message()).isEqualTo("0 of 1 moved; staying: vm1");
        assertThat(cluster.movesBegun()).isEqualTo(3);
    }

    @Test
    void aShutdownEndsAMigrationOfAnEarlierDrainThatTakesTooLong() {
        ClusterModel cluster = cluster(MoveScript.End.HANGS);
        OperationId drain = cluster.begin(Requests.drain("hv1"));
        cluster.ticks(5).host("hv1").leaving(true);

        cluster.until(() -> cluster.operation(drain).state().isFinal(), Duration.ofMinutes(7));

        assertRunsElsewhere(cluster);
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.PAUSED);
        assertThat(cluster.node("hv1").drainStatus()).isEqualTo(DrainStatus.COMPLETED);
    }

    @Test
    void aDrainContinuesAfterACancelledShutdown() {
        ClusterModel cluster = cluster(MoveScript.End.FINDS_NO_SLOT);
        OperationId drain = cluster.begin(Requests.drain("hv1"));
        cluster.ticks(5).host("hv1").leaving(true);
        cluster.ticks(60);
        assertThat(cluster.step(drain, "vm1").message()).contains("the shutdown of its host");

        cluster.host("hv1").leaving(false);
        cluster.ticks(5).moves((vm, source, target, attempt) -> MoveScript.End.ARRIVES);

        assertThat(cluster.end(drain).message()).isEqualTo("1 of 1 moved");
        assertRunsElsewhere(cluster);
    }

    @Test
    void aVmThatGoesDownWithItsHostDoesNotCountAsMoved() {
        ClusterModel cluster = cluster(MoveScript.End.FINDS_NO_SLOT);
        OperationId drain = cluster.begin(Requests.drainWithin("hv1", Duration.ofMinutes(10)));

        cluster.ticks(30).host("hv1").powerOff();

        assertThat(cluster.end(drain).message()).isEqualTo("0 of 1 moved; not moved: vm1 (it went down with its host)");
    }
}
