package io.drover.api.history;

import io.drover.model.report.GuestPoll;
import io.drover.platform.files.SharedFiles;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.GuestRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a {@link GuestLog} across restarts and power cuts. Blocks on the disk; thread-safe. */
final class GuestLogFile implements AutoCloseable {
    /** A power cut is dated at most this much too early. */
    private static final Duration WRITE_EVERY = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(GuestLogFile.class);

    private final Path folder;
    private final Path file;
    private final GuestLog log;
    private List<GuestRun> written = List.of();
    private Instant writeAt = Instant.MIN;
    private boolean isFailing;

    GuestLogFile(Path folder, String bootId) {
        this.folder = folder;
        this.file = folder.resolve("guests");
        this.log = read(file, bootId);
    }

    private static GuestLog read(Path file, String bootId) {
        try {
            if (Files.exists(file)) {
                return new GuestLog(GuestRuns.parseFrom(Files.readAllBytes(file)), bootId);
            }
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            LOG.warn("availability: {} is ignored: {}", file, e.toString());
        }
        return new GuestLog(GuestRuns.getDefaultInstance(), bootId);
    }

    /** See {@link GuestLog#add}. */
    synchronized void add(GuestPoll poll, Optional<Instant> bootedAt) {
        log.add(poll, bootedAt);
        if (!poll.at().isBefore(writeAt)) {
            writeAt = poll.at().plus(WRITE_EVERY);
            write();
        }
    }

    synchronized List<GuestRun> runs() {
        return log.runs().getRunsList();
    }

    private void write() {
        GuestRuns current = log.runs();
        if (current.getRunsList().equals(written)) {
            return;
        }
        try {
            Files.createDirectories(folder);
            SharedFiles.keep(file, current.toByteArray());
            written = current.getRunsList();
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("availability: {} cannot be written: {}", file, e.toString());
            }
            isFailing = true;
        }
    }

    @Override
    public synchronized void close() {
        write();
    }
}
