package io.drover.sim.lab;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.WatchdogMemory;
import io.drover.engine.watchdog.Deadlines;
import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** The memory that an agent on this machine shares with its watchdog process. */
public final class WatchdogDeadlines {
    private WatchdogDeadlines() {}

    /** Returns the deadlines in a data folder; empty if none are written yet, or a write is under way. */
    public static Optional<Deadlines> read(Path data) {
        return page(data).read();
    }

    /** Lets the lease of a dead or frozen agent run out: its watchdog process neither renews it nor ends the agent. */
    public static void forbidStandIn(Path data) {
        page(data).standIn().forbid();
    }

    private static WatchdogPage page(Path data) {
        try {
            return DeadlineFile.existing(
                    WatchdogMemory.find(data.resolve("guard")).deadlines(), BootMark.ofKernel());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
