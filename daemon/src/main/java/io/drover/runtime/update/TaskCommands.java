package io.drover.runtime.update;

import io.drover.config.RollingUpdateConfig;
import io.drover.engine.update.StepResult;
import io.drover.engine.update.UpdateOutput;
import io.drover.model.update.Installation;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.RollingUpdateTask;
import io.drover.node.update.HostTasks;
import io.drover.platform.supervision.ProcessRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the configured commands, and keeps their results for the next agent. Thread-safe.
 */
final class TaskCommands implements HostTasks.Commands {
    private static final Duration CHECK_LIMIT = Duration.ofMinutes(15);

    private final LoggedCommand update;
    private final LoggedCommand reboot;
    private final LoggedCommand check;
    private final InstallLog installs;
    private final TaskJournal journal;

    /** Keeps the last output of each command, and the journal, in this folder. */
    TaskCommands(RollingUpdateConfig config, Path folder, String bootId) {
        this.update = new LoggedCommand(config.update(), folder.resolve("update.log"));
        this.reboot = new LoggedCommand(config.reboot(), folder.resolve("reboot.log"));
        this.check = new LoggedCommand(config.check(), folder.resolve("check.log"));
        this.installs = new InstallLog(update);
        this.journal = new TaskJournal(folder, bootId);
    }

    @Override
    public CompletionStage<HostTasks.Outcome> run(long run, RollingUpdateTask task, Duration limit) {
        TaskJournal.Entry entry = new TaskJournal.Entry(run, task, limit, Optional.empty());
        return inBackground(() -> {
            HostTasks.Outcome outcome = runToEnd(entry);
            journal.write(entry.ended(outcome.exit()));
            return outcome;
        });
    }

    @Override
    public CompletionStage<Optional<HostTasks.Finished>> recover() {
        return inBackground(() -> journal.read()
                .flatMap(entry -> entry.exit()
                        .or(() -> awaitOrphan(entry))
                        .map(exit -> new HostTasks.Finished(entry.run(), entry.task(), exit))));
    }

    /**
     * Waits for a command of an earlier agent. Only its parent could learn its exit code, so an update has no result and
     * runs again. A reboot command counts as successful, because the boot id will show whether it was.
     */
    private Optional<StepResult.Exited> awaitOrphan(TaskJournal.Entry entry) {
        Optional<ProcessHandle> orphan = journal.running();
        if (orphan.isPresent()) {
            boolean hasEnded = orphan.get()
                    .onExit()
                    .thenApply(process -> true)
                    .completeOnTimeout(false, entry.limit().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (!hasEnded) {
                ProcessRunner.kill(orphan.get());
                return Optional.of(LoggedCommand.timedOut(entry.limit()));
            }
            installs.read();
        }
        return entry.task() == RollingUpdateTask.REBOOT_COMMAND
                ? Optional.of(StepResult.Exited.with(0))
                : Optional.empty();
    }

    /** Returns how to list the pending updates; empty if the configuration has no command for that. */
    Optional<Supplier<CompletionStage<PendingUpdates>>> check(InstantSource clock) {
        return check.command().isEmpty()
                ? Optional.empty()
                : Optional.of(() -> inBackground(() -> {
                    StepResult.Exited exit =
                            check.run(CHECK_LIMIT, process -> {}).exit();
                    return UpdateOutput.pending(
                            exit, exit.code() == -1 ? List.of() : check.updateLines(), clock.instant());
                }));
    }

    /** Does not block. */
    Optional<Installation> installed() {
        return installs.latest();
    }

    private static <T> CompletionStage<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work, Thread.ofPlatform().name("maintenance-command").daemon()::start);
    }

    private HostTasks.Outcome runToEnd(TaskJournal.Entry entry) {
        if (entry.task() != RollingUpdateTask.COMMAND) {
            return reboot.run(entry.limit(), process -> journal.started(entry, process));
        }
        HostTasks.Outcome outcome = update.run(entry.limit(), process -> {
            journal.started(entry, process);
            installs.begun(entry.run());
        });
        installs.read();
        return outcome;
    }
}
