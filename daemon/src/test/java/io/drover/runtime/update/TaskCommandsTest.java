package io.drover.runtime.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.RollingUpdateConfig;
import io.drover.engine.update.StepResult;
import io.drover.model.update.RollingUpdateTask;
import io.drover.node.update.HostTasks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an agent finds of the commands of the agent before it. */
@Tag("extended")
class TaskCommandsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private TaskCommands agent(String bootId) {
        return new TaskCommands(
                new RollingUpdateConfig(List.of("sh", "-c", "exit 194"), List.of("true"), List.of()), folder, bootId);
    }

    /** Returns a command that runs until its input is closed. */
    private Process orphan(Duration limit) throws IOException {
        Process process = new ProcessBuilder("cat").start();
        new TaskJournal(folder, "first")
                .started(
                        new TaskJournal.Entry(7, RollingUpdateTask.COMMAND, limit, Optional.empty()),
                        process.toHandle());
        return process;
    }

    @Test
    void aResultLastsUntilTheHostBoots() {
        assertThat(agent("first").run(7, RollingUpdateTask.COMMAND, LONG)).succeedsWithin(LONG);

        assertThat(agent("first").recover())
                .succeedsWithin(LONG)
                .isEqualTo(
                        Optional.of(new HostTasks.Finished(7, RollingUpdateTask.COMMAND, StepResult.Exited.with(194))));
        assertThat(agent("second").recover()).succeedsWithin(LONG).isEqualTo(Optional.empty());
    }

    @Test
    void anUpdateThatStillRunsIsAwaitedAndHasNoResult() throws IOException {
        Process update = orphan(LONG);
        var recovered = agent("first").recover();
        assertThat(recovered).failsWithin(Duration.ofMillis(500));

        update.getOutputStream().close();

        assertThat(recovered).succeedsWithin(LONG).isEqualTo(Optional.empty());
    }

    @Test
    void anUpdateThatHangsIsEndedAtItsLimit() throws IOException {
        Process update = orphan(Duration.ofMillis(100));

        assertThat(agent("first").recover().toCompletableFuture().join())
                .map(finished -> finished.exit().code())
                .contains(-1);
        assertThat(update.onExit()).succeedsWithin(LONG);
    }

    @Test
    void aPasswordThatACommandRepeatsIsHidden() {
        RollingUpdateConfig config =
                new RollingUpdateConfig(List.of("echo", "--password", "winter"), List.of("true"), List.of());

        assertThat(new TaskCommands(config, folder, "first").run(7, RollingUpdateTask.COMMAND, LONG))
                .succeedsWithin(LONG)
                .asString()
                .contains("--password (secret)");
    }
}
