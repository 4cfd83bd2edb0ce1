package io.drover.hyperv.testfailover;

import io.drover.config.HypervisorConfig;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.smb.ComputerAccounts;
import io.drover.hyperv.smb.SmbFileServer;
import io.drover.hyperv.smb.SmbFileServers;
import io.drover.hyperv.smb.SrvsvcSession;
import io.drover.hyperv.smb.UncPath;
import io.drover.model.report.ClosedHandles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proves on a scratch file that this agent can close handles over SMB, and that a host's handles can be recognized. */
final class ScratchHandles {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchHandles.class);

    private final HypervisorConfig.Hyperv config;
    private final FailoverParts parts;
    private final SmbFileServers servers;

    ScratchHandles(HypervisorConfig.Hyperv config, FailoverParts parts) {
        this.config = config;
        this.parts = parts;
        this.servers = SmbFileServers.of(config);
    }

    /** Returns why {@link #closeOne} cannot be tried in a folder; empty if it can. Changes nothing. */
    String obstacle(String folder) {
        UncPath path = UncPath.of(folder).orElse(null);
        if (path == null) {
            return "the folder is not on an SMB share";
        }
        if (config.fileServers().containsKey(path.server())) {
            return path.server() + " is called over WinRM, because hypervisor.fileServers names it";
        }
        return servers.named(path.server())
                .map(server -> server.access(path.share()).detail())
                .orElseGet(() -> SmbFileServers.notConfigured(path.server()));
    }

    /**
     * Opens a new file beside a disk, and has the server close it.
     *
     * @param disk of a scratch VM that runs on this computer. Its handles are only listed
     */
    void closeOne(String disk, String computer) throws IOException {
        Set<String> holders = ConcurrentHashMap.newKeySet();
        UncPath held = UncPath.of(disk).orElseThrow();
        closeNew(ShareFiles.folderOf(disk) + "\\handle-" + UUID.randomUUID() + ".txt", (folder, open) -> {
            if (UncPath.normalize(open.path()).equals(held.onServer(folder))) {
                holders.add(open.user());
            }
        });
        if (holders.isEmpty()) {
            throw unlisted(disk);
        }
        if (holders.stream().noneMatch(user -> ComputerAccounts.matches(user, computer))) {
            throw TestFailoverFailure.hindered(
                    "the file server lists the VM's disk under the accounts " + holders + " (expected: " + computer
                            + "$); on Samba, do not map the hosts with 'force user' or 'admin users'");
        }
    }

    /**
     * Creates and opens a file, and has the server close it.
     *
     * @param listener receives the share's folder on the server and each listed handle, on other threads
     */
    void closeNew(String file, BiConsumer<String, SrvsvcSession.OpenFile> listener) throws IOException {
        UncPath scratch = UncPath.of(file).orElseThrow();
        SmbFileServer.Selection onlyScratch = folders -> open -> {
            String folder = folders.getOrDefault(scratch.share(), "");
            listener.accept(folder, open);
            return UncPath.normalize(open.path()).equals(scratch.onServer(folder));
        };
        parts.files().write(file, "A test file of drover host test-failover.\r\n");
        FileChannel handle = FileChannel.open(parts.mounts().localPath(file).orElseThrow(), StandardOpenOption.WRITE);
        ClosedHandles closed;
        try {
            closed = servers.named(scratch.server())
                    .orElseThrow()
                    .close(Set.of(scratch.share()), onlyScratch, () -> true);
        } finally {
            release(handle);
        }
        if (!closed.obstacle().isEmpty()) {
            throw TestFailoverFailure.hindered(closed.obstacle());
        }
        if (closed.count() == 0) {
            throw unlisted(file);
        }
    }

    private static TestFailoverFailure unlisted(String file) {
        return TestFailoverFailure.hindered(
                "the file server does not list the open file " + file
                        + " in its share's folder; use a path without DFS or symbolic links, whose server name resolves to all nodes of a clustered server");
    }

    private static void release(FileChannel handle) {
        try {
            handle.close();
        } catch (IOException e) {
            LOG.debug("the file server has already closed the test file", e);
        }
    }
}
