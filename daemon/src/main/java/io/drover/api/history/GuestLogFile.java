package io.drover.api.history;

import io.drover.codec.HistoryCodec;
import io.drover.engine.history.GuestLog;
import io.drover.model.history.HostLog;
import io.drover.model.history.LostGuest;
import io.drover.model.report.GuestPoll;
import io.drover.model.windows.WindowsCluster;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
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
    private HostLog written = HostLog.EMPTY;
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
                GuestRuns stored = GuestRuns.parseFrom(Files.readAllBytes(file));
                HostLog log = HistoryCodec.log(stored.getRunsList(), stored.getLossesList());
                return new GuestLog(
                        new GuestLog.Stored(log, Times.fromProto(stored.getUntil()), stored.getBootId()), bootId);
            }
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            LOG.warn("availability: {} is ignored: {}", file, e.toString());
        }
        return new GuestLog(GuestLog.Stored.NOTHING, bootId);
    }

    /** See {@link GuestLog#add}. */
    synchronized void add(GuestPoll poll, Optional<Instant> bootedAt) {
        log.add(poll, bootedAt);
        if (!poll.at().isBefore(writeAt)) {
            writeAt = poll.at().plus(WRITE_EVERY);
            write();
        }
    }

    /** See {@link GuestLog#follow}. */
    synchronized void follow(WindowsCluster windows) {
        log.follow(windows);
    }

    /** Records that a role has gone down with another host. The next write stores it. */
    synchronized void add(LostGuest loss) {
        log.add(loss);
    }

    synchronized GuestLog.Stored stored() {
        return log.stored();
    }

    private void write() {
        GuestLog.Stored current = log.stored();
        if (current.log().equals(written)) {
            return;
        }
        try {
            Files.createDirectories(folder);
            SharedFiles.keep(
                    file,
                    GuestRuns.newBuilder()
                            .setUntil(Times.toProto(current.polledAt()))
                            .setBootId(current.bootId())
                            .addAllRuns(HistoryCodec.runs(current.log()))
                            .addAllLosses(HistoryCodec.losses(current.log()))
                            .build()
                            .toByteArray());
            written = current.log();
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
