package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The cluster's automatic actions and their limits.
 *
 * @param armed whether automatic actions are enabled; a disarmed cluster does not fence, start, restart or move
 *     anything unless asked
 * @param armedAgainAt when a disarmed cluster rearms itself; if empty, only on request
 * @param disarmReason why it was disarmed; empty while armed
 * @param failback what VMs set to {@link FailbackMode#POLICY} do when a more preferred owner comes up:
 *     {@code IMMEDIATE} returns them at once, {@code POLICY} and {@code NONE} only when a node is resumed
 * @param shutdownPolicy what happens to a node's VMs when its host shuts down
 * @param suspectAfter a node is suspected after this long with no report or renewal; less than the lease
 * @param startsPerNode concurrent VM starts per node; 1 to 100
 * @param restartWindow how long a VM's failures count against its limits
 * @param quarantineAfter departures within {@code quarantineWindow} that quarantine a node; 0 for never
 * @param quarantineWindow how far back departures count
 * @param quarantineDuration how long a quarantine lasts
 * @param acceptedEpoch records older than this epoch have been explicitly accepted; 0 if never needed
 */
@RecordBuilder
public record FailoverPolicy(
        boolean armed,
        Optional<Instant> armedAgainAt,
        String disarmReason,
        FailbackMode failback,
        ShutdownPolicy shutdownPolicy,
        Duration suspectAfter,
        int startsPerNode,
        Duration restartWindow,
        int quarantineAfter,
        Duration quarantineWindow,
        Duration quarantineDuration,
        long acceptedEpoch) {

    /** A start that takes longer loses its slot, so that a hung start cannot block others forever. */
    public static final Duration START_PATIENCE = Duration.ofSeconds(60);

    /** The defaults. Three departures in an hour and two hours of quarantine are those of Windows Server. */
    public static final FailoverPolicy DEFAULTS = new FailoverPolicy(
            true,
            Optional.empty(),
            "",
            FailbackMode.POLICY,
            ShutdownPolicy.DRAIN,
            Duration.ofSeconds(2),
            4,
            Duration.ofHours(1),
            3,
            Duration.ofHours(1),
            Duration.ofHours(2),
            0);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if a value is out of its range
     */
    public FailoverPolicy {
        if (suspectAfter.compareTo(Duration.ofMillis(500)) < 0) {
            throw new IllegalArgumentException("suspectAfter: " + suspectAfter + " (expected: >= PT0.5S)");
        }
        if (startsPerNode < 1 || startsPerNode > 100) {
            throw new IllegalArgumentException("startsPerNode: " + startsPerNode + " (expected: 1 to 100)");
        }
        if (quarantineAfter < 0) {
            throw new IllegalArgumentException("quarantineAfter: " + quarantineAfter + " (expected: >= 0)");
        }
    }

    /** Returns whether automatic actions are enabled at the given time. */
    public boolean isArmed(Instant now) {
        return armed || armedAgainAt.filter(at -> !now.isBefore(at)).isPresent();
    }

    /** Returns an armed copy. */
    public FailoverPolicy rearmed() {
        return with(true, Optional.empty(), "");
    }

    /** Returns a copy that is disarmed until the given time or until rearmed. */
    public FailoverPolicy disarmed(Optional<Instant> until, String reason) {
        return with(false, until, reason);
    }

    /** Returns a copy that accepts the records even though nodes have seen this epoch. */
    public FailoverPolicy accepting(long epoch) {
        return FailoverPolicyBuilder.builder(this).acceptedEpoch(epoch).build();
    }

    private FailoverPolicy with(boolean armed, Optional<Instant> until, String reason) {
        return FailoverPolicyBuilder.builder(this)
                .armed(armed)
                .armedAgainAt(until)
                .disarmReason(reason)
                .build();
    }
}
