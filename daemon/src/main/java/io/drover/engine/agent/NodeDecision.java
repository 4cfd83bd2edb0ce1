package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/**
 * An action requested by a {@link NodeCore}. Decisions in a list are started in order. A decision with an id is
 * answered by an event with the same id. Ids increase and are never reused.
 */
public sealed interface NodeDecision {
    /** Needs only the store, the hypervisor or the log. */
    sealed interface OnPort extends NodeDecision {}

    /** Read a record: {@link NodeEvent.AssignmentsRead} and so on, or {@link NodeEvent.NotRead}. */
    record Read(WatchedRecord subject, long id) implements OnPort {}

    /** Read a VM's record: {@link NodeEvent.RecordRead} or {@link NodeEvent.RecordNotRead}. */
    record ReadRecord(VmId vm, long id) implements OnPort {}

    /** Poll the hypervisor: {@link NodeEvent.Polled} or {@link NodeEvent.PollFailed}. Poll ids increase. */
    record Poll(long id) implements OnPort {}

    /** Read the definitions of the host's VMs: {@link NodeEvent.Surveyed}. */
    record TakeSurvey(long id) implements OnPort {}

    /**
     * Write a VM's record, in one transaction with the assignments, if its version is unchanged.
     *
     * @param seen the core's newest copy of the record, {@link NodeFacts#record}
     */
    record Commit(VmId vm, long id, SeenVm seen, VmRecord next) implements OnPort {}

    /**
     * Call the hypervisor: {@link NodeEvent.Done}, {@link NodeEvent.TakenOver} or {@link NodeEvent.Failed}, unless it is
     * a background call. One that makes a guest run or removes a definition fails with {@link FailureKind#NO_LEASE}
     * unless the lease was held continuously since the decision.
     *
     * @param record the VM's record; may be empty for a call that needs only the VM's name
     */
    record Call(VmId vm, long id, GuestCall call, Optional<VmRecord> record) implements OnPort {
        public VmSpec spec() {
            return record.orElseThrow().spec();
        }

        public long generation() {
            return record.orElseThrow().generation();
        }
    }

    /**
     * Cancel a stop in progress. A guest that has not shut down yet is left as it is.
     *
     * @param id the id of the stop
     */
    record CallOff(long id) implements OnPort {}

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

    /** Keep, beyond this process, that a guest was saved for the lease, or may yet be paused for it. */
    record NoteHeldForLease(VmId vm) implements NodeDecision {}

    /** Turn a guest off if it still runs and the lease has still ended. There is no answer: polls show the effect. */
    record TurnOffForLease(VmId vm) implements NodeDecision {}

    /**
     * Replace the host's list before later decisions run. The watchdog process and the next agent process pause only these guests.
     */
    record KeepProtected(ProtectedGuests guests) implements NodeDecision {}

    /**
     * Rejoin as the next incarnation, which replaces this core without touching any guest. Until then, the core begins
     * nothing new but still self-fences.
     */
    record Rejoin(String why) implements NodeDecision {}

    /** Report something to operators. */
    record Tell(Reason reason) implements OnPort {}
}
