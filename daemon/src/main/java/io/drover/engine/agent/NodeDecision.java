package io.drover.engine.agent;

import io.drover.model.Grounds;
import io.drover.model.GuestControl;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.ProtectedGuests;
import io.drover.model.Reason;
import io.drover.model.Takeover;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import java.time.Duration;

/**
 * An action requested by a {@link NodeCore}. Decisions in a list are started in order. A decision with an id is
 * answered by an event with the same id. Ids increase and are never reused.
 *
 * <p>Each VM has at most one write and one hypervisor call in progress, with one exception: {@link Control} with
 * {@link GuestControl#PAUSE}, and {@link Stop} without grace, may overlap another call for the same guest.
 */
public sealed interface NodeDecision {
    /** Read a record: {@link NodeEvent.AssignmentsRead} and so on, or {@link NodeEvent.NotRead}. */
    record Read(WatchedRecord subject, long id) implements NodeDecision {}

    /** Read a VM's record: {@link NodeEvent.RecordRead} or {@link NodeEvent.RecordNotRead}. */
    record ReadRecord(VmId vm, long id) implements NodeDecision {}

    /** Poll the hypervisor: {@link NodeEvent.Looked} or {@link NodeEvent.LookFailed}. Poll ids increase. */
    record Look(long id) implements NodeDecision {}

    /** Read the definitions of the host's VMs: {@link NodeEvent.Surveyed}. */
    record TakeSurvey(long id) implements NodeDecision {}

    /** Have the file servers close the files that the VM's dead host holds open. Not answered. */
    record CloseHandles(VmSpec spec) implements NodeDecision {}

    /**
     * Write a VM's record, in one transaction with the assignments, if its version is unchanged.
     *
     * @param seen the core's newest copy of the record, {@link NodeCore#record}
     */
    record Commit(VmId vm, long id, SeenVm seen, VmRecord next) implements NodeDecision {}

    /**
     * Start a guest. Fails with {@link FailureKind#NO_LEASE} unless the lease was held continuously from the decision
     * to the call.
     */
    record Start(VmId vm, long id, VmSpec spec) implements NodeDecision {}

    /** Change a guest's run state. {@code RESUME} and {@code RESTORE} need the lease, as a start does. */
    record Control(VmId vm, long id, GuestControl action) implements NodeDecision {}

    /**
     * Stop a guest.
     *
     * @param grace how long it has to shut down; zero turns it off immediately
     */
    record Stop(VmId vm, long id, Duration grace, Grounds grounds) implements NodeDecision {}

    /**
     * Cancel a stop in progress. A guest that has not shut down yet is left as it is.
     *
     * @param id the id of the stop
     */
    record CallOff(long id) implements NodeDecision {}

    /** Destroy the local remains of a guest that is not running here. */
    record Forget(VmId vm, long id, Grounds grounds) implements NodeDecision {}

    /**
     * Hand the registration of a guest that is off or saved over to another host. That host is checked first, and
     * nothing happens if it already has the VM.
     *
     * @param owner the VM's owner according to its record
     */
    record HandOver(VmId vm, long id, NodeId owner, VmSpec spec) implements NodeDecision {}

    /** Copy a VM's definition: {@link NodeEvent.TakenOver} or {@link NodeEvent.Failed}. */
    record TakeOver(VmId vm, long id, Takeover request) implements NodeDecision {}

    /** Remove this host's registration of an earlier definition, if that is safe. Needs the lease, as a start does. */
    record Retire(VmId vm, long id, VmSpec spec) implements NodeDecision {}

    /** Move a running VM's definition into a folder of its own. Not answered: a poll shows the new place. */
    record Separate(VmSpec spec, long generation) implements NodeDecision {}

    /** Clear away what takeovers have left of a VM that runs here. Needs the lease. Not answered. */
    record Tidy(VmSpec spec, long generation) implements NodeDecision {}

    /** Abort an outgoing migration that an earlier process began. */
    record AbandonSending(VmId vm, long id) implements NodeDecision {}

    /**
     * Start a session that sends a guest. {@link NodeEvent.MigrationEnded} always follows eventually, even if the
     * session cannot start.
     *
     * @param seen the record to act on: {@code Migrating}, with this node as the source
     */
    record BeginSend(SeenVm seen) implements NodeDecision {}

    /**
     * Start moving a guest's files. Repeated while the record requests the move, and ignored if it is in progress. The
     * component that moves the files updates the record.
     *
     * @param seen the record to act on
     */
    record MoveStorage(SeenVm seen) implements NodeDecision {}

    /** Reject further offers for this attempt, which has no session. Completes before later decisions. */
    record VoidAttempt(VmId vm, OperationId operation, int attempt) implements NodeDecision {}

    /** Notify the VM's session that the record may have changed. */
    record HintMigration(VmId vm) implements NodeDecision {}

    /**
     * Notify every session of the lease state: {@code MigrationEvent.LeaseHeld} or {@code MigrationEvent.LeaseLost}.
     */
    record TellMigrations(boolean isLeaseHeld) implements NodeDecision {}

    /** Set or clear the hold mark. Durable before later decisions run, and not reported back as a change. */
    record SetHoldMark(boolean isSet) implements NodeDecision {}

    /** Keep, beyond this process, that a guest was saved for the lease. */
    record NoteHeldForLease(VmId vm) implements NodeDecision {}

    /**
     * Replace the host's list before later decisions run. The guard and the next agent process pause only these guests.
     */
    record KeepProtected(ProtectedGuests guests) implements NodeDecision {}

    /**
     * Rejoin as the next incarnation, which replaces this core without touching any guest. Until then, the core begins
     * nothing new but still self-fences.
     */
    record Rejoin(String why) implements NodeDecision {}

    /** Report something to operators. */
    record Tell(Reason reason) implements NodeDecision {}
}
