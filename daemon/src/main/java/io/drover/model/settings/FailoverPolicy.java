package io.drover.model.settings;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster's automatic actions and their limits.
 *
 * @param resumesAt when a disarmed cluster rearms itself; if empty, only on request
 * @param suspensionReason why it was disarmed; empty while armed
 * @param failback applies to VMs that are set to {@link FailbackMode#POLICY}. {@code IMMEDIATE} returns them at once,
 *     the others only when a node is resumed
 * @param acceptedEpoch records older than this epoch have been explicitly accepted; 0 if never needed
 * @param skippedEras the eras of forced quorums that this cluster has missed, and that were explicitly accepted
 * @param raisedLease present until the lease is as short as before the planned work again
 */
@RecordBuilder
public record FailoverPolicy(
        Mode mode,
        Optional<Instant> resumesAt,
        String suspensionReason,

        @Setting(label = "Failback", byDefault = "policy", help = "whether VMs return to a node that they prefer")
        FailbackMode failback,

        @Setting(
                label = "When a host shuts down",
                byDefault = "drain",
                help = "what happens to a node's VMs when its host shuts down")
        ShutdownPolicy shutdownPolicy,

        @Setting(
                label = "Suspect a host after",
                byDefault = "2s",
                least = "500ms",
                help = "a node is suspected to have failed after this long without a report or a lease renewal")
        Duration suspectAfter,

        @Setting(
                label = "Starts per host",
                byDefault = "4",
                least = "1",
                most = "100",
                help = "maximum simultaneous VM starts per host")
        int startsPerNode,

        @Setting(
                label = "Count failures for",
                byDefault = "1h",
                help = "how long a failure counts against a VM's restart limits")
        Duration restartWindow,

        @Setting(
                label = "Host failures before quarantine",
                byDefault = "3",
                help = "number of failures within failover.quarantineWindow that puts a node into quarantine;"
                        + " 0: never")
        int quarantineAfter,

        @Setting(
                label = "Count host failures for",
                byDefault = "1h",
                help = "how long a node's failure counts towards quarantine")
        Duration quarantineWindow,

        @Setting(label = "Length of a quarantine", byDefault = "2h", help = "how long a quarantine lasts")
        Duration quarantineDuration,

        @Setting(
                label = "Close a fenced host's files",
                byDefault = "true",
                help = "whether a failover closes the fenced host's handles on the VM's files over SMB")
        boolean closeHandles,

        @Setting(
                label = "Strict fencing",
                byDefault = "false",
                help = "whether a host keeps its open disks until its power-off is confirmed, even if no node can"
                        + " reach it")
        boolean strictFencing,

        long acceptedEpoch,
        long skippedEras,
        Optional<RaisedLease> raisedLease) {

    /** Whether the cluster acts by itself. Unless it is armed, it fences, starts and moves only when asked. */
    public enum Mode {
        /** Automatic action is on. */
        ARMED,

        /** Somebody has turned it off for planned work. */
        DISARMED,

        /** The cluster has turned it off because records were lost. Only arming ends this. */
        SAFE_MODE
    }

    /** A start that takes longer loses its slot, so that a hung start cannot block others forever. */
    public static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    public static final SettingTable<FailoverPolicy> SETTINGS = new SettingTable<>(FailoverPolicy.class, "failover.");

    /** The defaults. Three departures in an hour and two hours of quarantine are those of Windows Server. */
    public static final FailoverPolicy DEFAULTS =
            SETTINGS.defaults(Mode.ARMED, Optional.empty(), "", 0L, 0L, Optional.empty());

    /** The policy where none is stored, as before {@link #closeHandles} existed. */
    public static final FailoverPolicy UNSTORED = SETTINGS.with(DEFAULTS, Map.of("failover.closeHandles", false));

    /** Returns whether the record says armed. {@link #isEnabled} also knows when a disarming has run out. */
    public boolean enabled() {
        return mode == Mode.ARMED;
    }

    /** Returns whether automatic actions are enabled at the given time. */
    public boolean isEnabled(Instant now) {
        return enabled() || resumesAt.filter(at -> !now.isBefore(at)).isPresent();
    }

    /** Returns an armed copy. */
    public FailoverPolicy resumed() {
        return with(Mode.ARMED, Optional.empty(), "");
    }

    /** Returns a copy that is disarmed until the given time or until rearmed. */
    public FailoverPolicy suspended(Optional<Instant> until, String reason) {
        return with(Mode.DISARMED, until, reason);
    }

    /** Returns a copy in safe mode. */
    public FailoverPolicy inSafeMode(String reason) {
        return with(Mode.SAFE_MODE, Optional.empty(), reason);
    }

    /** Returns a copy that accepts the records even though nodes have seen this epoch. */
    public FailoverPolicy accepting(long epoch) {
        return FailoverPolicyBuilder.builder(this).acceptedEpoch(epoch).build();
    }

    public FailoverPolicy skipping(long eras) {
        return FailoverPolicyBuilder.builder(this)
                .skippedEras(skippedEras + eras)
                .build();
    }

    public FailoverPolicy withRaisedLease(Optional<RaisedLease> raised) {
        return FailoverPolicyBuilder.builder(this).raisedLease(raised).build();
    }

    private FailoverPolicy with(Mode mode, Optional<Instant> until, String reason) {
        return FailoverPolicyBuilder.builder(this)
                .mode(mode)
                .resumesAt(until)
                .suspensionReason(reason)
                .build();
    }
}
