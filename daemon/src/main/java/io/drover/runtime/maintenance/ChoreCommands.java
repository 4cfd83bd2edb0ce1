package io.drover.runtime.maintenance;

import io.drover.config.MaintenanceConfig;
import io.drover.engine.maintenance.Chore;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.text.DurationText;
import io.drover.node.maintenance.HostChores;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Runs the configured commands without a shell. Their output goes to a file, so a command outlives an agent that it
 * upgrades. Thread-safe.
 */
final class ChoreCommands implements HostChores.Commands {
    private static final int TAIL_BYTES = 4096;

    private final MaintenanceConfig config;
    private final Path folder;

    /** Keeps the last output of each command in this folder. */
    ChoreCommands(MaintenanceConfig config, Path folder) {
        this.config = config;
        this.folder = folder;
    }

    @Override
    public CompletionStage<HostChores.Outcome> run(Chore chore, Duration limit) {
        CompletableFuture<HostChores.Outcome> outcome = new CompletableFuture<>();
        Thread waiter = new Thread(() -> outcome.complete(runToEnd(chore, limit)), "drover-chore");
        waiter.setDaemon(true);
        waiter.start();
        return outcome;
    }

    private HostChores.Outcome runToEnd(Chore chore, Duration limit) {
        Path log = folder.resolve(chore == Chore.COMMAND ? "update.log" : "reboot.log");
        try {
            Files.createDirectories(folder);
            Process process = new ProcessBuilder(chore == Chore.COMMAND ? config.update() : config.reboot())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            process.getOutputStream().close();
            if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return outcome(process.exitValue(), "exited with " + process.exitValue(), tail(log));
            }
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            return outcome(-1, "did not end within " + DurationText.format(limit), tail(log));
        } catch (IOException e) {
            return outcome(-1, "could not be started", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return outcome(-1, "was interrupted", tail(log));
        }
    }

    private static HostChores.Outcome outcome(int code, String text, String output) {
        return new HostChores.Outcome(new StepResult.Exited(code, text), output);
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
