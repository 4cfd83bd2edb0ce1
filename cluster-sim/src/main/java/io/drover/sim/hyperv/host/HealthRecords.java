package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A host's event logs, and the health of its own disk. Both outlast a reboot. Used under the site's lock. */
public final class HealthRecords {
    private static final String VMMS_LOG = "Microsoft-Windows-Hyper-V-VMMS-Admin";
    private static final String VMMS = "Microsoft-Windows-Hyper-V-VMMS";
    private static final String AUDITING = "Microsoft-Windows-Security-Auditing";
    private static final long ERROR = 1;
    private static final long INFORMATION = 3;
    private static final long IN_A_POOL = 2;
    private static final long INSUFFICIENT_CAPACITY = 7;

    private record Entry(String log, String source, long code, List<String> values, Instant at, boolean isError) {
        Entry(String log, String source, long code, List<String> values, Instant at) {
            this(log, source, code, values, at, false);
        }
    }

    private final EmulatedHost host;
    private final List<Entry> entries = new ArrayList<>();
    private long diskHealth;
    private boolean isDiskInPool;
    private boolean showsVmmsLog = true;

    HealthRecords(EmulatedHost host) {
        this.host = host;
        // The management service has started.
        entries.add(new Entry(VMMS_LOG, VMMS, 14094, List.of(), Instant.EPOCH));
        // Windows is starting up.
        entries.add(new Entry("Security", AUDITING, 4608, List.of(), Instant.EPOCH));
    }

    /** Logs an event that happened some time ago. */
    public void add(String source, long code, Duration ago) {
        add(source, code, ago, true);
    }

    /** Logs an error, or a piece of information. */
    public void add(String source, long code, Duration ago, boolean isError) {
        entries.add(new Entry("System", source, code, List.of(), host.now().minus(ago), isError));
    }

    /** Logs a successful logon in the Security log. */
    public void addLogon() {
        entries.add(new Entry("Security", AUDITING, 4624, List.of(), host.now()));
    }

    /** Logs that a VM's worker process has quit unexpectedly. */
    void addCrash(Vm vm) {
        entries.add(new Entry(VMMS_LOG, VMMS, 14070, List.of(vm.name(), vm.id()), host.now(), true));
    }

    /** Makes this a host without the registry key by which WMI finds the log of Hyper-V's management service. */
    public void hideVmmsLog() {
        showVmmsLog(false);
    }

    void showVmmsLog(boolean isShown) {
        showsVmmsLog = isShown;
    }

    /** Sets the disk's HealthStatus: 0 healthy, 1 warning, 2 unhealthy, 5 unknown. */
    public void setDiskHealth(long status) {
        diskHealth = status;
    }

    /** Puts the disk into a storage pool of this host alone, or takes it out. */
    public void setDiskInPool(boolean isInPool) {
        isDiskInPool = isInPool;
    }

    /** Each log counts its own entries. */
    List<CimObject> events(SchemaClass type) {
        Map<String, Long> counts = new HashMap<>();
        String message = new Texts(host.site().language()).text("hardware");
        List<CimObject> all = new ArrayList<>();
        for (Entry entry : entries) {
            if (showsVmmsLog || !entry.log().equals(VMMS_LOG)) {
                all.add(new CimObject(type)
                        .with("Logfile", entry.log())
                        .with("InsertionStrings", entry.values())
                        .with("RecordNumber", counts.merge(entry.log(), 1L, Long::sum))
                        .with("SourceName", entry.source())
                        .with("EventCode", entry.code())
                        .with("EventType", entry.isError() ? ERROR : INFORMATION)
                        .with("Message", message)
                        .with("TimeGenerated", entry.at()));
            }
        }
        return all;
    }

    /** Each node of a Windows cluster lists the disks of the whole pool, after its own. */
    List<CimObject> disks(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        all.add(disk(type, host.hostName(), 0, diskHealth, isDiskInPool));
        all.addAll(new PoolObjects(host).disks(type));
        return all;
    }

    static CimObject disk(SchemaClass type, String owner, int number, long health, boolean isInPool) {
        return new CimObject(type)
                .with("ObjectId", Switches.id(owner, "disk " + number))
                .with("CannotPoolReason", List.of(isInPool ? IN_A_POOL : INSUFFICIENT_CAPACITY))
                .with("DeviceId", Integer.toString(number))
                .with("FriendlyName", "Emulated disk")
                .with("HealthStatus", health);
    }
}
