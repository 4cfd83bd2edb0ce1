package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** No VM starts while one that it starts after is about to start too. */
final class StartsInOrder extends Invariant {
    /** How long it may take from the decision to start a VM until it runs, and from a crash until it is known. */
    private static final long LAG = 4_000_000_000L;

    /** The same, while messages, calls and writes are delayed. */
    private static final long LAG_WITH_FAULTS = 10_000_000_000L;

    private final Executions executions;

    /** Since when each VM has been about to start. */
    private final Map<VmId, Long> dueSince = new HashMap<>();

    StartsInOrder(SimCluster cluster, Executions executions, Judgements judgements) {
        super("starts in order", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof VmRecord vm
                    && vm.phase() instanceof Phase.Assigned
                    && !(change.before() instanceof VmRecord before && before.phase() instanceof Phase.Assigned)) {
                check(vm, "is given a host", LAG_WITH_FAULTS);
            }
            if (change.after() == null && change.before() instanceof VmRecord removed) {
                dueSince.remove(removed.id());
            } else if (change.after() instanceof VmRecord vm && !isDue(vm)) {
                dueSince.remove(vm.id());
            } else if (change.after() instanceof VmRecord vm
                    && executions.hosts(vm.id()).isEmpty()) {
                dueSince.putIfAbsent(vm.id(), cluster.world().kernel().now());
            }
        }
    }

    /** One that is only saved or paused goes on by itself, and one that waits for its host may wait for good. */
    private boolean isDue(VmRecord vm) {
        boolean isInMemory = vm.phase()
                .node()
                .flatMap(host -> cluster.machine(host).hypervisor().state(vm.id()))
                .filter(state -> state != GuestState.OFF)
                .isPresent();
        return vm.desired() == DesiredState.RUNNING
                && !vm.failed()
                && !vm.isBlockedByCopy()
                && !isInMemory
                && vm.stopRequest().isEmpty()
                && vm.spec().isProtected()
                && vm.spec().priority() != Priority.NO_AUTO_START;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting) {
            dueSince.remove(vm);
        }
        if (isExecuting && why == GuestEvent.STARTS && !isUnforeseen) {

            // Any of the calls between the decision and the start may hang.
            executions.record(vm).ifPresent(record -> check(record, "starts", Long.MAX_VALUE));
        }
    }

    private void check(VmRecord vm, String what, long lagWithFaults) {
        long now = cluster.world().kernel().now();
        for (VmId needed : vm.spec().startAfter()) {
            judges();
            Long since = dueSince.get(needed);
            if (since != null
                    && now - since > LAG
                    && executions.record(needed).filter(this::isDue).isPresent()
                    && !excuses(Excuse.NEWS_DELAYED, !cluster.world().isFair() && now - since <= lagWithFaults)) {
                broken(vm.id() + " " + what + ", and " + needed + " has waited to start since "
                        + Journal.seconds(since));
            }
        }
    }
}
