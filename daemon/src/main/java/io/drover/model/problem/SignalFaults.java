package io.drover.model.problem;

import io.drover.model.Finding;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster;
import java.util.Optional;

/**
 * Says which concerns of a Windows failover cluster are problems of the status, and what to do about them. Its nodes
 * and roles are {@link WindowsFaults}'. Pure.
 */
public final class SignalFaults {
    private SignalFaults() {}

    private record Filing(Cause cause, FaultRemedy remedy) {}

    /**
     * Returns a concern's fault; empty if it is only shown, or has not lasted.
     *
     * @param isUpdating whether an update's command is running, during which no repair can be expected to advance
     */
    public static Optional<Fault> of(Finding<ConcernKind> concern, WindowsCluster cluster, boolean isUpdating) {
        return filing(concern.kind())
                .filter(_ -> concern.isLasting() && !(isUpdating && concern.kind() == ConcernKind.REPAIR_STALLED))
                .map(filing -> WindowsFaults.fault(cluster, concern.subject(), filing.cause(), concern.text())
                        .withRemedy(filing.remedy()));
    }

    /** Returns whether a concern of this kind is told in another place of the status. */
    public static boolean isToldElsewhere(ConcernKind kind) {
        return kind == ConcernKind.NODE_OUT || kind == ConcernKind.NODE_PAUSED;
    }

    private static Optional<Filing> filing(ConcernKind kind) {
        return switch (kind) {
            case STORAGE_INACCESSIBLE -> filed(Cause.STORAGE_INACCESSIBLE, FaultRemedy.CHECK_POOL);
            case REDUNDANCY_LOST, REPAIR_STALLED -> filed(Cause.NO_REDUNDANCY, FaultRemedy.AWAIT_REPAIR);
            case POOL_DISK_LOST, POOL_WARNING -> filed(Cause.POOL_FAULT, FaultRemedy.CHECK_POOL);
            case DISKS_LEFT_IN_MAINTENANCE -> filed(Cause.POOL_FAULT, FaultRemedy.END_STORAGE_MAINTENANCE);
            case NEEDED_WITNESS_FAILED -> filed(Cause.NEEDED_WITNESS_FAILED, FaultRemedy.CHECK_WINDOWS_WITNESS);
            case WITNESS_FAILED -> filed(Cause.WITNESS_FAILED, FaultRemedy.CHECK_WINDOWS_WITNESS);
            case NO_WITNESS -> filed(Cause.NO_WITNESS, FaultRemedy.ADD_WINDOWS_WITNESS);
            case QUORUM_FORCED -> filed(Cause.WINDOWS_QUORUM_FORCED, FaultRemedy.START_WINDOWS_NODES);
            case VOLUME_FULL -> filed(Cause.VOLUME_FULL, FaultRemedy.FREE_VOLUME_SPACE);
            case POOL_FULL -> filed(Cause.POOL_FULL, FaultRemedy.EXTEND_POOL);
            case NEEDED_WITNESS_ON_NODE, NEEDED_WITNESS_ON_VM, WITNESS_INSIDE ->
                filed(Cause.WITNESS_INSIDE, FaultRemedy.MOVE_WINDOWS_WITNESS);
            case NETWORK_FAULT, SPARE_NETWORK_LOST -> filed(Cause.NETWORK_FAULT, FaultRemedy.CHECK_WINDOWS_NETWORK);
            case GROUP_FAILED -> filed(Cause.GROUP_FAILED, FaultRemedy.START_ROLE);
            case NEEDED_SIGNAL_UNKNOWN -> filed(Cause.SIGNAL_UNREADABLE, FaultRemedy.CHECK_SIGNAL);
            case VOLUME_WITHOUT_ACCESS -> filed(Cause.VOLUME_WITHOUT_ACCESS, FaultRemedy.CHECK_VOLUME);
            case REDUNDANCY_REDUCED,
                    POOL_WITHOUT_RESERVE,
                    NETWORK_NEVER_UP,
                    UNUSED_NETWORK_DOWN,
                    NODE_OUT,
                    NODE_PAUSED,
                    SIGNAL_UNKNOWN,
                    ROLE_PINNED,
                    ROLE_WITHOUT_MEMORY,
                    ROLE_HELD_UP,
                    ROLE_BUSY,
                    ROLE_UNKNOWN -> Optional.empty();
        };
    }

    private static Optional<Filing> filed(Cause cause, FaultRemedy remedy) {
        return Optional.of(new Filing(cause, remedy));
    }

    /** Returns the title of such a fault; empty for any other. */
    static Optional<String> title(Fault fault) {
        String part = "The " + fault.subject();
        return switch (fault.cause()) {
            case STORAGE_INACCESSIBLE -> Optional.of(part + " cannot be used");
            case NO_REDUNDANCY -> Optional.of(part + " lacks redundancy");
            case POOL_FAULT, NETWORK_FAULT -> Optional.of(part + " must be checked");
            case NEEDED_WITNESS_FAILED, WITNESS_FAILED, GROUP_FAILED -> Optional.of(part + " has failed");
            case NO_WITNESS -> Optional.of(part + " is missing");
            case WINDOWS_QUORUM_FORCED -> Optional.of(part + " was forced");
            case WITNESS_INSIDE -> Optional.of(part + " depends on that cluster");
            case VOLUME_FULL, POOL_FULL -> Optional.of(part + " is running out");
            case SIGNAL_UNREADABLE -> Optional.of(part + " cannot be read");
            default -> Optional.empty();
        };
    }
}
