package io.drover.runtime.update;

import io.drover.engine.update.UpdateOutput;
import io.drover.model.update.Installation;
import io.drover.platform.files.SharedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows what the update command has installed for the latest rolling update. It reads the command's output, which
 * outlasts agents and reboots. Thread-safe.
 */
final class InstallLog {
    private static final Logger LOG = LoggerFactory.getLogger(InstallLog.class);

    private final LoggedCommand update;

    /** Names the rolling update to which the output belongs. */
    private final Path runFile;

    private volatile Optional<Installation> latest = Optional.empty();

    InstallLog(LoggedCommand update) {
        this.update = update;
        this.runFile = update.log().resolveSibling("update.run");
        read();
    }

    /** Does not block. */
    Optional<Installation> latest() {
        return latest;
    }

    /** Call it once a new command has emptied the output, so that no earlier one passes for this run's. */
    void begun(long run) {
        try {
            SharedFiles.keep(runFile, Long.toString(run).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", runFile, e.toString());
        }
    }

    /** Adds the output to what is known. A command that runs again does not list what it installed the first time. */
    synchronized void read() {
        try {
            long run = Long.parseLong(Files.readString(runFile).strip());
            Optional<Installation> earlier = latest.filter(known -> known.run() == run);
            latest = UpdateOutput.installed(update.updateLines())
                    .map(updates -> new Installation(
                            run,
                            earlier.map(known -> known.updates().and(updates)).orElse(updates)))
                    .or(() -> earlier);
        } catch (IOException | NumberFormatException e) {
            LOG.debug("no update command is on record: {}", e.toString());
        }
    }
}
