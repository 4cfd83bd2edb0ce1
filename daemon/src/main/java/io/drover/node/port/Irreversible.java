package io.drover.node.port;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.DiskFile;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.hypervisor.ScratchRemovals;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The one place that does what cannot be undone. Each act takes its evidence, and is told with it before it begins.
 * {@code IrreversibleTest} keeps all other code from these calls of the ports. Thread-safe.
 */
public final class Irreversible implements ScratchRemovals {
    private final Log log;

    public Irreversible(Log log) {
        this.log = log;
    }

    /**
     * See {@link Guests#shutDown}.
     *
     * @param grounds empty if the request is repeated, and they have been told
     */
    public CompletionStage<ShutdownProgress> shutDown(
            Guests guests, NodeId host, VmId vm, Duration wait, Permit permit, Optional<Grounds> grounds) {
        grounds.ifPresent(why -> log.tell(
                Reason.of(Severity.INFO, EventKind.VM, vm, "is asked to shut down on " + host + ": " + why.text())
                        .on(host)
                        .restingOn(why)));
        return guests.shutDown(vm, wait, permit);
    }

    /** See {@link Guests#turnOff}. */
    public CompletionStage<Void> turnOff(Guests guests, NodeId host, VmId vm, Permit permit, Grounds grounds) {
        Reason reason = switch (grounds) {
            case OTHER_OWNER, OWNER_HAS_IT, LEFT_BY_MOVE ->
                Reason.of(
                        Severity.ERROR,
                        EventKind.VM,
                        vm,
                        "a copy that must not run here is turned off: " + grounds.text());
            default ->
                Reason.of(
                        grounds == Grounds.STOP_REQUESTED ? Severity.INFO : Severity.WARNING,
                        EventKind.VM,
                        vm,
                        "is powered off on " + host + ": " + grounds.text());
        };
        log.tell(reason.on(host).restingOn(grounds));
        return guests.turnOff(vm, permit);
    }

    /**
     * Turns a guest off for the lease, and returns whether a request was sent. Its process is ended if possible, because
     * Hyper-V refuses a turn-off while a VM is pausing, and may be what hangs.
     *
     * @param host empty in the watchdog process, whose own log gets the act
     * @param isRepeated whether the grounds have been told
     */
    public CompletionStage<Boolean> kill(
            ForcedStops stops, Optional<NodeId> host, VmId vm, Grounds grounds, boolean isRepeated, Permit permit) {
        if (!isRepeated) {
            host.ifPresentOrElse(
                    node -> log.tell(Reason.of(
                                    Severity.WARNING,
                                    EventKind.VM_TURNED_OFF_FOR_LEASE,
                                    vm,
                                    "is turned off on " + node + ": " + grounds.text())
                            .on(node)
                            .restingOn(grounds)),
                    () -> tell(Severity.ERROR, EventKind.GUARD, "guard", "vm " + vm + " is turned off", grounds));
        }
        return stops.endProcess(vm, permit)
                .thenCompose(hasEnded -> hasEnded
                        ? CompletableFuture.completedStage(true)
                        : stops.turnOff(vm, grounds == Grounds.DISKS_WANTED, permit));
    }

    /** See {@link Guests#forget}. */
    public CompletionStage<Void> forget(Guests guests, VmId vm, Grounds grounds) {
        tell(Severity.INFO, EventKind.VM, vm, "a copy that does not run is removed", grounds);
        return guests.forget(vm);
    }

    /** See {@link GuestControl#DISCARD_SAVED_STATE}. */
    public CompletionStage<Void> discardSavedState(Guests guests, VmId vm, Permit permit, Grounds grounds) {
        tell(Severity.WARNING, EventKind.VM, vm, "loses its saved state", grounds);
        return guests.control(vm, GuestControl.DISCARD_SAVED_STATE, permit);
    }

    /** Removes the source's copy of a guest that has gone on elsewhere. The migration's own event tells of that. */
    public CompletionStage<Void> forgetDeparted(Guests guests, VmId vm) {
        return guests.forget(vm);
    }

    /** See {@link GuestMoves.Incoming#discard}. */
    public CompletionStage<Void> discard(GuestMoves.Incoming incoming, VmId vm) {
        tell(Severity.INFO, EventKind.MIGRATION, vm, "the copy that was arriving is removed", Grounds.LEFT_BY_MOVE);
        return incoming.discard();
    }

    /** Deletes a disk that a move has replaced. Blocks. */
    public void delete(DiskFile file, VmId vm, String path) throws IOException {
        tell(Severity.INFO, EventKind.VM, vm, "its file '" + path + "' is deleted", Grounds.DISK_REPLACED);
        file.delete();
    }

    /** See {@link Management#closeHandles}. This is asked again and again, so only what it has closed is told. */
    public CompletionStage<ClosedHandles> closeHandles(
            Management host, VmSpec vm, ClosingOrder order, boolean overSmb, Permit permit) {
        return host.closeHandles(vm, order, overSmb, permit).thenApply(closed -> {
            if (closed.count() > 0) {
                String text = closed.count() + " of the files that " + String.join(" or ", order.computers())
                        + " had open are closed";
                tell(Severity.WARNING, EventKind.VM, vm.id(), text, Grounds.HOLDER_FENCED);
            }
            return closed;
        });
    }

    /** See {@link HostManagement#retire}. */
    public CompletionStage<Void> retire(Management host, VmSpec vm, RemovalUrgency urgency, Permit permit) {
        return host.retire(vm, urgency, announcer(vm.id(), permit));
    }

    /** See {@link HostManagement#tidy}. */
    public CompletionStage<Void> tidy(Management host, VmSpec vm, long generation, Permit permit) {
        return host.tidy(vm, generation, announcer(vm.id(), permit));
    }

    /** See {@link ReplicaCalls#removeTestCopies}. The acts are worded to follow the node's name. */
    public CompletionStage<Void> removeTestCopies(ReplicaCalls host, NodeId node) {
        return host.removeTestCopies((act, grounds) -> tell(Severity.INFO, EventKind.NODE, node, act, grounds));
    }

    /** See {@link PlannedFailoverCalls#reverseReplication}. */
    public CompletionStage<Void> reverseReplication(PlannedFailoverCalls host, VmId vm, String guid, Permit permit) {
        return host.reverseReplication(guid, announcer(vm, permit));
    }

    private Announcer announcer(VmId vm, Permit permit) {
        return (act, grounds) -> {
            permit.check();
            tell(Severity.INFO, EventKind.VM, vm, act, grounds);
        };
    }

    /** Returns what logs an adapter's acts on a VM. */
    public Announcer announcer(VmId vm) {
        return (act, grounds) -> tell(Severity.WARNING, EventKind.VM, vm, act, grounds);
    }

    @Override
    public void aboutToRemove(String name, String act) {
        tell(Severity.INFO, EventKind.VM, name, act, Grounds.MADE_BY_REHEARSAL);
    }

    @Override
    public void retireScratch(HostManagement host, VmSpec vm) {
        host.retire(
                vm,
                RemovalUrgency.ROUTINE,
                (act, grounds) -> aboutToRemove(vm.id().value(), act));
    }

    /** See {@link HostManagement#removeRole}. Blocks. */
    public void removeRole(HostManagement host, NodeId node, String role) {
        String text = "removes the role '" + role + "' from its Windows cluster";
        tell(Severity.WARNING, EventKind.NODE, node, text, Grounds.TAKE_OVER_REQUESTED);
        host.removeRole(role);
    }

    /** See {@link Power#switchOff}. */
    public CompletionStage<Power.Reading> switchOff(Power power, NodeId node, Grounds grounds) {
        tell(Severity.WARNING, EventKind.NODE, node, "its fencing device is told to switch it off", grounds);
        return power.switchOff(node);
    }

    private void tell(Severity severity, EventKind kind, Object subject, String act, Grounds grounds) {
        log.tell(Reason.of(severity, kind, subject, act + ": " + grounds.text()).restingOn(grounds));
    }
}
