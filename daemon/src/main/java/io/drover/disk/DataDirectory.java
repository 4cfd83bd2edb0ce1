package io.drover.disk;

import io.drover.config.AgentConfig;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.Folder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The agent's data folder. One agent locks it at a time, because two processes would both act as the same node. The
 * identity stored in the folder is authoritative: the host's guests belong to that node, whatever the configuration now
 * calls it.
 */
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "agent.lock";
    private static final String NOT_STARTED = "the agent does not start";

    private final Path path;
    private final FileChannel channel;
    private final FolderIdentity identity;

    private DataDirectory(Path path, FileChannel channel, FolderIdentity identity) {
        this.path = path;
        this.channel = channel;
        this.identity = identity;
    }

    /**
     * Creates the folder if needed and locks it.
     *
     * @throws RequestException if it is not writable, is locked by another agent, or is a copy of a folder that another
     *     agent on this host has locked
     */
    public static DataDirectory open(AgentConfig config) {
        Path path = config.dataDirectory();
        try {
            Files.createDirectories(path);
            FileChannel channel = hold(path)
                    .orElseThrow(() -> new RequestException(RequestError.of(
                            ErrorKind.FAILED,
                            NOT_STARTED,
                            "another agent holds the data directory " + path,
                            "stop the other agent, or give this one a dataDirectory of its own")));
            try {
                return new DataDirectory(path, channel, identity(config, path.toRealPath()));
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    NOT_STARTED,
                    "its data directory " + path + " cannot be written: " + why(e),
                    "make the folder writable for the agent's account, or set another dataDirectory"));
        }
    }

    /** Returns the configuration as the folder's watchdog process must read it; see {@link #named(AgentConfig)}. */
    public static AgentConfig namedByFolder(AgentConfig config) throws IOException {
        return FolderIdentity.read(config.dataDirectory())
                .map(found -> named(config, found))
                .orElse(config);
    }

    private static FolderIdentity identity(AgentConfig config, Path path) throws IOException {
        Optional<FolderIdentity> found = FolderIdentity.read(path);
        if (found.filter(each -> each.directory().equals(path.toString())).isPresent()) {
            return found.get();
        }
        if (found.isPresent()) {
            takeFrom(found.get(), path);
        }
        FolderIdentity next = found.map(each -> each.in(path))
                .orElseGet(() -> FolderIdentity.create(config.cluster(), config.node(), path));
        next.write(path);
        return next;
    }

    /** Handles a folder that was moved or copied. After a copy, only one of the two keeps the identity. */
    private static void takeFrom(FolderIdentity found, Path path) throws IOException {
        Path original;
        try {
            original = Path.of(found.directory());
            boolean isCopied = FolderIdentity.read(original)
                    .filter(other -> other.id().equals(found.id()))
                    .isPresent();
            if (!isCopied) {
                return;
            }
        } catch (IOException | InvalidPathException e) {
            // The original is not on this host, or this account cannot read it.
            return;
        }
        FileChannel held = hold(original)
                .orElseThrow(() -> new RequestException(RequestError.of(
                        ErrorKind.USAGE,
                        NOT_STARTED,
                        "its data directory " + path + " is a copy of " + original + ", and the agent of node "
                                + found.node() + " runs with that one",
                        "give this agent an empty dataDirectory, and a name of its own: 'node' in its configuration")));
        try {
            Files.delete(FolderIdentity.file(original));
        } finally {
            held.close();
        }
    }

    private static Optional<FileChannel> hold(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            channel.close();
            return Optional.empty();
        }
        return Optional.of(channel);
    }

    /** Returns the system's error without the path, which the message already has. */
    private static String why(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "access is denied";
        }
        return failure instanceof FileSystemException known && known.getReason() != null
                ? known.getReason()
                : String.valueOf(failure.getMessage());
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    public Path path() {
        return path;
    }

    /** Returns the configuration with this folder's node and cluster names. */
    public AgentConfig named(AgentConfig config) {
        return named(config, identity);
    }

    private static AgentConfig named(AgentConfig config, FolderIdentity identity) {
        return new AgentConfig(
                identity.cluster(),
                identity.node(),
                config.dataDirectory(),
                config.grpc(),
                config.advertisedGrpc(),
                config.http(),
                config.advertisedHttp(),
                config.zookeeper(),
                config.hypervisor(),
                config.memoryReserve(),
                config.probes(),
                config.fencing(),
                config.hardwareWatchdog(),
                config.tls(),
                config.page(),
                config.notifications(),
                config.initialSettings(),
                config.leaseAddresses(),
                config.localFolder(),
                config.moveTargets(),
                config.maintenance());
    }

    /** Returns the node's configured name if it differs from the folder's. */
    private Optional<String> configured(AgentConfig config) {
        boolean isSame =
                config.node().equals(identity.node()) && config.cluster().equals(identity.cluster());
        return isSame ? Optional.empty() : Optional.of(config.node() + " of cluster " + config.cluster());
    }

    /** Returns a warning with renaming instructions if the configured name differs. */
    public Optional<Reason> otherName(AgentConfig config) {
        NodeId node = identity.node();
        return configured(config)
                .map(name -> Reason.of(
                        Severity.WARNING,
                        EventKind.NODE,
                        node,
                        "keeps running as " + node + " of cluster " + identity.cluster()
                                + ", whose data folder and VMs this host"
                                + " has, though its configuration says " + name + "; to rename it: drover node drain "
                                + node + " --wait, stop its agent, drover node remove " + node + ", "
                                // Voter state from one cluster is wrong in another.
                                + (config.cluster().equals(identity.cluster())
                                        ? "delete " + FolderIdentity.file(path)
                                        : "empty " + path)
                                + ", and start the agent again"));
    }

    /**
     * Returns the folder's information about its agent.
     *
     * @param config the configuration as read
     */
    public Folder folder(AgentConfig config) {
        return new Folder(
                identity.id(),
                NetworkCards.addresses(),
                false,
                0,
                identity.replaces(),
                FolderIdentity.file(path).toString(),
                configured(config));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Whether any agent has used a folder for its data. */
    public static boolean isOne(Path folder) {
        return Files.exists(folder.resolve(LOCK)) && Files.exists(FolderIdentity.file(folder));
    }
}
