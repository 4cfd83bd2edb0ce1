package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.model.NodeId;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.maintenance.Maintenance.Stage;
import io.drover.model.node.NodeMode;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The coordinator's part in the turn of hv1, which a process leads. */
class HostTurnsTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ClusterModel cluster = ClusterModel.of(3).running("web", "hv1", 1);

    private Request change(UnaryOperator<Maintenance> change) {
        return new Request.SetMaintenance(
                Requests.ADMIN,
                change.apply(new MaintenanceState(cluster.view()).run()).revised());
    }

    private void store(UnaryOperator<Maintenance> change) {
        assertThat(cluster.ask(change(change))).isInstanceOf(Verdict.Accepted.class);
    }

    private void drain() {
        store(run -> run.followedBy(List.of(HV1)).ledBy("me").withStage(Stage.DRAINING));
        cluster.end(cluster.begin(Requests.drain("hv1").forUpdate()));
    }

    private Maintenance rebooting(Maintenance run) {
        return run.withStage(Stage.WORKING).withIncarnation(cluster.node("hv1").incarnation());
    }

    private static Maintenance cancelled(Maintenance run) {
        return run.withPending(List.of()).withRunner("");
    }

    private boolean isRebootOrdered() {
        return new MaintenanceState(cluster.view()).isRebootOrdered(HV1);
    }

    @Test
    void noRebootIsOrderedUnderAVmThatCameAfterTheDrain() {
        drain();
        cluster.running("late", "hv1", 1);

        assertThat(cluster.refused(change(this::rebooting)).why()).isEqualTo("VM late is on hv1");
        assertThat(isRebootOrdered()).isFalse();
    }

    @Test
    void anOrderedRebootClosesTheHostForTwoMinutesEvenIfTheRunIsCancelled() {
        drain();
        store(this::rebooting);
        store(HostTurnsTest::cancelled);
        assertThat(isRebootOrdered()).isTrue();

        cluster.skip(MINUTE.multipliedBy(2));

        assertThat(isRebootOrdered()).isFalse();
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.PAUSED);
    }

    @Test
    void aCancellationResumesAnUntouchedHostAndALateDrainIsRefused() {
        drain();
        store(HostTurnsTest::cancelled);

        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.ACTIVE);
        assertThat(cluster.refused(Requests.drain("hv1").forUpdate()).why()).contains("no longer works on it");
    }

    @Test
    void anUntouchedHostGetsItsVmsBackWhenTheLeaderFallsSilent() {
        drain();
        cluster.ask(new Request.RunnerLives(Requests.ADMIN, "me"));

        cluster.until(() -> cluster.nodeOf("web").equals("hv1"), MINUTE);

        assertThat(new MaintenanceState(cluster.view()).run().stage()).isEqualTo(Stage.WAITING);
    }

    @Test
    void theUpdateTakesNoPauseOverFromAnAdministrator() {
        drain();
        cluster.end(cluster.begin(Requests.drain("hv1")));

        assertThat(cluster.refused(Requests.drain("hv1").forUpdate()).why()).contains("no longer works on it");
        store(HostTurnsTest::cancelled);
        assertThat(cluster.node("hv1").mode()).isEqualTo(NodeMode.PAUSED);
    }
}
