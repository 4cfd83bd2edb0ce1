package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.UnheardReplicas;
import io.drover.model.NodeId;
import io.drover.model.report.CopyReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Changes which of its copies a VM's record stands for. Pure. */
public final class CopyChoices {
    private CopyChoices() {}

    /** Returns the record with all conflicting copies rejected. */
    public static VmRecord withoutConflicts(VmRecord vm, Instant now) {
        return vm.withOtherCopies(vm.otherCopies().stream()
                .map(copy -> copy.isInConflict() ? copy.in(OtherCopy.State.REJECTED, now) : copy)
                .toList());
    }

    /**
     * Returns the record in which a host's copy is the VM, and the original is a rejected copy. The host must have a current
     * {@linkplain CopyStates#report report} of it.
     */
    public static VmRecord replacedByCopy(ClusterView view, VmRecord vm, NodeId node) {
        NodeView host = view.node(node).orElseThrow();
        CopyReport report = CopyStates.report(view, vm, node).orElseThrow();
        SortedMap<NodeId, OtherCopy> others = new TreeMap<>();
        withoutConflicts(vm, view.now()).otherCopies().forEach(copy -> others.put(copy.node(), copy));
        vm.phase()
                .node()
                .ifPresent(old -> others.putIfAbsent(old, new OtherCopy(old, OtherCopy.State.REJECTED, view.now())));
        others.remove(node);
        VmRecord assigned = vm.withOtherCopies(List.copyOf(others.values()))
                .withSpec(specOfCopy(vm.spec(), host, report))
                .withDesired(report.state().isInMemory() ? DesiredState.RUNNING : vm.desired())
                .withSavedState(SavedState.UNKNOWN)
                .withDrainedFrom(Optional.empty())
                .withReplica(ReplicaRecord.NONE)
                .forgiven()
                .assignedTo(node);
        // A host deletes the saved state of a VM that is merely assigned to it.
        return report.state() == GuestState.OFF
                ? assigned
                : assigned.claimedBy(node, host.record().incarnation());
    }

    /** Returns the record in which a standby replica is the VM, and is yet to be failed over to. The old copy must be off. */
    public static VmRecord failedOverTo(ClusterView view, VmRecord vm, Replicas.Standby replica) {
        NodeId old = vm.phase().node().orElseThrow();
        NodeId target = replica.host().id();
        VmRecord next = replacedByCopy(view, vm.withSpec(specOn(replica, vm.spec())), target);
        // The old copy has stopped, so it conflicts if it ever runs in the VM's place.
        List<OtherCopy> copies = next.otherCopies().stream()
                .map(copy -> copy.node().equals(old)
                        ? copy.in(OtherCopy.State.OUTDATED, view.now()).savedIfRunning(true)
                        : copy)
                .toList();
        // The order to fail over is also one to start, even if the host of an extended replica is silent.
        return UnheardReplicas.overruled(
                view,
                next.withOtherCopies(copies)
                        .withReplica(vm.replica().failingOver())
                        .stopped(target));
    }

    /** Returns what a VM needs when it boots from a replica, which has its own memory, disks and network connections. */
    static VmSpec specOn(Replicas.Standby replica, VmSpec vm) {
        VmSpec booted = vm.atRest();
        long own = replica.replication().startupMemory();
        long memory = own > 0 && !vm.isResizePending() ? own : booted.memory();
        return booted.withMemory(memory)
                .withDisks(List.of())
                .withNetworks(replica.replication().switches())
                .withTraits(booted.traits()
                        .withStartupMemory(
                                own > 0 && booted.traits().startupMemory() > 0
                                        ? own
                                        : booted.traits().startupMemory())
                        .withMobilityLimits(List.of())
                        .withLocalBytes(0)
                        .withLocalParents(List.of()));
    }

    /** The copy counts as tied to its host until that host has described its disks. */
    private static VmSpec specOfCopy(VmSpec original, NodeView host, CopyReport report) {
        VmSpec spec = original.withDefinition(report.definition())
                .withDisks(List.of())
                .withUnleased(true)
                .withLeaseSuspended(false)
                .withTraits(VmTraits.UNKNOWN
                        .withHost(host.abilities().computer())
                        .withMobilityLimits(List.of(MobilityLimit.LOCAL_FILES)));
        // No lease covers a replica, so it must not fail over.
        return report.role().isReplica()
                ? spec.withProtectionLevel(spec.protectionLevel().atMost(ProtectionLevel.MOVED))
                        .withProtectionLevelProvisional(false)
                : spec;
    }
}
