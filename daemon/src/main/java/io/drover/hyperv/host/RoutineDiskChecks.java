package io.drover.hyperv.host;

import io.drover.hyperv.files.ShareException;
import io.drover.hyperv.files.ShareFiles;
import io.drover.model.report.DiskAccess;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Checks that a shared disk is reached, by its attributes alone. Even a refused open takes handle caching out of the
 * holder's SMB lease, and the server then no longer notices that holder's death when a failover opens the disk.
 * Thread-safe.
 */
public final class RoutineDiskChecks {
    private static final long ASK_AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

    /** Reads a file's attributes, and fails as {@link ShareFiles#size} does. */
    public interface AttributeReader {
        void read(String path) throws IOException;
    }

    private final AttributeReader attributes;
    private final Function<String, DiskAccess> askHost;
    private final LongSupplier nanos;
    private final Map<String, Long> admittedAt = new ConcurrentHashMap<>();

    /** @param askHost has Hyper-V open a disk */
    public RoutineDiskChecks(AttributeReader attributes, Function<String, DiskAccess> askHost, LongSupplier nanos) {
        this.attributes = attributes;
        this.askHost = askHost;
        this.nanos = nanos;
    }

    /** Returns {@code IN_USE} for any disk that is reached, because nothing shows that it is free. */
    public DiskAccess reach(String path) {
        try {
            attributes.read(path);
        } catch (NoSuchFileException e) {
            return DiskAccess.MISSING;
        } catch (ShareException e) {
            return switch (e.kind()) {
                case UNREACHABLE -> DiskAccess.MISSING;
                case SLOW -> DiskAccess.HUNG;
                case DENIED -> DiskAccess.DENIED;
                case LOCKED -> DiskAccess.IN_USE;
                default -> DiskAccess.UNKNOWN;
            };
        } catch (IOException e) {
            return DiskAccess.UNKNOWN;
        }
        return asSeenByHost(ShareFiles.folderOf(path));
    }

    /**
     * Hyper-V needs delegation to reach a share, which the agent does not. Asking it for a disk that does not exist tests
     * that and opens nothing. Hyper-V may log each such question as an error, so a good answer is kept for a minute.
     */
    private DiskAccess asSeenByHost(String folder) {
        long now = nanos.getAsLong();
        admittedAt.values().removeIf(at -> now - at >= ASK_AGAIN_NANOS);
        if (!admittedAt.containsKey(folder)) {
            DiskAccess found = askHost.apply(folder + "\\drover-access-check.vhdx");
            if (found != DiskAccess.MISSING && !found.isReached()) {
                return found;
            }
            admittedAt.put(folder, now);
        }
        return DiskAccess.IN_USE;
    }
}
