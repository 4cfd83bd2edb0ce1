package io.drover.hyperv.host;

import io.drover.hyperv.calls.DiskCodes;
import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.ErrorCodes.HostError;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.report.DiskAccess;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the host whether it can reach a virtual disk, since share and drive paths are meaningful only on the host. Only
 * success or a sharing violation shows that it can.
 */
public final class DiskReach {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReach.class);
    private static final Duration CHECK_MAX = Duration.ofSeconds(10);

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

    /** Returns whether a virtual disk is known to be reached. Other kinds of file cannot be asked for, and pass. */
    public boolean finds(String path) {
        return !isVirtualDisk(path) || access(path).isReached();
    }

    private static boolean isVirtualDisk(String path) {
        return VIRTUAL_DISKS.contains(path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    /** Looks at a file. A call that the host refuses as a whole, as for a wrong password, says nothing about it. */
    public DiskAccess access(String path) {
        if (!isVirtualDisk(path)) {
            return DiskAccess.UNKNOWN;
        }

        String what = "cannot look at the disk " + path;
        try {
            CimResult result = settingsOf(what, path);
            return result.returnValue() == HostCalls.JOB_STARTED
                    ? result.reference("Job").map(job -> outcome(what, job)).orElse(DiskAccess.UNKNOWN)
                    : DiskCodes.ofReturn(result.returnValue());
        } catch (HypervisorException e) {
            LOG.debug("{}", e.getMessage());
            return DiskCodes.of(e);
        }
    }

    private DiskAccess outcome(String what, CimReference job) {
        Deadline end = calls.timer().in(CHECK_MAX);
        JobView view = calls.poll(job);
        while (view.stage() == JobView.Stage.RUNNING) {
            calls.pause(what, end);
            view = calls.poll(job);
        }
        if (view.stage() != JobView.Stage.FAILED) {
            return view.stage() == JobView.Stage.SUCCEEDED ? DiskAccess.READ : DiskAccess.UNKNOWN;
        }
        List<HostError> errors = calls.errors(job);
        LOG.debug("{}: {}", what, errors);
        return DiskCodes.of(errors.isEmpty() ? view.asErrors() : errors);
    }
}
