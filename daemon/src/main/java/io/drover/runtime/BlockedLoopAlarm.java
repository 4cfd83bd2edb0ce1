package io.drover.runtime;

import io.drover.model.TimeOrder;
import io.drover.platform.files.SharedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an agent whose event loop stays blocked, so that its service starts a new one. The watchdog process cannot see
 * that kind of hang, because leases have a loop of their own. Not thread-safe.
 */
final class BlockedLoopAlarm {
    static final Duration POLL_EVERY = Duration.ofSeconds(1);

    /** Polls are counted instead of time, because a stall of the whole host says nothing about the loop. */
    private static final int POLLS_MAX = 60;

    private static final Logger LOG = LoggerFactory.getLogger(BlockedLoopAlarm.class);

    private final Supplier<Duration> sinceLastTurn;
    private final Path threadDump;
    private final Runnable endAgent;
    private Duration blockedFor = Duration.ZERO;
    private int polls;

    BlockedLoopAlarm(Supplier<Duration> sinceLastTurn, Path dataFolder, Runnable endAgent) {
        this.sinceLastTurn = sinceLastTurn;
        this.threadDump = dataFolder.resolve("last-hang.txt");
        this.endAgent = endAgent;
    }

    /** Call it every {@link #POLL_EVERY} on a thread of its own, which a hanging data folder may block. */
    void poll() {
        Duration before = blockedFor;
        blockedFor = sinceLastTurn.get();
        polls = blockedFor.compareTo(TimeOrder.longer(before, POLL_EVERY)) > 0 ? polls + 1 : 0;
        if (polls == POLLS_MAX) {
            polls = 0;
            // The loop may have waited for the same disk as the dump, and have recovered with it.
            if (dumpThreads() && sinceLastTurn.get().compareTo(blockedFor) >= 0) {
                LOG.error("the agent ends, because its event loop is blocked; see {}", threadDump);
                endAgent.run();
            }
        }
    }

    /** Returns whether the data folder works. If not, no new agent could start, and the lease would expire. */
    private boolean dumpThreads() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            text.append(thread.getName()).append(": ").append(thread.getState()).append('\n');
            Stream.of(frames)
                    .forEach(frame -> text.append("    at ").append(frame).append('\n'));
        });
        try {
            SharedFiles.writeToDisk(threadDump, text.toString().getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (IOException e) {
            LOG.error("the event loop is blocked, but a new agent could not use the data folder: {}", e.toString());
            return false;
        }
    }
}
