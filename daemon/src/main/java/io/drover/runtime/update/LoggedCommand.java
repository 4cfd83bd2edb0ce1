package io.drover.runtime.update;

import io.drover.engine.update.StepResult;
import io.drover.engine.update.UpdateOutput;
import io.drover.model.text.DurationText;
import io.drover.model.text.KnownSecrets;
import io.drover.node.update.HostTasks;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.ProcessRunner;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A configured command, which runs without a shell. Its output goes to a file, so it outlives an agent that it upgrades.
 * Blocks.
 */
record LoggedCommand(List<String> command, Path log) {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedCommand.class);
    private static final int TAIL_BYTES = 4096;
    private static final int LINES_MAX = 20_000;

    static StepResult.Exited timedOut(Duration limit) {
        return new StepResult.Exited(-1, "did not end within " + DurationText.format(limit));
    }

    /** Runs it to its end, or ends it at the limit. */
    HostTasks.Outcome run(Duration limit, Consumer<ProcessHandle> started) {
        try {
            Files.createDirectories(log.getParent());
            Process process = ProcessPriority.normal(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            started.accept(process.toHandle());
            OptionalInt code = ProcessRunner.await(process, limit, output -> {});
            return new HostTasks.Outcome(
                    code.isPresent() ? StepResult.Exited.with(code.getAsInt()) : timedOut(limit), tail());
        } catch (IOException e) {
            return outcome("could not be started", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return outcome("was interrupted", tail());
        }
    }

    private static HostTasks.Outcome outcome(String text, String output) {
        return new HostTasks.Outcome(new StepResult.Exited(-1, text), output);
    }

    /** Returns the lines of its last output that {@link UpdateOutput} reads. */
    List<String> updateLines() {
        // Unlike Files.lines, this reader gets past the bytes of another code page.
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
            return reader.lines()
                    .map(line -> line.replace("\uFEFF", "").strip())
                    .filter(UpdateOutput::counts)
                    .limit(LINES_MAX)
                    .map(secrets()::hideIn)
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot read {}: {}", log, e.toString());
            return List.of();
        }
    }

    private KnownSecrets secrets() {
        return new KnownSecrets(KnownSecrets.inCommand(command));
    }

    private String tail() {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            byte[] end = new byte[(int) Math.min(length, TAIL_BYTES)];
            file.seek(length - end.length);
            file.readFully(end);
            return secrets().hideIn(new String(end, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return "its output cannot be read: " + e.getMessage();
        }
    }
}
