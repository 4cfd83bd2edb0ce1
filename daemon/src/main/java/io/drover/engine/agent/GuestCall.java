package io.drover.engine.agent;

import static io.drover.engine.agent.Precondition.LEASE;
import static io.drover.engine.agent.Precondition.LEASE_AND_SECOND_READ;
import static io.drover.engine.agent.Precondition.NONE;
import static io.drover.engine.agent.Precondition.SECOND_READ;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.report.ClosingOrder;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.CopyTime;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.Optional;

/**
 * A hypervisor call that changes one guest or its files. The same value is chosen as a duty, tracked while it is pending,
 * and carried out. Immutable.
 *
 * @param success the event to report if the call succeeds, worded to follow the VM's name; empty for none
 * @param grace how long the call waits for the guest; zero for all kinds but {@link Kind#SHUT_DOWN}
 * @param grounds the justification, for a call that turns off or removes a guest
 * @param definitionImport the request, for {@link Kind#COPY_DEFINITION}
 * @param target the new owner, for {@link Kind#HAND_OVER}
 * @param closing the hosts whose handles the call closes
 * @param formerValues what {@link Kind#NOTE_AGAIN} writes
 */
public record GuestCall(
        Kind kind,
        String success,
        Duration grace,
        Optional<Grounds> grounds,
        Optional<DefinitionImport> definitionImport,
        Optional<NodeId> target,
        Optional<ClosingOrder> closing,
        Optional<BootValues> formerValues)
        implements Duty {
    /** Each kind declares its precondition, and how success and failure are reported. */
    public enum Kind {
        /** Starts the guest from its disks. */
        START(LEASE, "starts", "could not be started"),
        /** Starts the guest from its saved memory. */
        RESTORE(LEASE, "is restored", "could not be restored"),
        /** Resumes a guest that Drover paused. */
        RESUME(LEASE, "is resumed", "could not be resumed"),

        /** Resumes any other paused guest, because it is to run or to shut down. Its memory may be outdated. */
        RESUME_ON_REQUEST(LEASE, "is resumed", "could not be resumed"),
        /** Resumes a guest that its hypervisor paused for a disk error, which may recur at once. */
        TRY_DISKS(LEASE, "", "could not be resumed"),
        /** Asks the guest to shut down, and never turns it off. A repeated request has no grounds. */
        SHUT_DOWN(NONE, "is shut down", "could not be shut down"),
        /** Turns the guest off as its record requests. */
        TURN_OFF(NONE, "is turned off", "could not be turned off"),
        /** Turns off an unresponsive guest. That counts as a failure, so it restarts within its limits. */
        RESET(NONE, "is unresponsive, and is reset", "could not be reset"),
        /** Saves the guest as its record requests. */
        SAVE(NONE, "is saved", "could not be saved"),

        /** Discards the saved state of a VM that this node owns, which leaves the guest off. */
        DISCARD_SAVED_STATE(LEASE_AND_SECOND_READ, "", "has a saved state that could not be discarded"),
        /** Self-fencing: pauses the guest before the lease expires. */
        PAUSE_FOR_LEASE(NONE, "is paused because the lease is expiring", "could not be paused"),
        /** Self-fencing: saves a paused guest, which frees its storage. */
        SAVE_FOR_LEASE(NONE, "is saved, because the lease expired long ago,", "could not be saved"),

        /** Turns off a copy that must not run here. */
        TURN_OFF_COPY(SECOND_READ, "its copy is turned off", "has a copy that could not be turned off"),
        /** Deletes the saved memory of a VM that another node has owned since. */
        FORGET(SECOND_READ, "", "has a copy that could not be removed"),
        /** Moves the registration of a guest that is off or saved to the VM's new owner, unless that host has one. */
        HAND_OVER(SECOND_READ, "", "has a registration that could not be handed over"),

        /** Copies the definition of a VM that is not registered here, as the first step of its start. */
        COPY_DEFINITION(LEASE, "", "could not be started"),
        /** Makes the copy on record ready for its import while the VM waits for a start slot. The start checks it again. */
        PREPARE_IMPORT(LEASE, "", "could not be started"),
        /** Removes this host's registration of an earlier definition, if that is safe. */
        RETIRE(LEASE_AND_SECOND_READ, "", "keeps a stale registration"),
        /** The same for a VM that no other host starts, although it may never have run from its new definition. */
        RETIRE_TO_START(LEASE_AND_SECOND_READ, "", "keeps a stale registration"),
        /** The same for a VM that is down. The host may restart its management service beside running guests. */
        RETIRE_URGENTLY(LEASE_AND_SECOND_READ, "", "keeps a stale registration"),
        /** Finds the VM's definition, in case a restore or a rollback has removed the one on record. */
        LOCATE(LEASE, "", "has a configuration that could not be found"),
        /** Moves a running VM's definition into a folder of its own. */
        SEPARATE(LEASE, "", "its configuration could not be moved away from another host's stale registration"),
        /** Deletes the files that earlier failovers of a running VM left behind. */
        TIDY(LEASE, "", "has files or checkpoints from earlier failovers that could not be cleaned up"),
        /** Restores the automatic actions of a VM that Drover no longer starts. */
        RESTORE_ACTIONS(NONE, "", "its automatic actions could not be restored"),

        /** Restores the start delay of a VM that Drover no longer fails over to a replica. */
        RESTORE_DELAY(NONE, "", "its automatic start delay could not be restored"),

        /** Writes the former automatic actions and start delay into a VM's notes, which somebody has replaced. */
        NOTE_AGAIN(NONE, "", "its former automatic actions could not be put back into its notes"),
        /** Has the file servers close the files that the VM's fenced host holds open. */
        CLOSE_HANDLES(LEASE, "", "could not be closed"),
        /** The same, but only on the servers that have a WinRM address in the agent's configuration. */
        CLOSE_HANDLES_BY_WINRM(LEASE, "", "could not be closed"),

        /** Resumes the guest after an interrupted migration. */
        RECOVERY_RESUME(LEASE, "", "could not be resumed"),
        /** Removes the copy that an interrupted migration left here. */
        RECOVERY_DESTROY(NONE, "", "has a copy that could not be removed"),
        /** Cancels an outgoing migration that an earlier process began. */
        RECOVERY_ABANDON(NONE, "", "has a migration that could not be cancelled");

        private final Precondition precondition;
        private final String success;
        private final String failure;

        Kind(Precondition precondition, String success, String failure) {
            this.precondition = precondition;
            this.success = success;
            this.failure = failure;
        }
    }

    static GuestCall of(Kind kind) {
        return new GuestCall(
                kind,
                kind.success,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static GuestCall of(Kind kind, Grounds grounds) {
        return new GuestCall(
                kind,
                kind.success,
                Duration.ZERO,
                Optional.of(grounds),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a shutdown, or a turn-off if the grace period is zero. */
    static GuestCall stop(Duration grace, Grounds grounds) {
        Kind kind = grace.isZero() ? Kind.TURN_OFF : Kind.SHUT_DOWN;
        return new GuestCall(
                kind,
                kind.success,
                grace,
                Optional.of(grounds),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static GuestCall copyDefinition(DefinitionImport request) {
        return new GuestCall(
                Kind.COPY_DEFINITION,
                "",
                Duration.ZERO,
                Optional.empty(),
                Optional.of(request),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static GuestCall handOver(NodeId target) {
        return new GuestCall(
                Kind.HAND_OVER,
                "",
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.of(target),
                Optional.empty(),
                Optional.empty());
    }

    static GuestCall closeHandles(ClosingOrder order, boolean overSmb) {
        Kind kind = overSmb ? Kind.CLOSE_HANDLES : Kind.CLOSE_HANDLES_BY_WINRM;
        return new GuestCall(
                kind,
                "",
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(order),
                Optional.empty());
    }

    static GuestCall noteAgain(BootValues former) {
        return new GuestCall(
                Kind.NOTE_AGAIN,
                "",
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(former));
    }

    GuestCall reportedAs(String text) {
        return new GuestCall(kind, text, grace, grounds, definitionImport, target, closing, formerValues);
    }

    @Override
    public Precondition precondition() {
        return kind.precondition;
    }

    /** Returns the words that report a failure of this call. */
    public String failure() {
        return kind.failure;
    }

    /** Returns after how long an unanswered call counts as failed, for a VM with this many bytes of memory. */
    Duration timeout(long memory) {
        return switch (kind) {
            // They copy a file that can be as large as the VM's memory.
            case SAVE -> CopyTime.limit(memory, Timeouts.CALL.plusMinutes(10));
            case SAVE_FOR_LEASE, RESTORE -> CopyTime.limit(memory, Timeouts.CALL);
            default -> Timeouts.CALL.plus(grace);
        };
    }

    /** Returns the guest's state after a successful call; empty if it is removed, or only a poll can tell. */
    Optional<GuestState> result() {
        return switch (kind) {
            case START, RESTORE, RESUME, RESUME_ON_REQUEST, RECOVERY_RESUME -> Optional.of(GuestState.RUNNING);
            case PAUSE_FOR_LEASE -> Optional.of(GuestState.PAUSED);
            case SAVE, SAVE_FOR_LEASE -> Optional.of(GuestState.SAVED);
            case SHUT_DOWN, TURN_OFF, TURN_OFF_COPY, RESET, DISCARD_SAVED_STATE -> Optional.of(GuestState.OFF);
            default -> Optional.empty();
        };
    }

    /** Returns the kind of event that reports this call's success. */
    EventKind event() {
        return switch (kind) {
            case START -> EventKind.VM_STARTED;
            case RESTORE -> EventKind.VM_RESTORED;
            case RESUME, RESUME_ON_REQUEST -> EventKind.VM_RESUMED;
            case PAUSE_FOR_LEASE -> EventKind.VM_PAUSED_FOR_LEASE;
            default -> EventKind.VM;
        };
    }

    /** Returns whether the core lets other calls for the VM proceed meanwhile. */
    public boolean isBackground() {
        return kind == Kind.SEPARATE
                || kind == Kind.TIDY
                || kind == Kind.RESTORE_ACTIONS
                || kind == Kind.RESTORE_DELAY
                || kind == Kind.NOTE_AGAIN
                || closesHandles();
    }

    public boolean closesHandles() {
        return kind == Kind.CLOSE_HANDLES || kind == Kind.CLOSE_HANDLES_BY_WINRM;
    }

    public boolean isSave() {
        return kind == Kind.SAVE || kind == Kind.SAVE_FOR_LEASE;
    }

    /** Returns whether this call is a step in starting the guest from its disks or its saved memory. */
    public boolean isStart() {
        return kind == Kind.START || kind == Kind.RESTORE || kind == Kind.COPY_DEFINITION;
    }

    /** Returns whether this call stops the guest because of its record. */
    boolean isStop() {
        return kind == Kind.SHUT_DOWN || kind == Kind.TURN_OFF || kind == Kind.TURN_OFF_COPY;
    }

    boolean isResume() {
        return kind == Kind.RESUME || kind == Kind.RESUME_ON_REQUEST;
    }

    boolean isRetirement() {
        return kind == Kind.RETIRE || kind == Kind.RETIRE_TO_START || kind == Kind.RETIRE_URGENTLY;
    }

    boolean isSelfFencing() {
        return kind == Kind.PAUSE_FOR_LEASE || kind == Kind.SAVE_FOR_LEASE;
    }

    boolean isRecovery() {
        return kind == Kind.RECOVERY_RESUME || kind == Kind.RECOVERY_DESTROY || kind == Kind.RECOVERY_ABANDON;
    }
}
