package io.drover.engine.migration;

import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/** An input to a session. */
public sealed interface MigrationEvent {
    /** An input to a source. */
    sealed interface ForSource extends MigrationEvent {}

    /** An input to a target. */
    sealed interface ForTarget extends MigrationEvent {}

    /** The record as it was read; possibly stale. */
    record RecordSeen(VmRecord record) implements ForSource, ForTarget {}

    /** The record no longer exists. */
    record RecordGone() implements ForSource, ForTarget {}

    /** The record could not be read. */
    record RecordUnreadable(String text) implements ForSource, ForTarget {}

    /** The record may have changed. */
    record RecordHint() implements ForSource, ForTarget {}

    /** The write is stored. */
    record CommitWon(VmRecord record) implements ForSource, ForTarget {}

    /** The write failed or its outcome is unknown, so the record must be read again. */
    record CommitLost(String text) implements ForSource, ForTarget {}

    /** The hypervisor completed the action. */
    record ActDone(GuestAct act) implements ForSource, ForTarget {}

    /** The hypervisor failed the action or did not confirm it. */
    record ActFailed(GuestAct act, String text, String remedy) implements ForSource, ForTarget {}

    /** The hypervisor has not begun to send or receive, because a host has no free migration slot. */
    record NoSlot(String text, String remedy) implements ForSource, ForTarget {}

    /**
     * The hypervisor's report on the guest.
     *
     * @param state empty if it knows no such guest
     * @param isSending whether the guest's memory is being sent
     */
    record GuestSeen(Optional<GuestState> state, boolean isSending) implements ForSource, ForTarget {}

    /** The stream has ended. Nothing more will be received, and the last messages sent may not have arrived. */
    record StreamBroken(String text) implements ForSource, ForTarget {}

    /** A timer tick, several times a second. */
    record Timer() implements ForSource, ForTarget {}

    /** The node's lease is expiring or has expired. No guest may start running here, and no record may be claimed. */
    record LeaseLost() implements ForSource, ForTarget {}

    /** The node holds its lease again. */
    record LeaseHeld() implements ForSource, ForTarget {}

    /** The target is ready. It answers each progress report with {@link TargetAlive}. */
    record Accepted(String endpoint, Duration expiry) implements ForSource {}

    /** The target's agent has handled a progress report. */
    record TargetAlive() implements ForSource {}

    /** The target refuses. */
    record Rejected(Refusal refusal) implements ForSource {}

    /** The progress of the copy. */
    record Progressed(MoveProgress progress) implements ForSource {}

    /** The guest is paused for the last part of the copy: its blackout has begun. */
    record GuestPaused() implements ForSource {}

    /** The target has the whole guest, which no longer runs here. */
    record GuestDeparted(Duration hypervisorTime, long bytes) implements ForSource {}

    /** The guest runs here as before. */
    record GuestStayed(boolean isCancelled, String reason) implements ForSource {}

    /** The hypervisor cannot tell where the guest is. */
    record Unclear(String reason) implements ForSource {}

    /** The guest is running on the target. */
    record ResumedAtTarget() implements ForSource {}

    /** The record names the target. */
    record CommittedAtTarget(long generation) implements ForSource {}

    /** The target has destroyed its copy and will never commit this attempt. */
    record TargetFailed(String text, String remedy) implements ForSource {}

    /** Cancellation was requested. */
    record CancelAsked(String why) implements ForSource {}

    /** The source's agent is about to stop. */
    record AgentStops() implements ForSource {}

    /** The hypervisor is ready to receive. */
    record Prepared(String endpoint) implements ForTarget {}

    /** The source reports its progress. */
    record ProgressReported(MoveProgress progress) implements ForTarget {}

    /**
     * The source has given up its right to run the guest.
     *
     * @param pausedFor how long the guest had been paused at that point
     */
    record HandedOver(Duration pausedFor, Duration hypervisorTime, long bytes) implements ForTarget {}

    /** The copy failed and the guest runs at the source. */
    record SourceFailed(String text) implements ForTarget {}

    /** The source was asked to cancel and is trying to. */
    record CancelReported(String why) implements ForTarget {}
}
