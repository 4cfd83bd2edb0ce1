package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.ReadySign;
import io.drover.model.settings.Setting;
import io.drover.model.settings.SettingTable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A VM's hardware and settings.
 *
 * @param memory in bytes
 * @param disks in attachment order
 * @param networks names of its virtual switches
 * @param bootImage the floppy image a QEMU guest boots from; if empty, it boots from its first disk
 * @param hypervisorId its identifier in the hypervisor; empty if that is its name
 * @param definition the host path of the file to import it from after its host is lost; empty if unknown or not needed
 * @param isResizePending whether it has not run yet with the memory and processors that an operator set
 * @param machine what a QEMU guest sees; empty for the basic machine, and for other hypervisors
 * @param protectionLevel what an operator wants; {@link #effectiveLevel} is what the VM gets
 * @param isProtectionLevelProvisional whether nobody has chosen its protection level, which was the best that it could have. The cluster raises
 *     that when it can
 * @param isUnleased whether its owner's lease need not cover the guest, so that the end of that lease proves nothing
 *     about it. Anybody may set this. Only the owner clears it, after it has put the guest under its lease
 * @param isLeaseSuspended whether it is unleased only because its agent stopped in a disarmed cluster. Its host is then
 *     still set up not to start it at boot. Never true unless {@code isUnleased}
 * @param isDiscovered whether it is a role that nobody has added. Never true unless it is monitor only
 */
@RecordBuilder
public record VmSpec(
        VmId id,

        @Setting(
                label = "Memory",
                least = "1MiB",
                help = "the VM's memory; while the VM runs, it can only be set to the current amount")
        long memory,

        @Setting(
                label = "Processors",
                byDefault = "1",
                least = "1",
                help = "the number of virtual processors; can be changed only while the VM is off")
        int cpus,

        List<DiskSpec> disks,
        List<String> networks,

        @Setting(label = "Priority", byDefault = "medium", help = "the order in which VMs are started and migrated")
        Priority priority,

        @Setting(label = "Preferred owners", help = "the hosts on which the VM should run, most preferred first")
        List<NodeId> preferredOwners,

        @Setting(label = "Possible owners", help = "the hosts on which the VM may run; empty: all hosts")
        List<NodeId> possibleOwners,

        @Setting(label = "Live migration", byDefault = "true", help = "whether the VM can move without being stopped")
        boolean liveMigratable,

        @Setting(
                label = "Failback",
                byDefault = "policy",
                help = "whether the VM returns to a node that is back in service")
        FailbackMode failback,

        @Setting(
                label = "Restarts in place",
                byDefault = "3",
                help = "maximum restarts on the same host within failover.restartWindow")
        int maxRestarts,

        @Setting(
                label = "Restarts elsewhere",
                byDefault = "3",
                help = "maximum restarts on other hosts within failover.restartWindow, after those on the same host")
        int maxRelocates,

        String bootImage,
        String hypervisorId,
        String definition,

        @Setting(
                label = "Restart after a shutdown",
                byDefault = "false",
                help = "whether the VM starts again after a shutdown from inside the guest")
        boolean restartAfterShutdown,

        boolean isResizePending,

        @Setting(
                label = "Starts after",
                help = "the VMs that must be ready before this VM starts, if they are starting too")
        List<VmId> startAfter,

        @Setting(
                label = "Ready after",
                byDefault = "0s",
                most = "1h",
                help = "how long the VM must have run before the VMs that depend on it start")
        Duration readyAfter,

        @Setting(
                label = "Ready when",
                help = "an additional condition that dependent VMs wait for, for up to ten minutes")
        ReadySign readyWhen,

        @Setting(
                label = "Reset when unresponsive for",
                byDefault = "0s",
                most = "1d",
                help = "how long the guest may be unresponsive before it is reset, which counts as a restart;"
                        + " 0: never")
        Duration resetAfter,

        Optional<MachineSpec> machine,

        @Setting(
                label = "Protection level",
                byDefault = "protected",
                term = "protection",
                stored = "care",
                help = "what Drover does for the VM")
        ProtectionLevel protectionLevel,

        @Setting(
                label = "Prepared for Replica failover",
                byDefault = "false",
                help = "whether Drover, not Hyper-V, starts a replicated VM after a boot, so that its old"
                        + " copy stays off after a failover")
        boolean prepareReplica,

        @Setting(
                label = "Planned failover",
                byDefault = "false",
                help = "whether drains, evacuations and failbacks may restart a replicated VM on its replica's host,"
                        + " without losing data")
        boolean plannedFailover,

        @Setting(
                label = "Stop for maintenance",
                byDefault = "false",
                help = "whether a drain or an update may stop a role of a Windows cluster that cannot leave its host,"
                        + " in the way that it is told for immovable VMs")
        boolean stopForMaintenance,

        VmTraits traits,
        boolean isProtectionLevelProvisional,
        boolean isUnleased,
        boolean isLeaseSuspended,
        boolean isDiscovered)
        implements VmSpecBuilder.With {

    /** Orders VMs by priority, then largest memory first, then by name. */
    public static final Comparator<VmSpec> MOST_IMPORTANT_FIRST = Comparator.comparing(VmSpec::priority)
            .thenComparing(VmSpec::memory, Comparator.reverseOrder())
            .thenComparing(VmSpec::id);

    public static final SettingTable<VmSpec> SETTINGS = new SettingTable<>(VmSpec.class, "");

    private static final VmSpec DEFAULTS = SETTINGS.defaults(
            new VmId("none"),
            0L,
            List.of(),
            List.of(),
            "",
            "",
            "",
            false,
            Optional.empty(),
            VmTraits.UNKNOWN,
            false,
            false,
            false,
            false);

    public VmSpec {
        isLeaseSuspended &= isUnleased;
        isDiscovered &= protectionLevel == ProtectionLevel.WATCHED;
        disks = List.copyOf(disks);
        startAfter = List.copyOf(startAfter);
        networks = List.copyOf(networks);
        preferredOwners = List.copyOf(preferredOwners);
        possibleOwners = List.copyOf(possibleOwners);
    }

    /** Returns a VM without disks, whose other settings have their defaults. */
    public static VmSpec of(VmId id, long memory) {
        return VmSpecBuilder.builder(DEFAULTS).id(id).memory(memory).build();
    }

    /**
     * Returns a role that nobody has added, before its host has described it.
     *
     * @param memory the bytes that its guest takes; 0 if that is off
     */
    public static VmSpec ofRole(VmId id, long memory) {
        return VmSpecBuilder.builder(of(id, Math.max(memory, 1L << 20)))
                .protectionLevel(ProtectionLevel.WATCHED)
                .traits(VmTraits.UNKNOWN.withMobilityLimits(List.of(MobilityLimit.ROLE)))
                .isUnleased(true)
                .isDiscovered(true)
                .build();
    }

    /** Returns the values that differ from those of a role that nobody has added or changed, by name. */
    public Map<String, Object> choicesAsRole() {
        Map<String, Object> values = SETTINGS.values(this);
        values.entrySet()
                .removeAll(SETTINGS.values(ofRole(id, memory).withCpus(cpus)).entrySet());
        return values;
    }

    /** Returns this VM as a role that nobody has added or changed. */
    public VmSpec asDiscovered() {
        return VmSpecBuilder.builder(
                        SETTINGS.with(this, SETTINGS.values(ofRole(id, memory).withCpus(cpus))))
                .isProtectionLevelProvisional(false)
                .isUnleased(true)
                .isDiscovered(true)
                .build();
    }

    public VmSpec withOwners(List<NodeId> preferredOwners, List<NodeId> possibleOwners) {
        return VmSpecBuilder.builder(this)
                .preferredOwners(preferredOwners)
                .possibleOwners(possibleOwners)
                .build();
    }

    /** Returns a copy with the given restart limits. */
    public VmSpec withLimits(int maxRestarts, int maxRelocates) {
        return VmSpecBuilder.builder(this)
                .maxRestarts(maxRestarts)
                .maxRelocates(maxRelocates)
                .build();
    }

    public VmSpec withResizePending(boolean isResizePending) {
        return VmSpecBuilder.builder(this).isResizePending(isResizePending).build();
    }

    /** Returns a copy with the plan's disk paths. */
    public VmSpec movedTo(StoragePlan plan) {
        return VmSpecBuilder.builder(this)
                .disks(disks.stream().map(disk -> disk.movedTo(plan)).toList())
                .build();
    }

    /** Returns a copy with the hypervisor's identifier and definition. An existing identifier is kept. */
    public VmSpec knownAs(String hypervisorId, String definition) {
        return VmSpecBuilder.builder(this)
                .hypervisorId(this.hypervisorId.isEmpty() ? hypervisorId : this.hypervisorId)
                .definition(definition.isEmpty() ? this.definition : definition)
                .build();
    }

    public VmSpec withLeaseSuspended(boolean isLeaseSuspended) {
        return VmSpecBuilder.builder(this).isLeaseSuspended(isLeaseSuspended).build();
    }

    /** Whether it is unleased, but may fail over once a fencing device reports that its host is off. */
    public boolean isFreedByPowerOff() {
        return isLeaseSuspended && isProtected();
    }

    public VmSpec withUnleased(boolean isUnleased) {
        return VmSpecBuilder.builder(this).isUnleased(isUnleased).build();
    }

    public VmSpec withProtectionLevelProvisional(boolean isProtectionLevelProvisional) {
        return VmSpecBuilder.builder(this)
                .isProtectionLevelProvisional(isProtectionLevelProvisional)
                .build();
    }

    /** Returns what the cluster does for the VM: the protection level that is wanted, as far as its ties allow. */
    public ProtectionLevel effectiveLevel() {
        return protectionLevel.atMost(traits.bestProtectionLevel());
    }

    public boolean isProtected() {
        return effectiveLevel() == ProtectionLevel.PROTECTED;
    }

    /** Whether the cluster starts it on another host without being asked. */
    public boolean failsOver() {
        return isProtected() && priority != Priority.NO_AUTO_START;
    }

    /** Whether it is a role of a Windows failover cluster, which moves it and fails it over. */
    public boolean isRole() {
        return traits.mobilityLimits().contains(MobilityLimit.ROLE);
    }

    /** Returns whether another definition is known to be neither the VM's, nor an earlier or later one of it. */
    public boolean isUnrelatedTo(String other) {
        return !other.isEmpty()
                && !definition.isEmpty()
                && !definition.equalsIgnoreCase(other)
                && !DefinitionPath.areRelated(other, definition);
    }

    /** Returns whether a guest with this definition, on another host than the VM's, cannot be using the VM's files. */
    public boolean isApartFrom(String other) {
        return isUnrelatedTo(other)
                || (!other.isEmpty() && traits.mobilityLimits().contains(MobilityLimit.LOCAL_FILES));
    }

    public boolean isWatched() {
        return effectiveLevel() == ProtectionLevel.WATCHED;
    }

    /** Whether the cluster can migrate it live without moving its files. */
    public boolean movesLive() {
        return liveMigratable
                && protectionLevel != ProtectionLevel.WATCHED
                && traits.mobilityLimits().isEmpty();
    }

    /** Returns the VM as a start from its disks needs it: with its startup memory, and on any processor. */
    public VmSpec atRest() {
        if (!traits.isKnown()) {
            return this;
        }
        boolean shrinks = traits.startupMemory() > 0 && !isResizePending;
        return withMemory(shrinks ? traits.startupMemory() : memory).withTraits(traits.atRest());
    }

    /** Returns the VM as a move with this plan leaves it. Files that go along do not tie it to its host. */
    public VmSpec takingAlong(StoragePlan plan) {
        if (plan.isEmpty()) {
            return this;
        }
        List<MobilityLimit> others = traits.mobilityLimits().stream()
                .filter(mobilityLimit -> mobilityLimit != MobilityLimit.LOCAL_FILES)
                .toList();
        // A target need not reach the folder in which a disk of its own is about to be made.
        List<DiskSpec> shared = movedTo(plan).disks.stream()
                .filter(disk -> Shares.isShared(disk.path()))
                .toList();
        return withDisks(shared).withTraits(traits.withMobilityLimits(others).withLocalBytes(0));
    }

    /** Returns the VM as a live migration sees it: files in a {@link LocalFolder} go along, and need room instead. */
    public VmSpec carryingFiles() {
        boolean carries = traits.localBytes() > 0 && traits.mobilityLimits().equals(List.of(MobilityLimit.LOCAL_FILES));
        return carries ? withTraits(traits.withMobilityLimits(List.of())) : this;
    }

    /** Returns the VM as a host has to take it that it comes to in this way. */
    public VmSpec arrivingBy(MoveKind kind) {
        return switch (kind) {
            case LIVE -> carryingFiles();
            case QUICK -> this;
            case RESTART -> atRest();
        };
    }

    /** Whether it can migrate live when it has to, with its files if they are local. */
    public boolean leavesLive() {
        return carryingFiles().movesLive();
    }

    /** Whether the node is among the possible owners. */
    public boolean mayRunOn(NodeId node) {
        return possibleOwners.isEmpty() || possibleOwners.contains(node);
    }

    /**
     * Returns whether a VM with the same name may be this one.
     *
     * @param hypervisorId that VM's identifier; empty if the hypervisor uses only names
     */
    public boolean mayBe(String hypervisorId) {
        return hypervisorId.isEmpty()
                || this.hypervisorId.isEmpty()
                || hypervisorId.equalsIgnoreCase(this.hypervisorId);
    }
}
