package io.drover.sim.checks;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A running guest is turned off for the lease only if another host could otherwise run it too: the lease has ended, and
 * the host was asked in time to pause the guest, and has not done it. {@link MemoryIsKept} judges paused guests, and
 * {@link NoHarm} whether the lease had to end.
 */
final class TurnOffsAreNeeded extends Invariant {
    /** The watchdog process polls, and waits briefly for a listing, before it asks for the pause. */
    private static final long ASKED_WITHIN = 650_000_000L;

    /** When each host last had no watchdog process that could act. */
    private final Map<NodeId, Long> unguardedAt = new HashMap<>();

    TurnOffsAreNeeded(SimCluster cluster, Judgements judgements) {
        super("turn-offs are needed", cluster, judgements);
    }

    @Override
    void poll(long now) {
        for (Machine machine : cluster.world().machines()) {
            if (machine.isWatchdogLost() || !machine.isAwake()) {
                unguardedAt.put(machine.id(), now);
            }
        }
    }

    @Override
    void turnsOffForLease(Truth.TurnOff request) {
        judges();
        Machine host = cluster.machine(request.host());
        long now = cluster.world().kernel().now();
        if (excuses(Excuse.LATE_TURN_OFF, request.checkedAt() != now)) {
            return;
        }
        String act = request.vm() + " is turned off on " + request.host();
        if (!host.isLeaseOver()) {
            broken(act + " under a valid lease");
        } else if (host.hypervisor().isExecuting(request.vm())) {
            Optional<Deadlines> lease = host.page().read();
            // A host that has had no lease since its boot may run no guest at all.
            long dueAt = lease.map(last -> now - (host.clock().read() - last.holdAt()))
                    .orElse(request.runsSince());
            boolean wasAskedInTime = request.pauseRequestedAt().orElse(Long.MAX_VALUE) <= dueAt + ASKED_WITHIN;
            boolean hadNoTime =
                    request.runsSince() > dueAt || unguardedAt.getOrDefault(request.host(), Long.MIN_VALUE) >= dueAt;
            if (!wasAskedInTime && !excuses(Excuse.NO_TIME_TO_PAUSE, hadNoTime)) {
                broken(act + ", and nobody has asked in time to pause it");
            }
        }
    }
}
