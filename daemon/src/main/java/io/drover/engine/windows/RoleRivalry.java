package io.drover.engine.windows;

import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.model.Grade;
import io.drover.model.windows.WindowsCluster.Role;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the roles for which there is memory, but not in every order. Windows places one role after the other, and no
 * reading shows in which order or where, so other roles may fill the nodes that suit one. Single use.
 */
final class RoleRivalry {

    private final Map<Role, MoveQuestion> moves;
    private final List<Host> hosts;
    private final Map<Role, List<Host>> takers = new HashMap<>();
    private final long total;

    /** Whatever roles take on a node together is a multiple of this many bytes. */
    private final long unit;

    /** Takes the roles that need memory on another node, and those nodes before any role has come. */
    RoleRivalry(Map<Role, MoveQuestion> moves, Collection<Host> hosts) {
        this.moves = moves;
        this.hosts = hosts.stream().filter(host -> host.closed().isEmpty()).toList();
        this.total =
                moves.values().stream().mapToLong(move -> move.vm().memory()).sum();
        this.unit = Math.max(
                1,
                moves.values().stream()
                        .map(move -> BigInteger.valueOf(move.vm().memory()))
                        .reduce(BigInteger.ZERO, BigInteger::gcd)
                        .longValue());
    }

    /** Returns false if the other roles are too small together to leave a role without a node, wherever they go. */
    boolean mayBeCrowdedOut(Role role) {
        MoveQuestion move = Objects.requireNonNull(moves.get(role));
        long own = move.vm().memory();
        // The memory that other roles must take so that no suitable node has room left for this role.
        long toFill = 0;
        List<Host> suitable = new ArrayList<>();
        for (Host host : hosts) {
            if (MoveRule.judge(move, host).grade() == Grade.YES) {
                suitable.add(host);
                toFill += ((host.memoryFree() - own) / unit + 1) * unit;
                if (toFill > total - own) {
                    return false;
                }
            }
        }
        long rivals = moves.entrySet().stream()
                .filter(other -> !other.getKey().equals(role) && !Collections.disjoint(takers(other), suitable))
                .mapToLong(other -> other.getValue().vm().memory())
                .sum();
        return toFill <= rivals;
    }

    /** Returns the nodes that would accept a role and have the memory for it. */
    private List<Host> takers(Map.Entry<Role, MoveQuestion> role) {
        return takers.computeIfAbsent(
                role.getKey(),
                _ -> hosts.stream()
                        .filter(host -> host.memoryFree()
                                        >= role.getValue().vm().memory()
                                && MoveRule.refusal(role.getValue(), host).isEmpty())
                        .toList());
    }
}
