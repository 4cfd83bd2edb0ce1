package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A virtual machine as one host sees it. Not thread-safe. */
public final class Vm {
    static final int RESOURCE_DISK = 31;
    static final String DISK = "Microsoft:Hyper-V:Virtual Hard Disk";
    static final String ISO = "Microsoft:Hyper-V:Virtual CD/DVD Disk";

    private final String id;
    CimObject settings;
    final List<CimObject> resources = new ArrayList<>();
    final List<CimObject> checkpoints = new ArrayList<>();

    /** The IDs of the checkpoints whose files an import has not found. */
    final List<String> missingCheckpoints = new ArrayList<>();

    /** The guardians that can open its TPM, its owner first. */
    final List<String> guardians = new ArrayList<>();

    /** Whether its configuration says that it is a role of a Windows cluster. */
    boolean isMarkedClustered;

    /** 0 for none, 1 for a primary, 2 for a replica and 3 for a test of one. */
    long replicationMode;

    /** Since when its storage has not answered. */
    Optional<Instant> stalledSince = Optional.empty();

    boolean isPlanned;
    EnabledState state = EnabledState.OFF;
    Instant stateSince = Instant.EPOCH;
    Instant configuredAt = Instant.EPOCH;
    Optional<GuestMemory> guest = Optional.empty();
    /** The operation in progress, as the second value of OperationalStatus; 0 for none. */
    int operation;
    /** Whether another host has the VM's files open, so that it can only be removed. */
    boolean isBroken;

    /** The file the VM was imported from; empty if it was not imported. */
    String importedFrom = "";

    /** Whether its processors run. They go on until a pause or turn-off is complete. */
    boolean isExecuting;

    boolean isShuttingDown;
    boolean isLocked;
    long processId;
    /** The processor features the guest saw when it started. */
    long features;

    Vm(String id, CimObject settings) {
        this.id = id;
        this.settings = settings;
    }

    /** Returns the ID, in upper case. */
    public String id() {
        return id;
    }

    /** Returns the display name. */
    public String name() {
        return settings.text("ElementName");
    }

    public EnabledState state() {
        return state;
    }

    SchemaClass type(Schema schema) {
        return schema.get(Schema.VIRTUALIZATION, isPlanned ? "Msvm_PlannedComputerSystem" : "Msvm_ComputerSystem");
    }

    List<CimObject> resources(String className) {
        return resources.stream()
                .filter(each -> each.type().name().equals(className))
                .toList();
    }

    static boolean isShared(CimObject disk) {
        return disk.truth("PersistentReservationsSupported");
    }

    /** Returns the virtual hard disks that no other VM has. */
    List<CimObject> disks() {
        return resources("Msvm_StorageAllocationSettingData").stream()
                .filter(each -> each.text("ResourceSubType").equals(DISK) && !isShared(each))
                .toList();
    }

    List<String> isoPaths() {
        return resources("Msvm_StorageAllocationSettingData").stream()
                .filter(each -> each.text("ResourceSubType").equals(ISO))
                .flatMap(each -> each.texts("HostResource").stream())
                .toList();
    }

    List<String> diskPaths() {
        return disks().stream()
                .flatMap(each -> each.texts("HostResource").stream())
                .toList();
    }

    /** Returns the path of the configuration file. */
    String configuration() {
        return settings.text("ConfigurationDataRoot") + "\\" + settings.text("ConfigurationFile");
    }

    /** Returns the path of a planned VM's definition, which is still where it was imported from. */
    String definition() {
        return importedFrom.isEmpty() ? configuration() : importedFrom;
    }

    boolean hasDynamicMemory() {
        return resources("Msvm_MemorySettingData").stream().anyMatch(each -> each.truth("DynamicMemoryEnabled"));
    }

    /** Returns the MiB that it takes now, or starts with. */
    long memory() {
        return guest.map(each -> each.assigned).filter(mib -> mib > 0).orElseGet(this::startupMemory);
    }

    private long startupMemory() {
        return resources("Msvm_MemorySettingData").stream()
                .mapToLong(each -> each.number("VirtualQuantity"))
                .sum();
    }

    long processors() {
        return resources("Msvm_ProcessorSettingData").stream()
                .mapToLong(each -> each.number("VirtualQuantity"))
                .sum();
    }

    /** Takes over what another VM's configuration has beside its objects. */
    void inherit(Vm other) {
        guardians.addAll(other.guardians);
        isMarkedClustered = other.isMarkedClustered;
    }

    void become(EnabledState next, Instant now) {
        isExecuting = next == EnabledState.RUNNING
                || (isExecuting && (next == EnabledState.PAUSING || next == EnabledState.STOPPING));
        state = next;
        stateSince = now;
        settings.with("IsSaved", next == EnabledState.SAVED);
    }
}
