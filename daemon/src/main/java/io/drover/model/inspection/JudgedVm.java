package io.drover.model.inspection;

import io.drover.model.vm.GuestState;
import io.drover.model.windows.RoleState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A VM, with the hosts that could take it if it alone had to leave.
 *
 * @param memory the bytes that it takes now, or starts with; 0 if unknown
 * @param processors 0 if unknown
 * @param diskBytes what its guest sees of all its disks; 0 unless each size is known
 * @param role its state in its Windows cluster; empty if it is no role
 * @param notes what else it has that matters for a move or a reboot, in words
 * @param targets the hosts that earn a yes
 * @param move whether any host does, and otherwise why the best does not
 */
public record JudgedVm(
        String name,
        String host,
        GuestState state,
        long memory,
        int processors,
        int disks,
        long diskBytes,
        Optional<RoleState> role,
        Optional<Replica> replica,
        List<String> notes,
        List<String> targets,
        GradedAnswer move) {
    /**
     * Its other copy in Hyper-V Replica.
     *
     * @param server empty if unknown
     * @param age the time since the last copy; empty if none has arrived, or that is unknown
     */
    public record Replica(String server, Optional<Duration> age) {}
}
