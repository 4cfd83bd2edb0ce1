package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdate.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The coordinator's part in the turn of hv1, which a process leads. */
class HostTurnsTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ClusterModel cluster = ClusterModel.of(3).running("web", "hv1", 1);

    private Request change(UnaryOperator<RollingUpdate> change) {
        return new Request.SetRollingUpdate(
                Requests.ADMIN,
                change.apply(new RollingUpdateState(cluster.view()).run()).revised());
    }

    private void store(UnaryOperator<RollingUpdate> change) {
        assertThat(cluster.ask(change(change))).isInstanceOf(Verdict.Accepted.class);
    }

    private void drain() {
        store(run -> run.followedBy(List.of(HV1)).ledBy("me").withStage(Stage.DRAINING));
        cluster.end(cluster.begin(Requests.drain("hv1").forUpdate()));
    }

    private RollingUpdate rebooting(RollingUpdate run) {
        return run.withStage(Stage.WORKING).withIncarnation(cluster.node("hv1").incarnation());
    }

    private static RollingUpdate cancelled(RollingUpdate run) {
        return run.withPending(List.of()).withRunner("");
    }

    private boolean isRebootOrdered() {
        return new RollingUpdateState(cluster.view()).isRebootOrdered(HV1);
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
        cluster.ask(new Request.RunnerLives(Requests.ADMIN, "me", Optional.empty()));

        cluster.until(() -> cluster.nodeOf("web").equals("hv1"), MINUTE);

        assertThat(new RollingUpdateState(cluster.view()).run().stage()).isEqualTo(Stage.WAITING);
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
