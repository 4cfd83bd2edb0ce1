package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.util.Optional;

/** An owner keeps its VM running, unless it was recently asked to stop it, or the guest hangs and is to be reset. */
final class StoppedForAReason extends Invariant {

    /** A guest that has received a shutdown request still shuts down, even if it should now run again. */
    private static final long HEARD = 10_000_000_000L;

    private final Executions executions;

    StoppedForAReason(SimCluster cluster, Executions executions, Judgements judgements) {
        super("stopped for a reason", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        Optional<VmRecord> owned = executions
                .record(vm)
                .filter(record -> record.phase() instanceof Phase.Placed placed
                        && placed.owner().equals(host)
                        && record.stopRequest().isEmpty());

        if (isExecuting || !why.isBy(GuestEvent.Source.AGENT)) {
            return;
        }
        judges();
        if (owned.isPresent()
                && !isAsked(vm, host)
                && !isForLease(host, why)
                && !excuses(Excuse.LATE_TURN_OFF, isUnforeseen)) {
            broken(vm + " on " + host + " " + why + ", and nobody wants that; "
                    + cluster.console().describe(host));
        }
    }

    /** The agent saves the guests that it has paused for the lease, and one of them may just have resumed. */
    private boolean isForLease(NodeId host, GuestEvent why) {
        return why == GuestEvent.SAVED && !cluster.machine(host).mayRunGuests();
    }

    /** A slow network can deliver a request after it was cancelled, and the owner cannot know that yet. */
    private boolean isAsked(VmId vm, NodeId host) {
        return executions.wasAskedToStop(vm, HEARD)
                || excuses(Excuse.RESET_WHEN_HUNG, executions.mayBeReset(vm, host))
                || cluster.agent(host)
                        .flatMap(agent -> agent.stopReadAt(vm))
                        .filter(at -> cluster.world().kernel().now() - at < HEARD)
                        .isPresent();
    }
}
