package io.drover.runtime.maintenance;

import io.drover.config.MaintenanceConfig;
import io.drover.engine.maintenance.MaintenanceTask;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.text.DurationText;
import io.drover.model.text.KnownSecrets;
import io.drover.node.maintenance.HostTasks;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.ProcessRunner;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the configured commands without a shell. Their output goes to a file, so a command outlives an agent that it
 * upgrades. Thread-safe.
 */
final class TaskCommands implements HostTasks.Commands {
    private static final int TAIL_BYTES = 4096;

    private final MaintenanceConfig config;
    private final Path folder;
    private final TaskJournal journal;

    /** Keeps the last output of each command, and the journal, in this folder. */
    TaskCommands(MaintenanceConfig config, Path folder, String bootId) {
        this.config = config;
        this.folder = folder;
        this.journal = new TaskJournal(folder, bootId);
    }

    @Override
    public CompletionStage<HostTasks.Outcome> run(long run, MaintenanceTask task, Duration limit) {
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
                return Optional.of(timedOut(entry.limit()));
            }
        }
        return entry.task() == MaintenanceTask.REBOOT_COMMAND
                ? Optional.of(StepResult.Exited.with(0))
                : Optional.empty();
    }

    private static StepResult.Exited timedOut(Duration limit) {
        return new StepResult.Exited(-1, "did not end within " + DurationText.format(limit));
    }

    private static <T> CompletionStage<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, runnable -> {
            Thread waiter = new Thread(runnable, "maintenance-command");
            waiter.setDaemon(true);
            waiter.start();
        });
    }

    private HostTasks.Outcome runToEnd(TaskJournal.Entry entry) {
        MaintenanceTask task = entry.task();
        Path log = folder.resolve(task == MaintenanceTask.COMMAND ? "update.log" : "reboot.log");
        List<String> command = task == MaintenanceTask.COMMAND ? config.update() : config.reboot();
        KnownSecrets secrets = new KnownSecrets(KnownSecrets.inCommand(command));
        try {
            Files.createDirectories(folder);
            Process process = ProcessPriority.normal(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            journal.started(entry, process.toHandle());
            OptionalInt code = ProcessRunner.await(process, entry.limit(), output -> {});
            StepResult.Exited exit =
                    code.isPresent() ? StepResult.Exited.with(code.getAsInt()) : timedOut(entry.limit());
            return new HostTasks.Outcome(exit, secrets.hideIn(tail(log)));
        } catch (IOException e) {
            return outcome(-1, "could not be started", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return outcome(-1, "was interrupted", secrets.hideIn(tail(log)));
        }
    }

    private static HostTasks.Outcome outcome(int code, String text, String output) {
        return new HostTasks.Outcome(new StepResult.Exited(code, text), output);
    }

    private static String tail(Path log) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            byte[] end = new byte[(int) Math.min(length, TAIL_BYTES)];
            file.seek(length - end.length);
            file.readFully(end);
            return new String(end, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "its output cannot be read: " + e.getMessage();
        }
    }
}
