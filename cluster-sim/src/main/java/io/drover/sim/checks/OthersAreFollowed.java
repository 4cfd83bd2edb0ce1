package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A guest that somebody has moved or started by hand is not turned off while it is its VM's only copy in memory, unless
 * an operator asks for that, it hangs, or its host has lost its lease.
 */
final class OthersAreFollowed extends Invariant {
    private static final Set<GuestEvent> BY_DROVER = Set.of(GuestEvent.TURNED_OFF, GuestEvent.SHUTS_DOWN);

    /** How long a request or the loss of a lease can have effects. */
    private static final long AFTERMATH = 90_000_000_000L;

    private final Executions executions;
    private final Map<VmId, NodeId> broughtTo = new HashMap<>();

    OthersAreFollowed(SimCluster cluster, Executions executions, Judgements judgements) {
        super("others are followed", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void changes(Truth.Change change) {
        VmId vm = change.vm();
        boolean isOnlyPaused = change.before().isExecuting() && change.after() == GuestState.PAUSED;
        if (change.why().isBy(GuestEvent.Source.OUTSIDER) && change.after().isInMemory() && !isOnlyPaused) {
            judges();
            broughtTo.put(vm, change.host());
        } else if (!change.after().isInMemory() && broughtTo.remove(vm, change.host())) {
            ended(change);
        }
    }

    private void ended(Truth.Change change) {
        VmId vm = change.vm();
        boolean isAsked = executions.record(vm).flatMap(VmRecord::stopRequest).isPresent()
                || executions.wasAskedToStop(vm, AFTERMATH);
        boolean isOnlyCopy = cluster.world().machines().stream()
                .noneMatch(host -> host.hypervisor()
                        .state(vm)
                        .filter(GuestState::isInMemory)
                        .isPresent());
        boolean isByLease = cluster.machine(change.host()).page().isHeld();
        if (BY_DROVER.contains(change.why())
                && isOnlyCopy
                && !isAsked
                && !isByLease
                && !excuses(Excuse.RESET_WHEN_HUNG, executions.mayBeReset(vm, change.host()))
                && !excuses(Excuse.LATE_CALL, change.isLate())) {
            broken("the only copy of " + vm + " " + change.why() + " on " + change.host() + "; its record says "
                    + executions
                            .record(vm)
                            .map(VmRecord::phase)
                            .map(Phase::toString)
                            .orElse("nothing"));
        }
    }
}
