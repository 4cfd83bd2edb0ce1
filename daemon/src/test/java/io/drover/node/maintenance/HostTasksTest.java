package io.drover.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.engine.maintenance.MaintenanceTask;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.NodeId;
import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.maintenance.MaintenanceLead;
import io.drover.model.maintenance.MaintenanceOrder;
import io.drover.model.problem.RequestException;
import io.drover.model.settings.ClusterSettings;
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
    private static final MaintenanceOrder ORDER = new MaintenanceOrder(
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
                public CompletionStage<HostTasks.Outcome> run(long run, MaintenanceTask task, Duration limit) {
                    started.add(new CompletableFuture<>());
                    return started.get(started.size() - 1);
                }

                @Override
                public CompletionStage<Optional<HostTasks.Finished>> recover() {
                    return recovered;
                }
            },
            log);

    private StepResult start(MaintenanceTask task) {
        return tasks.ask(ORDER.id(), task, true);
    }

    private void runIs(String runner, Maintenance.Stage stage, NodeId... pending) {
        tasks.settingsAre(ClusterSettings.DEFAULTS.withMaintenance(
                Maintenance.NONE.followedBy(List.of(pending)).ledBy(runner).withStage(stage),
                MaintenanceLead.NONE.withOrder(Optional.of(ORDER))));
    }

    private void endsWith(int code, String output) {
        started.get(started.size() - 1)
                .complete(new HostTasks.Outcome(new StepResult.Exited(code, "exited with " + code), output));
        loop.pass(Duration.ofMillis(1));
    }

    private void assertRefused(long run, MaintenanceTask task) {
        assertThatThrownBy(() -> tasks.ask(run, task, true)).isInstanceOf(RequestException.class);
    }

    @Test
    void nothingRunsOutOfTurn() {
        recovered.complete(Optional.empty());
        assertRefused(ORDER.id(), MaintenanceTask.COMMAND);
        runIs(Maintenance.CLUSTER, Maintenance.Stage.DRAINING, SELF);
        assertRefused(ORDER.id(), MaintenanceTask.COMMAND);
        runIs(Maintenance.CLUSTER, Maintenance.Stage.WORKING, new NodeId("hv2"), SELF);
        assertRefused(ORDER.id(), MaintenanceTask.COMMAND);
        runIs("a process", Maintenance.Stage.WORKING, SELF);
        assertRefused(ORDER.id(), MaintenanceTask.COMMAND);
        runIs(Maintenance.CLUSTER, Maintenance.Stage.WORKING, SELF);
        assertRefused(ORDER.id() + 1, MaintenanceTask.COMMAND);
        assertRefused(ORDER.id(), MaintenanceTask.REBOOT_COMMAND);

        assertThat(started).isEmpty();
    }

    @Test
    void eachCommandRunsOnceHoweverManyLeadersAskAndItsLastWordsAreKept() {
        recovered.complete(Optional.empty());
        runIs(Maintenance.CLUSTER, Maintenance.Stage.WORKING, SELF);
        assertThat(start(MaintenanceTask.COMMAND)).isEqualTo(new StepResult.Running());
        assertThat(start(MaintenanceTask.COMMAND)).isEqualTo(new StepResult.Running());
        endsWith(3010, "x".repeat(4000) + "\r\ninstalled KB1\r\n");

        assertThat(start(MaintenanceTask.COMMAND)).isEqualTo(StepResult.Exited.with(3010));
        assertThat(start(MaintenanceTask.REBOOT_COMMAND)).isEqualTo(new StepResult.Running());
        endsWith(0, "");
        assertThat(start(MaintenanceTask.REBOOT_COMMAND)).isEqualTo(StepResult.Exited.with(0));
        assertThat(started).hasSize(2);
        assertThat(log.texts().get(0)).endsWith("xxx | installed KB1").hasSizeLessThan(700);
    }

    @Test
    void nothingStartsBesideTheCommandOfAnEarlierAgentOrWhenOnlyObserved() {
        runIs(Maintenance.CLUSTER, Maintenance.Stage.WORKING, SELF);
        assertThat(start(MaintenanceTask.COMMAND)).isEqualTo(new StepResult.Running());
        recovered.complete(Optional.empty());
        assertThat(tasks.ask(ORDER.id(), MaintenanceTask.COMMAND, false)).isEqualTo(new StepResult.NotStarted());
        assertThat(started).isEmpty();
    }

    @Test
    void aRebootThatAnEarlierAgentOrderedRepeatsNeitherCommand() {
        runIs(Maintenance.CLUSTER, Maintenance.Stage.WORKING, SELF);
        recovered.complete(Optional.of(
                new HostTasks.Finished(ORDER.id(), MaintenanceTask.REBOOT_COMMAND, StepResult.Exited.with(0))));
        assertThat(start(MaintenanceTask.COMMAND)).isEqualTo(StepResult.Exited.with(3010));
        assertThat(start(MaintenanceTask.REBOOT_COMMAND)).isEqualTo(StepResult.Exited.with(0));
        assertThat(started).isEmpty();
    }
}
