package io.drover.hyperv.guests;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.GuestState;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a VM that has crashed from one that somebody has shut down. Both are simply off, so only the host's log shows a
 * crash. Without that evidence the VM stays off, since its owner may be working on its disks. Thread-safe.
 */
public final class Endings {
    private static final Logger LOG = LoggerFactory.getLogger(Endings.class);

    private static final String IN_LOG = " FROM Win32_NTLogEvent WHERE Logfile='Microsoft-Windows-Hyper-V-VMMS-Admin'";

    /** The management service's event for a worker process that has quit unexpectedly. */
    private static final String CRASHES =
            "SELECT RecordNumber,InsertionStrings" + IN_LOG + " AND EventCode=14070 AND TimeGenerated>=";

    /** How much earlier than the change of state its event may be dated. */
    private static final Duration BEFORE = Duration.ofSeconds(10);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    /** How a VM's last run here has ended. */
    public enum Ending {
        /** This process has not seen it run, has stopped it, or has seen it ill. */
        UNKNOWN,
        /** It has run here, and is not off. */
        NOT_YET,
        /** It is off, and the log could not be read so far. */
        UNDECIDED,
        SHUT_DOWN,
        CRASHED
    }

    private final HostCalls calls;
    private final Map<String, Ending> endings = new ConcurrentHashMap<>();

    /** The record number of each VM's last crash, which must not also explain its next ending. */
    private final Map<String, Long> explained = new ConcurrentHashMap<>();

    /** When the log is read again for each undecided VM. Absent while it is being read. */
    private final Map<String, Deadline> retryAt = new ConcurrentHashMap<>();

    private volatile boolean isLogShown;

    public Endings(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns whether the host has shown any event of the log that tells of crashes. Until then Hyper-V must go on
     * restarting crashed VMs, because Drover would take them for shut down.
     */
    public boolean seesCrashes() {
        if (!isLogShown) {
            try {
                isLogShown = calls.hasAny(CimQuery.of(CimNamespace.CIMV2, "SELECT RecordNumber" + IN_LOG));
            } catch (CimException e) {
                LOG.debug("{}", e.getMessage());
            }
        }
        return isLogShown;
    }

    /** Applies a poll's facts. Asks the host when a VM that has run is first found off, and until it answers. */
    public Ending of(SystemFacts system) {
        String guid = system.guid();
        if (!system.illness().isEmpty()) {
            // Hyper-V turns a VM off by itself when its storage stays away.
            endings.remove(guid);
        } else if (system.state() == GuestState.RUNNING) {
            endings.put(guid, Ending.NOT_YET);
        }
        if (system.state() != GuestState.OFF) {
            return endings.containsKey(guid) ? Ending.NOT_YET : Ending.UNKNOWN;
        }
        if (endings.get(guid) == Ending.NOT_YET) {
            explain(system, Ending.NOT_YET);
        }
        Deadline due = retryAt.get(guid);
        if (due != null && due.isOver() && retryAt.remove(guid, due)) {
            // A log that hangs must not hold up every poll.
            var _ = ReadAhead.of(() -> explain(system, Ending.UNDECIDED));
        }
        return endings.getOrDefault(guid, Ending.UNKNOWN);
    }

    /** Notes that Drover stops a VM. */
    public void stops(String guid) {
        endings.remove(guid);
    }

    /** Two polls may find a VM off at the same time, and only one can use up its event. */
    private synchronized boolean explain(SystemFacts system, Ending before) {
        return endings.get(system.guid()) == before && endings.replace(system.guid(), before, read(system));
    }

    private Ending read(SystemFacts system) {
        try {
            return hasCrashed(system) ? Ending.CRASHED : Ending.SHUT_DOWN;
        } catch (HypervisorException | CimException e) {
            if (isRestartedByHost(system.guid())) {
                return Ending.SHUT_DOWN;
            }
            if (endings.get(system.guid()) == Ending.NOT_YET) {
                LOG.warn(
                        "vm {}: it is off, and the host does not say whether it has crashed: {}",
                        system.vm(),
                        e.getMessage());
            }
            retryAt.put(system.guid(), calls.timer().in(RETRY_AFTER));
            return Ending.UNDECIDED;
        }
    }

    /** Returns whether Hyper-V is known to restart the VM after a crash, as on a host that never shows its log. */
    private boolean isRestartedByHost(String guid) {
        try {
            Optional<CimInstance> settings = calls.get("the settings of a VM", HostCalls.settingsOf(guid));
            return settings.isPresent() && !AutomaticAction.RECOVERY.isDisabled(settings);
        } catch (HypervisorException | CimException e) {
            return false;
        }
    }

    private boolean hasCrashed(SystemFacts system) {
        OptionalLong crash = findCrash(system.guid(), Duration.ZERO);
        return crash.isPresent()
                && !Long.valueOf(crash.getAsLong()).equals(explained.put(system.guid(), crash.getAsLong()));
    }

    /** Returns the record number of the last crash after which a VM was found off; 0 if there was none. */
    long explainedCrash(String guid) {
        return explained.getOrDefault(guid, 0L);
    }

    /** Reads the record number of a VM's last crash, back to the given time before its last change of state. */
    OptionalLong findCrash(String guid, Duration earlier) {
        return recentCrashes(guid, earlier).stream()
                .filter(event -> event.texts("InsertionStrings").stream()
                        .anyMatch(value -> value.toUpperCase(Locale.ROOT).contains(guid)))
                .mapToLong(event -> event.uint32("RecordNumber").orElse(0))
                .max();
    }

    private List<CimInstance> recentCrashes(String guid, Duration earlier) {
        // A management service that is restarting hides the VM.
        Optional<Instant> changed = calls.get("a VM", HostCalls.vm(guid))
                .orElseThrow(() -> ErrorCodes.exception("cannot read a VM", HypervProblem.NOT_FOUND, ""))
                .instant("TimeOfLastStateChange");
        return changed.map(at -> CimQuery.of(
                        CimNamespace.CIMV2,
                        CRASHES + CimQuery.quoted(at.minus(BEFORE).minus(earlier))))
                .map(query -> calls.list("the log of Hyper-V", query))
                .orElse(List.of());
    }
}
