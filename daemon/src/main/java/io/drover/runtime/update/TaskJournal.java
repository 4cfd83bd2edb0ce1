package io.drover.runtime.update;

import io.drover.engine.update.StepResult;
import io.drover.model.update.RollingUpdateTask;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.supervision.ProcessMark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the last command's process and result for the next agent in the same boot. A failure to read or write is only
 * logged: at worst, the command runs again. Used by one thread at a time.
 */
final class TaskJournal {
    private static final Logger LOG = LoggerFactory.getLogger(TaskJournal.class);

    private final Path file;
    private final ProcessMark process;
    private final String bootId;

    /**
     * A command that an agent has started.
     *
     * @param exit empty if the agent did not see it end
     */
    record Entry(long run, RollingUpdateTask task, Duration limit, Optional<StepResult.Exited> exit) {
        Entry ended(StepResult.Exited result) {
            return new Entry(run, task, limit, Optional.of(result));
        }
    }

    TaskJournal(Path folder, String bootId) {
        this.file = folder.resolve("command.properties");
        this.process = new ProcessMark(folder.resolve("command.pid"));
        this.bootId = bootId;
    }

    void started(Entry entry, ProcessHandle handle) {
        try {
            process.write(handle);
        } catch (IOException e) {
            LOG.warn("cannot record the process of {}: {}", entry.task().text(), e.toString());
        }
        write(entry);
    }

    void write(Entry entry) {
        Properties values = new Properties();
        values.setProperty("bootId", bootId);
        values.setProperty("run", Long.toString(entry.run()));
        values.setProperty("chore", entry.task().name());
        values.setProperty("limit", entry.limit().toString());
        entry.exit().ifPresent(exit -> {
            values.setProperty("exitCode", Integer.toString(exit.code()));
            values.setProperty("exitText", exit.text());
        });
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            values.store(bytes, "The last command of a rolling update");
            SharedFiles.keep(file, bytes.toByteArray());
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }

    /** Returns the last command, unless the host has booted since. */
    Optional<Entry> read() {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            values.load(in);
            if (bootId.isEmpty() || !bootId.equals(values.getProperty("bootId"))) {
                return Optional.empty();
            }
            return Optional.of(new Entry(
                    Long.parseLong(values.getProperty("run", "")),
                    RollingUpdateTask.valueOf(values.getProperty("chore", "")),
                    Duration.parse(values.getProperty("limit", "")),
                    Optional.ofNullable(values.getProperty("exitCode"))
                            .map(code -> new StepResult.Exited(
                                    Integer.parseInt(code), values.getProperty("exitText", "")))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** Returns the process of the command that {@link #read} has returned, if it is still running. */
    Optional<ProcessHandle> running() {
        try {
            return process.findInSameBoot();
        } catch (IOException e) {
            LOG.warn("cannot find the process of the last command: {}", e.toString());
            return Optional.empty();
        }
    }
}
