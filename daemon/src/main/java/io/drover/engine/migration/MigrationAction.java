package io.drover.engine.migration;

import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import java.time.Duration;

/** An action that a session requests. Its outcome comes back as a {@link MigrationEvent}. */
public sealed interface MigrationAction {
    /** Goes to the other side, over the stream that the offer has opened. */
    sealed interface Message extends MigrationAction {}

    sealed interface ToTarget extends Message {}

    sealed interface ToSource extends Message {}

    /** Read the record. */
    record ReadRecord() implements MigrationAction {}

    /**
     * Compare-and-set the record.
     *
     * @param seen the newest version the session has seen
     * @param next the new value
     */
    record Commit(VmRecord seen, VmRecord next) implements MigrationAction {}

    /** Source: note that the migration has paused the guest, in a way that outlives this session. */
    record MarkHold() implements MigrationAction {}

    /** Run a hypervisor action. {@link GuestAct#SEND} has an action of its own. */
    record Act(GuestAct act) implements MigrationAction {}

    /** Close the stream cleanly. The session is over and can be dropped. */
    record Finish(MigrationResult result) implements MigrationAction {}

    /** End the stream with an error. */
    record CutStream(String why) implements MigrationAction {}

    /** Source: offer the VM. */
    record SendOffer() implements MigrationAction {}

    /** Source: start sending the guest to the target hypervisor's endpoint. */
    record StartSending(String endpoint) implements MigrationAction {}

    /** Source: ask the hypervisor to cancel the transfer. */
    record CancelSending(String why) implements MigrationAction {}

    /** Source: report progress to the target. */
    record SendProgress(MoveProgress progress) implements ToTarget {}

    /** Source: tell the target that the transfer is being cancelled. */
    record SendCancel(String why) implements ToTarget {}

    /** Source: give up the right to run the guest. Irreversible once this action has been returned. */
    record SendHandOver(Duration pausedFor, Duration hypervisorTime, long bytes) implements ToTarget {}

    /** Source: tell the target that the guest runs here. */
    record SendSourceFailed(String text) implements ToTarget {}

    /** Target: accept the offer. */
    record SendAccept(String endpoint, Duration expiry) implements ToSource {}

    /** Target: answer a progress report. */
    record SendAlive() implements ToSource {}

    /** Target: refuse the offer after all. */
    record SendReject(Refusal refusal) implements ToSource {}

    /** Target: tell the source that the guest is running here. */
    record SendResumed() implements ToSource {}

    /** Target: tell the source that the record names this node. */
    record SendCommitted(long generation) implements ToSource {}

    /** Target: tell the source that the copy is destroyed and this attempt will never be committed. */
    record SendTargetFailed(String text, String remedy) implements ToSource {}

    /** Target: extend the reservation of memory and a slot to one expiry period from now. */
    record RenewPromise() implements MigrationAction {}

    /** Target: release the reserved memory. */
    record ReleasePromise() implements MigrationAction {}
}
