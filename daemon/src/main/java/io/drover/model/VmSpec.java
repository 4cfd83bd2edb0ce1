package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A VM's hardware and policies.
 *
 * @param memory in bytes; at least 1 MiB
 * @param cpus virtual processors; at least 1
 * @param disks in attachment order
 * @param networks names of its virtual switches
 * @param priority the order of starting and moving
 * @param preferredOwners best first
 * @param possibleOwners empty means any node
 * @param liveMigratable whether it can move without stopping
 * @param failback how it returns to a node that is back in service
 * @param maxRestarts restarts in place within the restart window before it counts as failed; at least 0
 * @param maxRelocates restarts on another node within the restart window after those in place have failed; at least 0
 * @param bootImage the floppy image a QEMU guest boots from; if empty, it boots from its first disk
 * @param hypervisorId its identifier in the hypervisor; empty if that is its name
 * @param definition the host path of the file to import it from after its host is lost; empty if unknown or not needed
 * @param restartAfterShutdown whether it is restarted after a shutdown from inside, rather than left off
 * @param isResizePending whether it has not run yet with the memory and processors that an operator set
 * @param startAfter the VMs that must be ready before it starts, if they are starting or waiting to start
 * @param readyAfter how long it must have run to count as ready; up to an hour
 * @param machine what a QEMU guest sees; empty for the basic machine, and for other hypervisors
 */
@RecordBuilder
public record VmSpec(
        VmId id,
        long memory,
        int cpus,
        List<DiskSpec> disks,
        List<String> networks,
        Priority priority,
        List<NodeId> preferredOwners,
        List<NodeId> possibleOwners,
        boolean liveMigratable,
        FailbackMode failback,
        int maxRestarts,
        int maxRelocates,
        String bootImage,
        String hypervisorId,
        String definition,
        boolean restartAfterShutdown,
        boolean isResizePending,
        List<VmId> startAfter,
        Duration readyAfter,
        Optional<MachineSpec> machine) {

    /** Orders VMs by priority, then largest memory first, then by name. */
    public static final Comparator<VmSpec> MOST_IMPORTANT_FIRST = Comparator.comparing(VmSpec::priority)
            .thenComparing(VmSpec::memory, Comparator.reverseOrder())
            .thenComparing(VmSpec::id);

    /** The default limit for restarts on other nodes. */
    public static final int DEFAULT_RELOCATES = 3;

    private static final long LEAST_MEMORY = 1L << 20;

    /**
     * Copies the lists and checks the ranges.
     *
     * @throws IllegalArgumentException if a value is out of its range
     */
    public VmSpec {
        if (memory < LEAST_MEMORY) {
            throw new IllegalArgumentException(
                    "memory of VM '" + id + "': " + memory + " bytes (expected: at least 1 MiB)");
        }
        if (cpus < 1) {
            throw new IllegalArgumentException("cpus of VM '" + id + "': " + cpus + " (expected: at least 1)");
        }
        if (maxRestarts < 0) {
            throw new IllegalArgumentException(
                    "maxRestarts of VM '" + id + "': " + maxRestarts + " (expected: at least 0)");
        }
        if (maxRelocates < 0) {
            throw new IllegalArgumentException(
                    "maxRelocates of VM '" + id + "': " + maxRelocates + " (expected: at least 0)");
        }
        if (readyAfter.isNegative() || readyAfter.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException(
                    "readyAfter of VM '" + id + "': " + readyAfter.toSeconds() + " s (expected: 0s to 1h)");
        }
        disks = List.copyOf(disks);
        startAfter = List.copyOf(startAfter);
        networks = List.copyOf(networks);
        preferredOwners = List.copyOf(preferredOwners);
        possibleOwners = List.copyOf(possibleOwners);
    }

    /** Creates a specification whose definition file is not known yet. */
    public VmSpec(
            VmId id,
            long memory,
            int cpus,
            List<DiskSpec> disks,
            List<String> networks,
            Priority priority,
            List<NodeId> preferredOwners,
            List<NodeId> possibleOwners,
            boolean liveMigratable,
            FailbackMode failback,
            int maxRestarts,
            int maxRelocates,
            String bootImage,
            String hypervisorId) {
        this(
                id,
                memory,
                cpus,
                disks,
                networks,
                priority,
                preferredOwners,
                possibleOwners,
                liveMigratable,
                failback,
                maxRestarts,
                maxRelocates,
                bootImage,
                hypervisorId,
                "",
                false,
                false,
                List.of(),
                Duration.ZERO,
                Optional.empty());
    }

    /** A VM with one processor, no disks and the default policies. */
    public static VmSpec of(VmId id, long memory) {
        return new VmSpec(
                id,
                memory,
                1,
                List.of(),
                List.of(),
                Priority.MEDIUM,
                List.of(),
                List.of(),
                true,
                FailbackMode.POLICY,
                3,
                DEFAULT_RELOCATES,
                "",
                "");
    }

    public VmSpec withPriority(Priority priority) {
        return VmSpecBuilder.builder(this).priority(priority).build();
    }

    public VmSpec withOwners(List<NodeId> preferredOwners, List<NodeId> possibleOwners) {
        return VmSpecBuilder.builder(this)
                .preferredOwners(preferredOwners)
                .possibleOwners(possibleOwners)
                .build();
    }

    public VmSpec withLiveMigratable(boolean liveMigratable) {
        return VmSpecBuilder.builder(this).liveMigratable(liveMigratable).build();
    }

    public VmSpec withFailback(FailbackMode failback) {
        return VmSpecBuilder.builder(this).failback(failback).build();
    }

    /** Returns a copy with the given restart limits. */
    public VmSpec withLimits(int maxRestarts, int maxRelocates) {
        return VmSpecBuilder.builder(this)
                .maxRestarts(maxRestarts)
                .maxRelocates(maxRelocates)
                .build();
    }

    public VmSpec withRestartAfterShutdown(boolean restartAfterShutdown) {
        return VmSpecBuilder.builder(this)
                .restartAfterShutdown(restartAfterShutdown)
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
