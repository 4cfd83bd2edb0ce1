package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import io.drover.sim.hyperv.storage.Sharing;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A virtual machine as one host sees it. Not thread-safe. */
public final class Vm {
    static final int RESOURCE_DISK = 31;
    static final String DISK = "Microsoft:Hyper-V:Virtual Hard Disk";
    static final String CONNECTION = "Msvm_EthernetPortAllocationSettingData";
    static final String ISO = "Microsoft:Hyper-V:Virtual CD/DVD Disk";

    private final String id;
    CimObject settings;
    final List<CimObject> resources = new ArrayList<>();
    final List<VmCheckpoint> checkpoints = new ArrayList<>();

    /** Where an import has found the files of checkpoints, by their IDs. */
    final Map<String, String> checkpointFolders = new HashMap<>();

    /** The disks that deleted checkpoints had frozen. */
    final List<String> pendingMerges = new ArrayList<>();

    boolean areMergesSuspended;
    final List<String> referencePoints = new ArrayList<>();

    /** What all registrations with the same data share. A restored copy has the VM's ID, but not this. */
    String lineage = VmForms.newGuid();

    /** Whether DefineSystem or a test failover has made it, so that its removal is no loss. */
    boolean isDefinedByCaller;

    boolean hasOutlivedRemoval;
    final List<Path> openDisks = new ArrayList<>();

    /** Whether the file server has closed the disks under its guest. */
    boolean hasLostDisks;

    /** How the host has opened its definition. */
    Sharing heldAs = Sharing.FREE;

    /** When the file server closes its files; empty while the host reaches them. */
    Optional<Instant> handlesEndAt = Optional.empty();

    /** The guardians that can open its TPM, its owner first. */
    final List<String> guardians = new ArrayList<>();

    /** Whether its configuration says that it is a role of a Windows cluster. */
    boolean isMarkedClustered;

    Relationship replication = new Relationship();

    /** Since when its storage has not answered. */
    Optional<Instant> stalledSince = Optional.empty();

    boolean isPlanned;
    EnabledState state = EnabledState.OFF;
    Instant stateSince = Instant.EPOCH;
    Instant configuredAt = Instant.EPOCH;
    Optional<GuestMemory> guest = Optional.empty();
    /** The operation in progress, as the second value of OperationalStatus; 0 for none. */
    int operation;
    /** Whether its definition is missing or another host's, so that it can only be removed. */
    boolean isBroken;

    /** The file the VM was imported from; empty if it was not imported. */
    String importedFrom = "";

    /** Whether its processors run. They go on until a pause or turn-off is complete. */
    boolean isExecuting;

    boolean isShuttingDown;
    boolean isLocked;

    /** Whether it was in memory when its host lost power. */
    boolean wasRunning;

    /** When its automatic start is due; empty if none is waiting. */
    Optional<Instant> startsAt = Optional.empty();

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

    public Instant stateSince() {
        return stateSince;
    }

    public boolean isPlanned() {
        return isPlanned;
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

    /** Returns its resources, and for a planned VM those of its checkpoints, which Hyper-V validates too. */
    Stream<CimObject> configurableResources() {
        return Stream.concat(
                resources.stream(),
                checkpoints.stream().filter(_ -> isPlanned).flatMap(each -> each.resources().stream()));
    }

    List<String> isoPaths() {
        return configurableResources()
                .filter(each -> each.text("ResourceSubType").equals(ISO))
                .flatMap(each -> each.texts("HostResource").stream())
                .toList();
    }

    List<String> diskPaths() {
        return pathsOf(disks());
    }

    /** Returns its own disks, those of its checkpoints, and those that wait to be merged. */
    List<String> allDiskPaths() {
        List<String> all = new ArrayList<>(diskPaths());
        checkpoints.forEach(each -> all.addAll(each.diskPaths()));
        all.addAll(pendingMerges);
        return all;
    }

    static List<String> pathsOf(List<CimObject> disks) {
        return disks.stream()
                .flatMap(each -> each.texts("HostResource").stream())
                .toList();
    }

    static void replacePaths(List<CimObject> disks, UnaryOperator<String> how) {
        disks.forEach(disk -> disk.with(
                "HostResource", disk.texts("HostResource").stream().map(how).toList()));
    }

    void replaceDisks(UnaryOperator<String> how) {
        replacePaths(disks(), how);
        replaceFrozenDisks(how);
    }

    void replaceFrozenDisks(UnaryOperator<String> how) {
        checkpoints.forEach(each -> replacePaths(each.disks(), how));
        pendingMerges.replaceAll(how);
    }

    /** Returns the checkpoints whose files an import has not found. */
    List<VmCheckpoint> missingCheckpoints() {
        return checkpoints.stream()
                .filter(each -> !importedFrom.isEmpty() && !checkpointFolders.containsKey(each.id()))
                .toList();
    }

    /** Returns whether its automatic start action applies: 3 starts it if it was running, and 4 always. */
    boolean startsWithHost() {
        long action = settings.number("AutomaticStartupAction");
        return action == 4 || (action == 3 && wasRunning);
    }

    Duration startDelay() {
        return (Duration) settings.value("AutomaticStartupActionDelay").orElse(Duration.ZERO);
    }

    boolean hasTpm() {
        return resources(Fittings.SECURITY).stream().anyMatch(each -> each.truth("TpmEnabled"));
    }

    /** Returns the path of the configuration file. */
    String configuration() {
        return settings.text("ConfigurationDataRoot") + "\\" + settings.text("ConfigurationFile");
    }

    String guestState() {
        return settings.text("GuestStateDataRoot") + "\\" + settings.text("GuestStateFile");
    }

    String savedMemory() {
        return VmcxFile.withStates(configuration()).get(2);
    }

    /** Returns the paths of its definition, guest state and saved memory. */
    List<String> files() {
        return List.of(configuration(), guestState(), savedMemory());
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

    /** Takes over what another VM's configuration has beside its settings and resources, as a host sees it. */
    void inherit(Vm other, EmulatedHost host) {
        replace(
                checkpoints,
                other.checkpoints.stream().map(each -> Copies.moved(each, host)).toList());
        replace(guardians, other.guardians);
        replace(pendingMerges, other.pendingMerges);
        replace(referencePoints, other.referencePoints);
        areMergesSuspended = other.areMergesSuspended;
        isMarkedClustered = other.isMarkedClustered;
        isDefinedByCaller = other.isDefinedByCaller;
        lineage = other.lineage;
    }

    /** Takes over the whole configuration of another VM, which is not used afterwards. */
    void redefine(Vm other, EmulatedHost host) {
        settings = other.settings;
        replace(resources, other.resources);
        inherit(other, host);
    }

    private static <T> void replace(List<T> list, List<T> contents) {
        list.clear();
        list.addAll(contents);
    }

    void become(EnabledState next, Instant now) {
        isExecuting = next == EnabledState.RUNNING
                || (isExecuting && (next == EnabledState.PAUSING || next == EnabledState.STOPPING));
        state = next;
        stateSince = now;
        settings.with("IsSaved", next == EnabledState.SAVED);
    }
}
