package io.drover.engine.migration;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;

/**
 * One attempt to move one VM, as seen by the source or the target.
 *
 * @param self the local node
 * @param incarnation its current incarnation
 * @param migrating the phase that identifies the attempt
 */
public record Attempt(VmId vm, NodeId self, long incarnation, Phase.Migrating migrating) {
    /**
     * Checks that this node is involved.
     *
     * @throws IllegalArgumentException if the node is neither source nor target
     */
    public Attempt {
        if (!migrating.nodes().contains(self)) {
            throw new IllegalArgumentException("migration of VM '" + vm + "' on node '" + self + "': " + migrating
                    + " (expected: one of its two)");
        }
    }

    /**
     * Returns the attempt that a record names.
     *
     * @throws IllegalArgumentException if the record is not migrating from or to this node
     */
    public static Attempt of(VmRecord record, NodeId self, long incarnation) {
        if (record.phase() instanceof Phase.Migrating migrating) {
            return new Attempt(record.id(), self, incarnation, migrating);
        }
        throw new IllegalArgumentException(
                "migration of VM '" + record.id() + "': phase " + record.phase() + " (expected: Migrating)");
    }

    /** Whether the record still names this attempt. */
    public boolean isCurrent(VmRecord record) {
        return record.phase() instanceof Phase.Migrating now
                && now.operation().equals(migrating.operation())
                && now.attempt() == migrating.attempt()
                && now.source().equals(migrating.source())
                && now.target().equals(migrating.target());
    }

    /** Whether a result belongs to this attempt. */
    public boolean isOf(MigrationResult result) {
        return result.operation().equals(migrating.operation())
                && result.attempt() == migrating.attempt()
                && result.source().equals(migrating.source())
                && result.target().equals(migrating.target());
    }

    /** Whether this attempt is current and the target has noted that it has no copy from it and never will. */
    public boolean hasNote(VmRecord record) {
        return isCurrent(record)
                && record.lastMigration()
                        .filter(this::isOf)
                        .filter(result -> result.outcome() != MigrationResult.Outcome.SUCCEEDED)
                        .isPresent();
    }

    /** Whether the note says the guest may have run on the target, which makes the source's copy stale. */
    public boolean isLost(VmRecord record) {
        return hasNote(record)
                && record.lastMigration()
                        .filter(note -> note.outcome() == MigrationResult.Outcome.LOST)
                        .isPresent();
    }

    /** Whether the record makes this node the owner: the VM is placed here, or is leaving in another attempt. */
    public boolean isWon(VmRecord record) {
        if (record.phase() instanceof Phase.Placed placed) {
            return placed.owner().equals(self);
        }
        return !isCurrent(record)
                && record.phase() instanceof Phase.Migrating next
                && next.source().equals(self);
    }

    /** Whether the target has committed this attempt. */
    public boolean isArrived(VmRecord record) {
        return record.lastMigration()
                .filter(this::isOf)
                .filter(result -> result.outcome() == MigrationResult.Outcome.SUCCEEDED)
                .isPresent();
    }

    /** Returns the result of a successful attempt. */
    public MigrationResult moved(MigrationFigures figures) {
        return new MigrationResult(
                migrating.operation(),
                migrating.attempt(),
                migrating.source(),
                migrating.target(),
                MigrationResult.Outcome.SUCCEEDED,
                "",
                "",
                false,
                figures.blackout(),
                figures.duration(),
                figures.hypervisorTime(),
                figures.bytes());
    }

    /** Returns the result of an unsuccessful attempt. */
    public MigrationResult notMoved(AttemptFailure ending) {
        return MigrationResult.notMoved(
                migrating, ending.outcome(), ending.reason(), ending.remedy(), ending.isRetryable());
    }

    /** Creates a reason that refers to this attempt. */
    public Reason reason(Severity severity, String text) {
        return Reason.of(severity, EventKind.MIGRATION, vm, text).in(migrating.operation());
    }

    @Override
    public String toString() {
        return "migration of VM '" + vm + "' from " + migrating.source() + " to " + migrating.target() + " (operation "
                + migrating.operation() + ", attempt " + migrating.attempt() + ")";
    }
}
