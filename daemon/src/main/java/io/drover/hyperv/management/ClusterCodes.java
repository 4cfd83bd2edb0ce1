package io.drover.hyperv.management;

import io.drover.hyperv.wsman.CimInstance;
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

    // Of the flags of CLUSTER_NODE_STATUS, the others only describe a drain or a placement.
    private static final long ISOLATED = 1;
    private static final long QUARANTINED = 2;

    private ClusterCodes() {}

    /**
     * Returns the state of a node. State has no value for an isolated or quarantined one, so the flags come first, and
     * a node without them is not known to be in.
     */
    static WindowsNodeState node(long state, long drainStatus, long statusInformation) {
        WindowsNodeState plain = at(state, NODE_STATES, WindowsNodeState.UNKNOWN);
        if (isUnknown(statusInformation)) {
            return plain.isOut() ? plain : WindowsNodeState.UNKNOWN;
        } else if ((statusInformation & QUARANTINED) != 0) {
            return WindowsNodeState.QUARANTINED;
        } else if ((statusInformation & ISOLATED) != 0) {
            return WindowsNodeState.ISOLATED;
        }
        return plain == WindowsNodeState.PAUSED ? at(drainStatus, DRAIN_STATES, WindowsNodeState.UNKNOWN) : plain;
    }

    static RoleState role(long state) {
        return at(state, ROLE_STATES, RoleState.UNKNOWN);
    }

    /**
     * Maintenance mode explains why a volume is dismounted. An unlisted flag never hides that there is no access, and
     * never passes for good.
     */
    static VolumeState volume(long faultState) {
        if (isUnknown(faultState)) {
            return VolumeState.UNKNOWN;
        } else if ((faultState & NO_ACCESS) != 0 || (faultState & (DISMOUNTED | IN_MAINTENANCE)) == DISMOUNTED) {
            return VolumeState.NO_ACCESS;
        } else if ((faultState & ~(REDIRECTED | IN_MAINTENANCE | DISMOUNTED)) != 0) {
            return VolumeState.UNKNOWN;
        } else if ((faultState & IN_MAINTENANCE) != 0) {
            return VolumeState.IN_MAINTENANCE;
        }
        return faultState == REDIRECTED ? VolumeState.REDIRECTED : VolumeState.ONLINE;
    }

    /** Returns a number of a row, or Windows' own value for unknown if the row lacks it. */
    static long of(CimInstance row, String property) {
        return row.sint64(property).orElse(-1);
    }

    /** Windows' own value for unknown is -1, which arrives signed or unsigned. */
    static boolean isUnknown(long value) {
        return value < 0 || value == 0xFFFFFFFFL;
    }

    private static <S> S at(long value, List<S> states, S unknown) {
        return value >= 0 && value < states.size() ? states.get((int) value) : unknown;
    }
}
