package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Releases the VMs of nodes that are fenced or have left, as far as the {@link FencingRule} allows.
 * A released VM has no owner ({@code Stopped}). If it should run, the
 * same round assigns it to another node under the normal start rules, or it waits if there is none.
 *
 * <p>The end of a lease proves nothing about an {@linkplain io.drover.model.vm.VmSpec#isUnleased unleased} guest, and a
 * host without power may boot and start it. Such a VM stays with its node unless an operator confirms that it is off.
 * If its lease is only {@linkplain io.drover.model.vm.VmSpec#isLeaseSuspended suspended}, no boot starts it, so a fencing
 * device's report is enough. That report must be current, because somebody may later boot the host and start the VM.
 *
 * <p>Each write succeeds only if the records of the gone nodes it relies on are unchanged. A node that has rejoined in
 * the meantime keeps its VMs.
 *
 * <p>Source and target own a migrating VM jointly. If both are gone, it is released. If only the source is gone, the
 * target decides: it either commits or notes that it holds no copy, and the note releases the VM. If only the target is
 * gone, the coordinator cannot tell whether the guest had left. It writes the note for the target as
 * {@link MigrationResult.Outcome#LOST}, because the guest may have run there. The source then takes back a guest that
 * is still running and gives up one that has left.
 */
public final class Failover {
    private Failover() {}

    public static void release(Round round) {
        ClusterView view = round.view();
        if (!round.isEnabled()) {
            return;
        }
        Map<NodeId, SilentHost> gone = new HashMap<>();
        // The records are written in this order, and a host begins with the VMs that it hears of first.
        Set<VmRecord> owned = new TreeSet<>(
                Comparator.comparing((VmRecord vm) -> vm.spec().priority()).thenComparing(VmRecord::id));
        for (NodeView node : view.nodes().values()) {
            if (NodeStates.isGone(node.record()) && !view.vms().on(node.id()).isEmpty()) {
                gone.put(node.id(), new SilentHost(view, node));
                owned.addAll(view.vms().on(node.id()));
            }
        }
        for (VmRecord vm : owned) {
            if (round.vm(vm.id()).filter(vm::equals).isPresent()) {
                release(
                        round,
                        vm,
                        vm.phase().nodes().stream()
                                .filter(node -> gone.containsKey(node)
                                        && gone.get(node).mayRelease(vm)
                                        && !gone.get(node).yieldsToOtherVm(vm))
                                .collect(Collectors.toSet()));
            }
        }
    }

    /** Returns whether a VM would stay with its owner even after a power-off. */
    static boolean staysWithOwner(ClusterView view, NodeRecord owner, VmRecord vm) {
        // The owner of a released VM would turn off its paused guest, which an operator may yet choose.
        return vm.isBlockedByCopy() || ShutdownStay.staysWith(view, owner, vm);
    }

    private static void release(Round round, VmRecord vm, Set<NodeId> gone) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            migrating(round, vm, migrating, gone);
            return;
        }
        NodeId owner = vm.phase().node().orElseThrow();
        if (gone.contains(owner)
                && !staysWithOwner(
                        round.view(), round.view().node(owner).orElseThrow().record(), vm)) {
            give(round, vm, owner, Set.of(owner), owner + " is gone");
        }
    }

    private static void migrating(Round round, VmRecord vm, Phase.Migrating migrating, Set<NodeId> gone) {
        NodeId source = migrating.source();
        NodeId target = migrating.target();
        Optional<MigrationResult> note = vm.lastMigration().filter(last -> isOf(last, migrating));
        if (gone.contains(source) && gone.contains(target)) {
            give(round, vm, source, Set.of(source, target), source + " and " + target + " are gone");
        } else if (gone.contains(source) && note.isPresent()) {
            round.keepMemory(vm.id(), target);
            give(round, vm, source, Set.of(source), source + " is gone and " + target + " has no copy of it");
        } else if (gone.contains(target) && note.isEmpty()) {
            String text = "node " + target + " is gone";
            round.put(
                    vm.withLastMigration(
                            MigrationResult.notMoved(migrating, MigrationResult.Outcome.LOST, text, "", true)),
                    Set.of(target),
                    Reason.of(Severity.WARNING, EventKind.MIGRATION, vm.id(), "does not arrive: " + text)
                            .in(migrating.operation()));
        }
    }

    /** Returns whether the result is the target's note that it holds no copy from this attempt and never will. */
    private static boolean isOf(MigrationResult result, Phase.Migrating migrating) {
        return result.operation().equals(migrating.operation())
                && result.attempt() == migrating.attempt()
                && result.source().equals(migrating.source())
                && result.target().equals(migrating.target())
                && result.outcome() != MigrationResult.Outcome.SUCCEEDED;
    }

    private static void give(Round round, VmRecord vm, NodeId lastOwner, Set<NodeId> standsOn, String why) {
        VmRecord free = vm.phase() instanceof Phase.Migrating ? vm.lostOnItsWay(lastOwner) : vm.stopped(lastOwner);
        if (vm.spec().isRole()) {
            // RoleNotes tells its failover.
            round.put(
                    free,
                    standsOn,
                    Reason.of(Severity.INFO, EventKind.VM, vm.id(), "is left to its Windows cluster: " + why));
            return;
        }
        boolean wasRunning = vm.desired() == DesiredState.RUNNING && !(vm.phase() instanceof Phase.Assigned);
        if (wasRunning) {
            free = free.withFailure(VmFailure.failover(round.view().now(), lastOwner, free.generation()));
        }
        boolean isUnsaved = vm.stopRequest()
                        .filter(request -> request.way() == StopRequest.Way.SAVE)
                        .isPresent()
                && vm.savedState().keeper().isEmpty();
        if (isUnsaved) {
            free = free.withMemoryLost();
        }
        boolean isManual =
                vm.spec().priority() == Priority.NO_AUTO_START || !vm.spec().isProtected();
        String what = vm.desired() == DesiredState.OFF
                ? "is off"
                : isManual ? "has no owner, and only an operator starts it" : "has no owner";
        EventKind kind = vm.desired() == DesiredState.OFF ? EventKind.VM : EventKind.VM_LOST_ITS_HOST;
        round.put(
                free,
                standsOn,
                Reason.of(Severity.WARNING, kind, vm.id(), what + ": " + why).on(lastOwner));
    }
}
