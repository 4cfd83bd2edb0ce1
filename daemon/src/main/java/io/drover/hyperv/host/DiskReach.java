package io.drover.hyperv.host;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the host whether it can reach a virtual disk, since share and drive paths are meaningful only on the host. Only
 * a missing file or folder counts as unreachable. A disk that is in use exists, and access denied to the caller says
 * nothing about the host's own rights; the pre-move check and the start itself use those rights.
 */
public final class DiskReach {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReach.class);
    private static final Duration LOOK = Duration.ofSeconds(10);

    /** The image service's meaning of this code; an import returns it for a file in use. */
    private static final long FILE_NOT_FOUND = 32779;

    private static final Set<String> VIRTUAL_DISKS = Set.of("vhd", "vhdx", "avhd", "avhdx", "vhds");

    private final HostCalls calls;

    public DiskReach(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns the parent of a differencing disk, or an empty string for another disk.
     *
     * @throws HypervisorException if the host cannot read the disk now
     */
    public String parentOf(String path) {
        return settings(path).text("ParentPath").orElse("");
    }

    /**
     * Returns the bytes that a disk's guest sees.
     *
     * @throws HypervisorException if the host cannot read the disk now
     */
    public long sizeOf(String path) {
        return settings(path).uint64("MaxInternalSize").orElse(0);
    }

    private CimInstance settings(String path) {
        String what = "cannot look at the disk " + path;
        CimResult result = settingsOf(what, path);
        return result.text("SettingData")
                .map(text -> InstanceText.parse(text).instance(CimNamespace.VIRTUALIZATION))
                .orElseThrow(() -> ErrorCodes.exception(what, result));
    }

    private CimResult settingsOf(String what, String path) {
        return calls.call(
                what,
                CimInvocation.of(HostCalls.images(), "GetVirtualHardDiskSettingData")
                        .text("Path", path)
                        .build());
    }

    /** Returns whether a virtual disk is reachable; true for other file types and when unknown. */
    public boolean reaches(String path) {
        return trouble(path).filter(Kind.STORAGE_UNREACHABLE::equals).isEmpty();
    }

    /** Like {@link #reaches}, but false when unknown, as when a share does not answer. */
    public boolean finds(String path) {
        return trouble(path).filter(kind -> kind != Kind.STORAGE_LOCKED).isEmpty();
    }

    private Optional<Kind> trouble(String path) {
        String ending = path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        if (!VIRTUAL_DISKS.contains(ending)) {
            return Optional.empty();
        }
        String what = "cannot look at the disk " + path;
        try {
            CimResult result = settingsOf(what, path);
            if (result.returnValue() == FILE_NOT_FOUND) {
                return Optional.of(Kind.STORAGE_UNREACHABLE);
            }
            HostCalls.JobEnd unused = calls.end(what, result, LOOK);
            return Optional.empty();
        } catch (HypervisorException e) {
            LOG.debug("{}", e.getMessage());
            return Optional.of(e.kind());
        }
    }
}
