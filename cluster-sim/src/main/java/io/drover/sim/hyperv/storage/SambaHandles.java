package io.drover.sim.hyperv.storage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.samba.OpenMode;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SmbHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The SMB handles of one emulated host. Callers hold the lock of all hosts, so requests run on a thread of their own and
 * are awaited only briefly: a server that blocks one host must not stop the others. Not thread-safe.
 */
final class SambaHandles {
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private record Entry(Sharing sharing, CompletableFuture<SmbHandle> handle) {
        boolean isGranted() {
            return handle.isDone() && !handle.isCompletedExceptionally();
        }
    }

    private final SambaHost host;
    private final Path share;
    private final Map<Path, Entry> entries = new HashMap<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread created = new Thread(task, "hyperv-smb");
        created.setDaemon(true);
        return created;
    });
    private Future<?> lastAwaited = CompletableFuture.completedFuture(true);
    private CompletableFuture<Map<Path, Entry>> check = CompletableFuture.completedFuture(Map.of());
    private long checkedAtNanos = System.nanoTime();

    SambaHandles(SambaHost host, Path share) {
        this.host = host;
        this.share = share;
    }

    /** Opens a file unless it is open in this mode. Returns false if the server has not granted that yet. */
    boolean open(Path file, Sharing sharing) {
        Entry known = entries.get(file);
        boolean isNeeded =
                known == null || known.sharing() != sharing || known.handle().isCompletedExceptionally();
        if (isNeeded && file.startsWith(share)) {
            if (!host.reachesServer()) {
                return false;
            }
            close(file);
            OpenMode mode = switch (sharing) {
                case FREE -> OpenMode.SHARE_READ_DELETE;
                case READABLE -> OpenMode.SHARE_READ;
                case EXCLUSIVE -> OpenMode.EXCLUSIVE;
            };
            Entry entry =
                    new Entry(sharing, CompletableFuture.supplyAsync(() -> host.hold(smbPath(file), mode), thread));
            entries.put(file, entry);
            await(entry.handle());
        }
        return isGranted(file) || !file.startsWith(share);
    }

    void close(Path file) {
        Entry entry = entries.remove(file);
        if (entry != null) {
            await(CompletableFuture.runAsync(() -> entry.handle().join().close(), thread));
        }
    }

    boolean isGranted(Path file) {
        Entry entry = entries.get(file);
        return entry != null && entry.isGranted();
    }

    /** Tries to open a file. Empty if it is not on the share, or the server has not answered. */
    Optional<Boolean> isInUse(Path file) {
        return file.startsWith(share) && isResponsive()
                ? await(CompletableFuture.supplyAsync(() -> host.isInUse(smbPath(file)), thread))
                : Optional.empty();
    }

    /** Returns the files whose handles the last check found closed, and starts the next check when it is due. */
    List<Path> closedByServer() {
        if (!check.isDone() || !host.reachesServer()) {
            return List.of();
        }
        List<Path> closed = check.join().entrySet().stream()
                .filter(entries.entrySet()::contains)
                .map(Map.Entry::getKey)
                .toList();
        if (System.nanoTime() - checkedAtNanos >= CHECK_INTERVAL.toNanos()) {
            checkedAtNanos = System.nanoTime();
            Map<Path, Entry> candidates = new HashMap<>(entries);
            check = CompletableFuture.supplyAsync(
                    () -> {
                        candidates
                                .values()
                                .removeIf(entry -> !entry.isGranted()
                                        || entry.handle().join().isOpen());
                        return candidates;
                    },
                    thread);
        }
        return closed;
    }

    void stop() {
        thread.shutdownNow();
    }

    private String smbPath(Path file) {
        return share.relativize(file).toString().replace('/', '\\');
    }

    private boolean isResponsive() {
        return lastAwaited.isDone() && host.reachesServer();
    }

    @CanIgnoreReturnValue
    private <T> Optional<T> await(Future<T> request) {
        if (!isResponsive()) {
            return Optional.empty();
        }
        lastAwaited = request;
        try {
            return Optional.ofNullable(request.get(WAIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
