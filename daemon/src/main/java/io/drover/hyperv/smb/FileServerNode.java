package io.drover.hyperv.smb;

import io.drover.hyperv.smb.SrvsvcSession.OpenFile;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.HandleAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One machine of an {@link SmbFileServer}. All calls run on one thread, so a machine that hangs blocks no more than that.
 * Concurrent requests share a connection and its listings. No method blocks. Thread-safe.
 */
final class FileServerNode {
    private static final int MAX_WAITING = 1024;
    private static final int LIST_AGAIN_MILLIS = 10;
    private static final int SV_TYPE_SERVER_UNIX = 0x800;
    private static final int SV_TYPE_CLUSTER_NT = 0x100_0000;
    private static final int SV_TYPE_CLUSTER_VS_NT = 0x400_0000;

    private final String name;
    private final SrvsvcSession.Connector connector;

    private final LongSupplier nanos;
    private final BlockingQueue<CloseRequest> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final ThreadPoolExecutor thread;
    private volatile boolean isStandalone;

    FileServerNode(String name, SrvsvcSession.Connector connector, LongSupplier nanos) {
        this.name = name;
        this.connector = connector;
        this.nanos = nanos;
        // The caller of a discarded task runs into its time limit.
        this.thread = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING),
                Thread.ofPlatform().name("drover-handles-" + name).daemon().factory(),
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    void begin(CloseRequest request) {
        if (waiting.offer(request)) {
            thread.execute(this::serveWaiting);
        } else {
            request.end(noAnswer());
        }
    }

    /** Ends a request, whether it has been served or not. */
    ClosedHandles end(CloseRequest request) {
        waiting.remove(request);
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

    Future<HandleAccess> access(String share) {
        return thread.submit(() -> probe(share));
    }

    /** Returns whether the last {@link #access} found Windows without a cluster. Samba does not tell. */
    boolean isStandalone() {
        return isStandalone;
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

    private HandleAccess.ServerKind kindOf(SrvsvcSession session) throws IOException {
        try {
            int type = session.serverType();
            isStandalone = (type & (SV_TYPE_SERVER_UNIX | SV_TYPE_CLUSTER_NT | SV_TYPE_CLUSTER_VS_NT)) == 0;
            return (type & SV_TYPE_SERVER_UNIX) == 0 ? HandleAccess.ServerKind.WINDOWS : HandleAccess.ServerKind.SAMBA;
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

    String noAnswer() {
        return name + " has not answered in time";
    }
}
