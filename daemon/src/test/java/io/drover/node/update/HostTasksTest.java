package io.drover.node.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateLead;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.RollingUpdateTask;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class HostTasksTest {
    private static final NodeId SELF = new NodeId("hv1");
    private static final RollingUpdateOrder ORDER = new RollingUpdateOrder(
            "admin", "", Instant.EPOCH, Optional.empty(), DrainPolicy.DEFAULT, 0, Duration.ofHours(1));

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final List<CompletableFuture<HostTasks.Outcome>> started = new ArrayList<>();
    private final CompletableFuture<Optional<HostTasks.Finished>> recovered = new CompletableFuture<>();
    private final HostTasks tasks = new HostTasks(
            SELF,
            loop,
            new HostTasks.Commands() {
                @Override
                public CompletionStage<HostTasks.Outcome> run(long run, RollingUpdateTask task, Duration limit) {
                    started.add(new CompletableFuture<>());
                    return started.getLast();
                }

                @Override
                public CompletionStage<Optional<HostTasks.Finished>> recover() {
                    return recovered;
                }
            },
            log);

    private StepResult start(RollingUpdateTask task) {
        return tasks.ask(ORDER.id(), task, true);
    }

    private void runIs(String runner, RollingUpdate.Stage stage, NodeId... pending) {
        tasks.settingsAre(ClusterSettings.DEFAULTS.withRollingUpdate(
                RollingUpdate.NONE.followedBy(List.of(pending)).ledBy(runner).withStage(stage),
                RollingUpdateLead.NONE.withOrder(Optional.of(ORDER))));
    }

    private void endsWith(int code, String output) {
        started.getLast().complete(new HostTasks.Outcome(new StepResult.Exited(code, "exited with " + code), output));
        loop.pass(Duration.ofMillis(1));
    }

    private void assertRefused(long run, RollingUpdateTask task) {
        assertThatThrownBy(() -> tasks.ask(run, task, true)).isInstanceOf(RequestException.class);
    }

    @Test
    void nothingRunsOutOfTurn() {
        recovered.complete(Optional.empty());
        assertRefused(ORDER.id(), RollingUpdateTask.COMMAND);
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.DRAINING, SELF);
        assertRefused(ORDER.id(), RollingUpdateTask.COMMAND);
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.WORKING, new NodeId("hv2"), SELF);
        assertRefused(ORDER.id(), RollingUpdateTask.COMMAND);
        runIs("a process", RollingUpdate.Stage.WORKING, SELF);
        assertRefused(ORDER.id(), RollingUpdateTask.COMMAND);
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.WORKING, SELF);
        assertRefused(ORDER.id() + 1, RollingUpdateTask.COMMAND);
        assertRefused(ORDER.id(), RollingUpdateTask.REBOOT_COMMAND);

        assertThat(started).isEmpty();
    }

    @Test
    void eachCommandRunsOnceHoweverManyLeadersAskAndItsLastWordsAreKept() {
        recovered.complete(Optional.empty());
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.WORKING, SELF);
        assertThat(start(RollingUpdateTask.COMMAND)).isEqualTo(new StepResult.Running());
        assertThat(start(RollingUpdateTask.COMMAND)).isEqualTo(new StepResult.Running());
        endsWith(3010, "x".repeat(4000) + "\r\ninstalled KB1\r\n");

        assertThat(start(RollingUpdateTask.COMMAND)).isEqualTo(StepResult.Exited.with(3010));
        assertThat(start(RollingUpdateTask.REBOOT_COMMAND)).isEqualTo(new StepResult.Running());
        endsWith(0, "");
        assertThat(start(RollingUpdateTask.REBOOT_COMMAND)).isEqualTo(StepResult.Exited.with(0));
        assertThat(started).hasSize(2);
        assertThat(log.texts().get(0)).endsWith("xxx | installed KB1").hasSizeLessThan(700);
    }

    @Test
    void nothingStartsBesideTheCommandOfAnEarlierAgentOrWhenOnlyObserved() {
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.WORKING, SELF);
        assertThat(start(RollingUpdateTask.COMMAND)).isEqualTo(new StepResult.Running());
        recovered.complete(Optional.empty());
        assertThat(tasks.ask(ORDER.id(), RollingUpdateTask.COMMAND, false)).isEqualTo(new StepResult.NotStarted());
        assertThat(started).isEmpty();
    }

    @Test
    void aRebootThatAnEarlierAgentOrderedRepeatsNeitherCommand() {
        runIs(RollingUpdate.CLUSTER, RollingUpdate.Stage.WORKING, SELF);
        recovered.complete(Optional.of(
                new HostTasks.Finished(ORDER.id(), RollingUpdateTask.REBOOT_COMMAND, StepResult.Exited.with(0))));
        assertThat(start(RollingUpdateTask.COMMAND)).isEqualTo(StepResult.Exited.with(3010));
        assertThat(start(RollingUpdateTask.REBOOT_COMMAND)).isEqualTo(StepResult.Exited.with(0));
        assertThat(started).isEmpty();
    }
}
