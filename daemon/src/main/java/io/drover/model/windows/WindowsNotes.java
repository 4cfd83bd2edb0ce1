package io.drover.model.windows;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the coordinator has stored about a host's part in a Windows failover cluster. Windows does not say where a role
 * came from, and the host that fails may be the coordinator's. Immutable.
 *
 * @param node the host's name there; empty if it is in no Windows cluster
 * @param incarnation that of the node when the roles were noted
 * @param roles those that run on the host, or did when that was last known
 * @param loss the last time that roles went down with the host
 * @param away the roles that had to leave the host, and that a failback brings back
 * @param isEmptied whether the node was paused there, and ran no role, when it last took part
 * @param bootId that of the host when the roles were noted; empty if unknown
 * @param isIsolated whether Windows has isolated the node since, so that the roles could not be live migrated
 * @param isCoordinator whether the host has noted its roles itself, so that none can have left while nobody noted it
 */
public record WindowsNotes(
        String node,
        long incarnation,
        List<NotedRole> roles,
        Optional<RoleLoss> loss,
        List<AwayRole> away,
        boolean isEmptied,
        String bootId,
        boolean isIsolated,
        boolean isCoordinator) {
    public static final WindowsNotes NONE =
            new WindowsNotes("", 0, List.of(), Optional.empty(), List.of(), false, "", false, false);

    /** A role, by the name of its VM and by its own. */
    public record NotedRole(VmId vm, String group) {}

    /**
     * A role that had to leave the host.
     *
     * @param node the Windows node that it went to; empty until that is known
     */
    public record AwayRole(NotedRole role, String node) {}

    /**
     * Roles have gone down because their node left its Windows cluster.
     *
     * @param at when the coordinator learned of the first
     * @param isNodeOut whether the node has been out ever since
     * @param down those that have not been seen online since
     * @param back the others
     * @param backOn where each of those came back, by its group; release 0.7.0 did not store that
     */
    public record RoleLoss(
            Instant at, boolean isNodeOut, List<NotedRole> down, List<NotedRole> back, Map<String, NodeId> backOn) {
        public RoleLoss {
            down = List.copyOf(down);
            back = List.copyOf(back);
            backOn = Collections.unmodifiableSortedMap(new TreeMap<>(backOn));
        }

        public Stream<NotedRole> all() {
            return Stream.concat(down.stream(), back.stream());
        }
    }

    public WindowsNotes {
        roles = List.copyOf(roles);
        away = List.copyOf(away);
    }

    /** Returns the roles that a failed host still has, and those that went down with it and run nowhere yet. */
    public Stream<NotedRole> awaitingFailover() {
        return Stream.concat(
                roles.stream(), loss.filter(RoleLoss::isNodeOut).stream().flatMap(lost -> lost.down().stream()));
    }

    /** Returns the roles that the host has, and those that last went down with it. */
    public Stream<NotedRole> all() {
        return Stream.concat(roles.stream(), loss.stream().flatMap(RoleLoss::all));
    }
}
