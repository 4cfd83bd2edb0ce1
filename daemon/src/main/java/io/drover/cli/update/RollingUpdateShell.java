package io.drover.cli.update;

import io.drover.cli.command.RootCommand;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.TerminalCommand;
import io.drover.shell.CommandException;
import io.drover.shell.ShellCommand;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs a rolling update's commands in the background, each at most once for a host. Not thread-safe. */
final class RollingUpdateShell {

    private final RootCommand program;
    private final RollingUpdateOptions options;
    private final Map<HostCommand, CompletableFuture<ShellCommand.Outcome>> started = new HashMap<>();

    private record HostCommand(NodeId node, RollingUpdateTask task) {}

    RollingUpdateShell(RootCommand program, RollingUpdateOptions options) {
        this.program = program;
        this.options = options;
    }

    /**
     * Starts a command unless it has been started, and returns it as it stands.
     *
     * @throws CommandException if the command was interrupted
     */
    TerminalCommand execute(TerminalCommand command) {
        CompletableFuture<ShellCommand.Outcome> outcome =
                started.computeIfAbsent(new HostCommand(command.node(), command.task()), this::start);
        try {
            return outcome.isDone()
                    ? command.exited(outcome.join().code(), outcome.join().text())
                    : command;
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandException interrupted ? interrupted : e;
        }
    }

    private CompletableFuture<ShellCommand.Outcome> start(HostCommand command) {
        program.note(command.node() + ": running " + command.task().text());
        return CompletableFuture.supplyAsync(
                () -> run(command), work -> new Thread(work, "maintenance-command").start());
    }

    private ShellCommand.Outcome run(HostCommand command) {
        return new ShellCommand(options.line(command.task()), program.surroundings())
                .run(
                        Map.of("DROVER_NODE", command.node().value()),
                        options.terms().limit());
    }

    /** Waits for a command that is still running, which would lose its output if this process ended. */
    void awaitEnd() {
        started.values()
                .forEach(command ->
                        command.handle((_, interrupted) -> interrupted == null).join());
    }
}
