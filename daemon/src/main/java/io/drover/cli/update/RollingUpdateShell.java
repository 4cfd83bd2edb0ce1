package io.drover.cli.update;

import io.drover.cli.command.RootCommand;
import io.drover.engine.update.RollingUpdateStep;
import io.drover.engine.update.RollingUpdateTask;
import io.drover.engine.update.StepResult;
import io.drover.model.NodeId;
import io.drover.shell.CommandException;
import io.drover.shell.ShellCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Runs a rolling update's commands in the background, each at most once for a host. Not thread-safe. */
final class RollingUpdateShell {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final RootCommand program;
    private final RollingUpdateOptions options;
    private final Map<HostCommand, CompletableFuture<StepResult>> started = new HashMap<>();

    private record HostCommand(NodeId node, RollingUpdateTask task) {}

    RollingUpdateShell(RootCommand program, RollingUpdateOptions options) {
        this.program = program;
        this.options = options;
    }

    /**
     * Carries out the step.
     *
     * @throws CommandException if the command was interrupted
     */
    StepResult execute(RollingUpdateStep.Execute step) {
        HostCommand command = new HostCommand(step.node(), step.task());
        if (!step.starts() && !started.containsKey(command)) {
            return new StepResult.NotStarted();
        }
        try {
            return started.computeIfAbsent(command, this::start)
                    .copy()
                    .completeOnTimeout(new StepResult.Running(), MOMENT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandException interrupted ? interrupted : e;
        }
    }

    private CompletableFuture<StepResult> start(HostCommand command) {
        program.note(command.node() + ": running " + command.task().text());
        return CompletableFuture.supplyAsync(
                () -> run(command), work -> new Thread(work, "maintenance-command").start());
    }

    private StepResult run(HostCommand command) {
        ShellCommand.Outcome outcome = new ShellCommand(options.line(command.task()), program.surroundings())
                .run(
                        Map.of("DROVER_NODE", command.node().value()),
                        options.terms().limit());
        return new StepResult.Exited(outcome.code(), outcome.text());
    }

    /** Waits for a command that is still running, which would lose its output if this process ended. */
    void awaitEnd() {
        started.values()
                .forEach(command ->
                        command.exceptionally(interrupted -> StepResult.NONE).join());
    }
}
