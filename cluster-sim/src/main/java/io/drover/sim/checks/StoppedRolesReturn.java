package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.update.Immovable;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.StoppedRole;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsRoles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Drover stops a role only if it cannot leave, its setting permits that, and a drain was told to stop it in that way. Until the
 * role is brought online on the same node, that node's record says that it is owed a start. Drover starts no other role.
 * {@code LivenessCheck} holds that no such debt remains.
 */
final class StoppedRolesReturn extends Invariant {

    /** How old what the coordinator knows about a role may be, in nanoseconds. Queries of its owners can take minutes. */
    private static final long KNOWN_WITHIN = 300_000_000_000L;

    /** How long a role may have been off when its stop is decided, in nanoseconds. */
    private static final long POLLED_WITHIN = 30_000_000_000L;

    private static final long POLL_EVERY = 1_000_000_000L;

    private final SimWindowsCluster windows;
    private final Map<VmId, Long> stuckAt = new HashMap<>();
    private final Map<VmId, Long> stoppedAt = new HashMap<>();

    /** The node on which each role's stop was last decided. */
    private final Map<VmId, NodeId> homes = new HashMap<>();

    /** The roles that have been asked to stop, and have not done so yet. */
    private final Set<VmId> asked = new TreeSet<>();

    /** The roles that are off because they were asked to stop. */
    private final Set<VmId> owed = new TreeSet<>();

    private long lookedAt = -POLL_EVERY;

    StoppedRolesReturn(SimCluster cluster, Judgements judgements) {
        super("stopped roles return", cluster, judgements);
        this.windows = cluster.world().windows();
        windows.power().listen(this::ordered);
    }

    @Override
    void poll(long now) {
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        lookedAt = now;
        for (VmId role : windows.roles().all()) {
            if (isStuck(role)) {
                stuckAt.put(role, now);
            }
        }
        owed.forEach(this::requireNote);
    }

    private boolean isStuck(VmId role) {
        NodeId owner = windows.roles().owner(role);
        return windows.nodes().stream()
                .noneMatch(node -> !node.equals(owner) && windows.roles().fits(role, node));
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting) {
            owed.remove(vm);
        } else {
            stoppedAt.put(vm, cluster.world().kernel().now());
            if (asked.contains(vm) && (why == GuestEvent.SAVED_BY_WINDOWS || why == GuestEvent.FINISHES_SHUTDOWN)) {
                asked.remove(vm);
                owed.add(vm);
            }
        }
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof NodeRecord before && change.after() instanceof NodeRecord after) {
                after.stoppedRoles().stream()
                        .filter(note -> note.stage() == StoppedRole.Stage.STOPPING
                                && !before.stoppedRoles().contains(note))
                        .forEach(note -> decided(
                                after.id(),
                                windows.roles().inGroup(note.group()).orElseThrow()));
            }
        }
    }

    private void decided(NodeId node, VmId role) {
        judges();
        homes.put(role, node);
        long now = cluster.world().kernel().now();
        if (cluster.world()
                .ensemble()
                .truth(RecordKey.of(role))
                .filter(vm -> vm.spec().stopForMaintenance())
                .isEmpty()) {
            broken("the role " + role + " is to be stopped, although its settings do not permit that");
        } else if (!isStuck(role) && !isWithin(stuckAt.get(role), KNOWN_WITHIN, now)) {
            broken("the role " + role + " is to be stopped, although it could leave " + node);
        } else if (windows.roles().memory(role) == 0 && !isWithin(stoppedAt.get(role), POLLED_WITHIN, now)) {
            broken("the role " + role + " is owed a start, although it was off already");
        }
    }

    private static boolean isWithin(@Nullable Long at, long time, long now) {
        return at != null && now - at <= time;
    }

    private void ordered(NodeId node, PowerOrder order) {
        judges();
        VmId role = windows.roles().inGroup(order.group()).orElseThrow();
        if (!node.equals(homes.get(role))) {
            broken(node + " has the role " + role + " " + order.change().text() + ", whose stop was not decided there");
        } else if (order.change() == PowerOrder.Change.START) {
            owed.remove(role);
        } else {
            asked.add(role);
            Immovable way = order.change() == PowerOrder.Change.SAVE ? Immovable.SAVE : Immovable.SHUT_DOWN;
            if (cluster.world()
                    .ensemble()
                    .truth(RecordKey.of(order.drain()))
                    .filter(drain -> drain.policy().immovable() != way)
                    .isPresent()) {
                broken("the role " + role + " is stopped in a way that " + order.drain() + " was not told");
            }
        }
    }

    private void requireNote(VmId role) {
        boolean isNoted = Optional.ofNullable(homes.get(role))
                .flatMap(home -> cluster.world().ensemble().truth(RecordKey.of(home)))
                .flatMap(home -> home.stoppedRole(WindowsRoles.group(role)))
                .filter(note -> note.stage() != StoppedRole.Stage.BACK)
                .isPresent();
        if (!isNoted) {
            broken("Drover has stopped the role " + role + ", and no record says so");
        }
    }
}
