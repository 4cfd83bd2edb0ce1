package io.drover.disk;

import io.drover.model.vm.ProtectedGuests;
import io.drover.model.windows.UnansweredCalls;
import io.drover.node.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's data folder. Writes that may be slow run on a dedicated thread. Thread-safe. */
public final class NodeDisk implements Disk, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDisk.class);
    private static final long CLOSE_SECONDS = 2;

    private final VoterFile voter;
    private final LeaseFile lease;
    private final ClusteredFile clustered;
    private final WindowsCallsFile windowsCalls;
    private final UnansweredCalls unansweredCalls;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("drover-disk").daemon().factory());

    private volatile Optional<ProtectedGuests> guests;
    private volatile boolean isListBehind;

    /**
     * Opens a data folder.
     *
     * @param watchdogFolder the part that the watchdog process reads
     * @param boot the host's current boot
     */
    public NodeDisk(Path dataDirectory, Path watchdogFolder, BootMark boot) {
        this.voter = new VoterFile(dataDirectory);
        this.lease = new LeaseFile(dataDirectory, boot);
        this.clustered = new ClusteredFile(watchdogFolder);
        this.guests = clustered.read();
        this.windowsCalls = new WindowsCallsFile(dataDirectory);
        this.unansweredCalls = windowsCalls.read();
    }

    /**
     * Returns this node's saved voter state.
     *
     * @throws IOException if the file exists but cannot be read, which may be temporary
     */
    public VoterRecord voter() throws IOException {
        return voter.read();
    }

    /** Returns the parameters of the node's last lease request. */
    public LeaseRecord lease() {
        return lease.read();
    }

    @Override
    public CompletionStage<Void> keep(VoterRecord record) {
        return write(() -> voter.write(record));
    }

    @Override
    public void keep(LeaseRecord record) {
        var _ = write(() -> lease.write(record)).exceptionally(failure -> {
            LOG.warn("the node's lease settings cannot be saved: {}", failure.toString());
            return null;
        });
    }

    @Override
    public UnansweredCalls unansweredCalls() {
        return unansweredCalls;
    }

    @Override
    public void keep(UnansweredCalls calls) {
        var _ = write(() -> windowsCalls.write(calls)).exceptionally(failure -> {
            LOG.warn("the unanswered calls to the Windows cluster cannot be saved: {}", failure.toString());
            return null;
        });
    }

    private interface Writing {
        void run() throws IOException;
    }

    private CompletableFuture<Void> write(Writing writing) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        try {
            writer.execute(() -> {
                try {
                    writing.run();
                    written.complete(null);
                } catch (IOException | RuntimeException e) {
                    written.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            written.completeExceptionally(e);
        }
        return written;
    }

    @Override
    public Optional<ProtectedGuests> protectedGuests() {
        return guests;
    }

    @Override
    public synchronized void keep(ProtectedGuests next) {
        guests = Optional.of(next);
        writeGuests();
    }

    private synchronized void writeGuests() {
        try {
            clustered.write(guests.orElseThrow());
            isListBehind = false;
        } catch (IOException e) {
            if (!isListBehind) {
                LOG.error("the list of protected guests cannot be written: {}", e.toString());
            }
            isListBehind = true;
        }
    }

    /** Also tries the write again. */
    @Override
    public Optional<String> listTrouble() {
        if (!isListBehind) {
            return Optional.empty();
        }
        var _ = write(this::writeGuests);
        return Optional.of("cannot tell its watchdog process which VMs are highly available");
    }

    /** Waits for pending writes to finish, up to a timeout. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("the node's latest state cannot be saved");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
