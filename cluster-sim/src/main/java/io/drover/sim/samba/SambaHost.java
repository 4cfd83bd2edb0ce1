package io.drover.sim.samba;

import com.hierynomus.msdtyp.AccessMask;
import com.hierynomus.mserref.NtStatus;
import com.hierynomus.mssmb2.SMB2CreateDisposition;
import com.hierynomus.mssmb2.SMB2ShareAccess;
import com.hierynomus.mssmb2.SMBApiException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;

/** One client of a {@link SambaServer}, with its own link, computer account, SMB 3 connection and mount. Thread-safe. */
public final class SambaHost {
    private final String name;
    private final HostLink link;
    private final HostConnection connection;
    private final ShareMount fileSystem;
    private final Path mount;
    private final boolean hasLeases;

    SambaHost(String name, HostLink link, LockRegions regions, Path mount, boolean hasLeases) {
        this.name = name;
        this.link = link;
        this.mount = mount;
        this.hasLeases = hasLeases;
        connection = new HostConnection(name + "$", link.hostAddress(), link.serverAddress());
        // Connects now, so that a failed logon is reported by the start.
        connection.run(share -> {});
        fileSystem = new ShareMount(connection, regions);
        fileSystem.start(mount);
    }

    public String name() {
        return name;
    }

    /** Returns the IP address that the server sees. */
    public String address() {
        return link.hostAddress();
    }

    /** Returns the server's IP address on this host's link. All connections to it share the link's faults. */
    public String serverAddress() {
        return link.serverAddress();
    }

    /** Returns the root of the share, as this host's programs see it. */
    public Path mount() {
        return mount;
    }

    /** Returns the prefix for a command that is to see this host's mount in an existing folder. */
    public List<String> commandPrefix(Path at) {
        return List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --no-canonicalize --bind \"$0\" \"$1\" && shift && exec \"$@\"",
                mount.toString(),
                at.toString());
    }

    /**
     * Opens a file and keeps it open, with a lease if the settings say so. Blocks while the share hangs.
     *
     * @param path relative to the share
     * @throws SMBRuntimeException if the server refuses, or the host has no power
     */
    public SmbHandle hold(String path, OpenMode mode) {
        return connection.call(share -> new SmbHandle(connection, share, path, mode, hasLeases));
    }

    /**
     * Tries to open a file for writing, and returns whether that is a sharing violation. Like every refused open, it
     * breaks the holder's lease. Blocks while the share hangs.
     *
     * @throws SMBRuntimeException if the open fails for another reason
     */
    public boolean isInUse(String path) {
        try {
            connection.run(share -> share.open(
                            path,
                            EnumSet.of(AccessMask.GENERIC_WRITE),
                            null,
                            SMB2ShareAccess.ALL,
                            SMB2CreateDisposition.FILE_OPEN,
                            null)
                    .close());
            return false;
        } catch (SMBApiException e) {
            if (e.getStatus() == NtStatus.STATUS_SHARING_VIOLATION) {
                return true;
            }
            throw e;
        }
    }

    /** Returns whether the host has power and its share does not hang. */
    public boolean reachesServer() {
        return connection.isUsable();
    }

    /** Drops or restores the link's packets. Meanwhile calls block without a time limit, as on a hard mount. */
    public synchronized void setHanging(boolean isHanging) {
        if (isHanging) {
            connection.suspend();
            link.setDropping(true);
        } else {
            link.setDropping(!connection.isEnabled());
            connection.resume();
        }
    }

    /** Limits the link in each direction; 0 removes the limit. */
    public synchronized void setRate(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("rate: " + bytesPerSecond + " (expected: >= 0)");
        }
        link.setRate(bytesPerSecond);
    }

    /**
     * Drops the host's packets, so that the server keeps its handles, and fails all its calls. Call it before waiting for
     * killed processes: they cannot exit while they are blocked in the mount.
     */
    public synchronized void powerOff() {
        link.setDropping(true);
        connection.disable();
    }

    /** Ends the session that the server may have kept, and lets the host connect again. */
    public synchronized void powerOn() {
        if (!connection.isEnabled()) {
            link.resetConnections();
            link.setDropping(connection.isSuspended());
            connection.enable();
        }
    }

    /** Returns how much file data has been read through the mount. */
    public long bytesRead() {
        return fileSystem.bytesRead();
    }

    /** Returns how much file data has been written through the mount. */
    public long bytesWritten() {
        return fileSystem.bytesWritten();
    }

    void disconnect() {
        connection.disable();
    }
}
