package io.drover.model.windows;

import io.drover.model.VmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the coordinator has stored about a host's part in a Windows failover cluster. Windows does not say where a role
 * came from, and the host that fails may be the coordinator's. Immutable.
 *
 * @param node the host's name there; empty if it is in no Windows cluster
 * @param incarnation that of the node when the roles were noted
 * @param roles those that run on the host, or did when that was last known
 * @param loss the last time that roles went down with the host
 */
public record WindowsNotes(String node, long incarnation, List<NotedRole> roles, Optional<RoleLoss> loss) {
    public static final WindowsNotes NONE = new WindowsNotes("", 0, List.of(), Optional.empty());

    /** A role, by the name of its VM and by its own. */
    public record NotedRole(VmId vm, String group) {}

    /**
     * Roles have gone down because their node left its Windows cluster.
     *
     * @param at when the coordinator learned of the first
     * @param isNodeOut whether the node has been out ever since
     * @param down those that have not been seen online since
     * @param back the others
     */
    public record RoleLoss(Instant at, boolean isNodeOut, List<NotedRole> down, List<NotedRole> back) {
        public RoleLoss {
            down = List.copyOf(down);
            back = List.copyOf(back);
        }

        public Stream<NotedRole> all() {
            return Stream.concat(down.stream(), back.stream());
        }
    }

    public WindowsNotes {
        roles = List.copyOf(roles);
    }

    /** Returns the roles that the host has, and those that last went down with it. */
    public Stream<NotedRole> all() {
        return Stream.concat(roles.stream(), loss.stream().flatMap(RoleLoss::all));
    }
}
