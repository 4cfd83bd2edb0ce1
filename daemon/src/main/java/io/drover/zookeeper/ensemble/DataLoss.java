package io.drover.zookeeper.ensemble;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.server.quorum.StateSummary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, also across restarts, that a server may have less than it acknowledged. It is recorded before any damaged
 * file is changed, so that an interrupted repair cannot hide it. Thread-safe.
 */
final class DataLoss {
    private static final Logger LOG = LoggerFactory.getLogger(DataLoss.class);
    private static final String NAME = "data-loss";

    private final Path file;
    private final Runnable onEnd;
    private boolean isPending;

    /** What the server had acknowledged before the loss; empty if that is unknown. */
    private Optional<Acknowledged> before;

    /** Reads the state from a server's folder, and takes what to run when the loss ends. */
    DataLoss(Path directory, Runnable onEnd) throws IOException {
        this.file = directory.resolve(NAME);
        this.onEnd = onEnd;
        isPending = !Files.notExists(file);
        before = isPending ? Acknowledged.parse(SmallFiles.bytes(file)) : Optional.empty();
    }

    /** Lets a stopped server vote with what it has left. Only an administrator may decide that. */
    static void accept(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(NAME));
    }

    synchronized boolean isPending() {
        return isPending;
    }

    synchronized boolean isExtentKnown() {
        return before.isPresent();
    }

    /** Records a loss. A second one never lowers what the first requires. */
    synchronized void begin(Optional<Acknowledged> acknowledged, String why) throws IOException {
        if (!isPending || acknowledged.isEmpty()) {
            SharedFiles.keep(file, acknowledged.map(Acknowledged::toBytes).orElse(new byte[0]));
            before = acknowledged;
            isPending = true;
        }
        LOG.error("this server's data is damaged, so it waits for a copy from another server: {}", why);
    }

    /** Returns whether a history is known to be at least as recent as the lost one. */
    synchronized boolean isCoveredBy(long epoch, long zxid) {
        return before.filter(lost -> !new StateSummary(lost.currentEpoch(), lost.lastZxid())
                        .isMoreRecentThan(new StateSummary(epoch, zxid)))
                .isPresent();
    }

    /** Takes how much of a leader's history is on disk, and ends the loss if that is enough. */
    synchronized void synchronizedTo(long epoch, long zxid) throws IOException {
        if (isPending && (before.isEmpty() || isCoveredBy(epoch, zxid))) {
            // If a power cut undoes the deletion, the file must not understate what is acknowledged from now on.
            SharedFiles.keep(file, new byte[0]);
            var _ = SharedFiles.retrying(() -> Files.deleteIfExists(file));
            SharedFiles.syncNameOf(file.resolveSibling(AcknowledgedFile.NAME));
            isPending = false;
            LOG.info("this server has resynchronized its data, and votes again");
            onEnd.run();
        }
    }
}
