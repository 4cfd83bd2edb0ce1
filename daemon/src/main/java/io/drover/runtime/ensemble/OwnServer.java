package io.drover.runtime.ensemble;

import io.drover.platform.supervision.Supervisor;
import io.drover.zookeeper.ensemble.EnsembleServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of an agent's ZooKeeper server, which may be started and stopped many times. Thread-safe. */
public final class OwnServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnServer.class);

    private final Path folder;
    private final Supplier<Supervisor> supervisors;
    private final BooleanSupplier othersStay;
    private @Nullable Supervisor running;
    private boolean isClosed;

    /** Takes the source of new supervisors, and whether other nodes go on after this agent has stopped. */
    public OwnServer(Path folder, Supplier<Supervisor> supervisors, BooleanSupplier othersStay) {
        this.folder = folder;
        this.supervisors = supervisors;
        this.othersStay = othersStay;
    }

    Path folder() {
        return folder;
    }

    boolean hasEverRun() {
        return Files.exists(folder);
    }

    /** Returns whether an earlier agent ended without stopping the server. */
    boolean isLeftOver() {
        return Files.exists(folder.resolve("server.pid"));
    }

    /** Starts or stops the process. Its data always stays, because it is what keeps outdated servers from a majority. */
    synchronized void setRunning(boolean runs) throws IOException {
        if (runs && running == null && !isClosed) {
            Supervisor next = supervisors.get();
            next.startStoppable();
            running = next;
        } else if (!runs && running != null) {
            LOG.info("the ZooKeeper server stops: the ensemble does not need it");
            stop();
        }
    }

    /** Stops the process, so that its files can be changed before it starts again. */
    synchronized void stop() {
        if (running != null) {
            running.stop();
            running = null;
        }
    }

    /** Stops the process, which first leaves its ensemble if the others would otherwise lose their majority. */
    synchronized void leave() throws IOException {
        if (running != null) {
            EnsembleServer.leavesAtItsEnd(folder);
            stop();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        if (othersStay.getAsBoolean()) {
            leave();
        } else {
            stop();
        }
    }
}
