package io.drover.hyperv.smb;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.smb.SrvsvcSession.OpenFile;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.HandleAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Closes handles on one file server, within a time limit. All calls run on one thread, so a server that hangs blocks no
 * more than that. Concurrent requests share a connection and its listings. Thread-safe.
 */
public final class SmbFileServer {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final int MAX_WAITING = 1024;
    private static final int LIST_AGAIN_MILLIS = 10;
    private static final int SV_TYPE_SERVER_UNIX = 0x800;

    /** Chooses the handles to close. */
    public interface Selection {
        /** Takes the server's local folder for each requested share. */
        Predicate<OpenFile> of(Map<String, String> folders);
    }

    private final String name;
    private final SrvsvcSession.Connector connector;
    private final Duration timeLimit;
    private final LongSupplier nanos;
    private final BlockingQueue<CloseRequest> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final ThreadPoolExecutor thread;

    SmbFileServer(String name, SrvsvcSession.Connector connector, Duration timeLimit, LongSupplier nanos) {
        this.name = name;
        this.connector = connector;
        this.timeLimit = timeLimit;
        this.nanos = nanos;
        // The caller of a discarded task runs into its time limit.
        this.thread = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING),
                task -> {
                    Thread created = new Thread(task, "drover-handles-" + name);
                    created.setDaemon(true);
                    return created;
                },
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    /** Returns a server that Windows calls as the account of this process. */
    public static SmbFileServer throughWindows(String name) {
        return new SmbFileServer(name, () -> NetapiSession.connect(name), TIME_LIMIT, System::nanoTime);
    }

    /** Returns a server that is called with a configured account. */
    public static SmbFileServer of(String name, HypervisorConfig.Hyperv.SmbServer config) {
        return new SmbFileServer(name, () -> SmbjSession.connect(config), TIME_LIMIT, System::nanoTime);
    }

    /**
     * Closes the selected handles, and waits until the server no longer lists them. Blocks for up to 10 s, and begins no
     * NetFileClose after it has returned. Does not throw.
     *
     * @param isPermitted asked before each handle is closed, on another thread
     */
    public ClosedHandles close(Set<String> shares, Selection selection, BooleanSupplier isPermitted) {
        CloseRequest request = new CloseRequest(shares, selection, isPermitted, nanos);
        if (waiting.offer(request)) {
            thread.execute(this::serveWaiting);
            await(request.result, timeLimit);
            waiting.remove(request);
        }
        request.end(noAnswer());
        return request.result.join();
    }

    private void serveWaiting() {
        List<CloseRequest> active = new ArrayList<>();
        if (waiting.drainTo(active) == 0) {
            return;
        }
        try (SrvsvcSession session = connector.connect()) {
            Map<String, String> folders = new HashMap<>();
            while (!active.isEmpty()) {
                waiting.drainTo(active);
                for (CloseRequest request : active) {
                    findFolders(session, request, folders);
                }
                active.removeIf(request -> request.result.isDone());
                List<OpenFile> listing = session.openFiles();
                long listedAt = nanos.getAsLong();
                for (CloseRequest request : active) {
                    request.advance(session, folders, listing, listedAt);
                }
                active.removeIf(request -> request.result.isDone());
                // Lists again for a new request, or once the server has had time to close.
                Optional.ofNullable(waiting.poll(LIST_AGAIN_MILLIS, TimeUnit.MILLISECONDS))
                        .ifPresent(active::add);
            }
        } catch (IOException | RuntimeException e) {
            active.forEach(request -> request.end(explain(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An unknown share fails only the requests that name it. */
    private void findFolders(SrvsvcSession session, CloseRequest request, Map<String, String> folders)
            throws IOException {
        try {
            for (String share : request.shares) {
                if (!folders.containsKey(share)) {
                    folders.put(share, session.folderOf(share));
                }
            }
        } catch (SrvsvcException e) {
            request.end(explain(e));
        }
    }

    /** Finds out whether handles on a share may be closed, and closes none. Blocks for up to 5 s. Does not throw. */
    public HandleAccess access(String share) {
        Future<HandleAccess> answer = thread.submit(() -> probe(share));
        Optional<HandleAccess> found = await(answer, timeLimit.dividedBy(2));
        answer.cancel(false);
        return found.orElseGet(
                () -> new HandleAccess(HandleAccess.Status.UNREACHABLE, HandleAccess.ServerKind.UNKNOWN, noAnswer()));
    }

    private HandleAccess probe(String share) {
        HandleAccess.ServerKind kind = HandleAccess.ServerKind.UNKNOWN;
        try (SrvsvcSession session = connector.connect()) {
            kind = kindOf(session);
            session.folderOf(share);
            session.openFiles();
            return new HandleAccess(HandleAccess.Status.ALLOWED, kind, "");
        } catch (IOException | RuntimeException e) {
            return new HandleAccess(statusOf(e), kind, explain(e));
        }
    }

    private static HandleAccess.ServerKind kindOf(SrvsvcSession session) throws IOException {
        try {
            return (session.serverType() & SV_TYPE_SERVER_UNIX) == 0
                    ? HandleAccess.ServerKind.WINDOWS
                    : HandleAccess.ServerKind.SAMBA;
        } catch (SrvsvcException e) {
            return HandleAccess.ServerKind.UNKNOWN;
        }
    }

    private static HandleAccess.Status statusOf(Exception failure) {
        return failure instanceof SrvsvcException coded ? coded.status() : HandleAccess.Status.UNREACHABLE;
    }

    private String explain(Exception failure) {
        return switch (statusOf(failure)) {
            case DENIED -> name + " does not accept the agent's account as an administrator: " + failure.getMessage();
            case UNSUPPORTED -> name + " cannot close files on this share: " + failure.getMessage();
            default ->
                name + " could not be asked: " + (failure instanceof SrvsvcException ? failure.getMessage() : failure);
        };
    }

    private String noAnswer() {
        return name + " has not answered in time";
    }

    private static <T> Optional<T> await(Future<T> answer, Duration limit) {
        try {
            return Optional.of(answer.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }
}
