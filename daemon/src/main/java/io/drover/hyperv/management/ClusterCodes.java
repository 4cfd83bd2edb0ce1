package io.drover.hyperv.management;

import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import java.util.List;

/** Reads the numbers by which root/MSCluster gives states. Any number that Microsoft does not document is unknown. */
final class ClusterCodes {
    // Each list is in the order of the values in WMI.
    private static final List<WindowsNodeState> NODE_STATES =
            List.of(WindowsNodeState.UP, WindowsNodeState.DOWN, WindowsNodeState.PAUSED, WindowsNodeState.JOINING);
    private static final List<WindowsNodeState> DRAIN_STATES = List.of(
            WindowsNodeState.PAUSED,
            WindowsNodeState.DRAINING,
            WindowsNodeState.DRAINED,
            WindowsNodeState.DRAIN_FAILED);
    private static final List<RoleState> ROLE_STATES =
            List.of(RoleState.ONLINE, RoleState.OFFLINE, RoleState.FAILED, RoleState.PARTLY_ONLINE, RoleState.PENDING);

    // The flags of CLUSTER_CSV_VOLUME_FAULT_STATE.
    private static final long REDIRECTED = 1;
    private static final long NO_ACCESS = 2;
    private static final long IN_MAINTENANCE = 4;
    private static final long DISMOUNTED = 8;

    private ClusterCodes() {}

    /**
     * Returns the state of a node. State has no value for an isolated or quarantined one, which never counts as up.
     *
     * @param statusInformation 0 normal, 1 isolated, 2 quarantined
     */
    static WindowsNodeState node(long state, long drainStatus, long statusInformation) {
        WindowsNodeState plain = at(state, NODE_STATES, WindowsNodeState.UNKNOWN);
        if (statusInformation != 0 && !plain.isOut()) {
            return WindowsNodeState.UNKNOWN;
        }
        return plain == WindowsNodeState.PAUSED ? at(drainStatus, DRAIN_STATES, WindowsNodeState.UNKNOWN) : plain;
    }

    static RoleState role(long state) {
        return at(state, ROLE_STATES, RoleState.UNKNOWN);
    }

    /** Maintenance mode explains why a volume is dismounted, so it comes before that flag. */
    static VolumeState volume(long faultState) {
        if ((faultState & ~(REDIRECTED | NO_ACCESS | IN_MAINTENANCE | DISMOUNTED)) != 0) {
            return VolumeState.UNKNOWN;
        } else if ((faultState & NO_ACCESS) != 0) {
            return VolumeState.NO_ACCESS;
        } else if ((faultState & IN_MAINTENANCE) != 0) {
            return VolumeState.IN_MAINTENANCE;
        } else if ((faultState & DISMOUNTED) != 0) {
            return VolumeState.NO_ACCESS;
        }
        return faultState == REDIRECTED ? VolumeState.REDIRECTED : VolumeState.ONLINE;
    }

    /** Windows' own value for unknown is -1, which arrives signed or unsigned. */
    private static <S> S at(long value, List<S> states, S unknown) {
        return value >= 0 && value < states.size() ? states.get((int) value) : unknown;
    }
}
