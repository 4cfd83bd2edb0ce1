package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A paused or saved guest keeps its memory while its VM has no other owner and nobody asks for a stop. Only the watchdog process
 * of a fenced host may turn it off, to free its disks for another host. One that somebody has saved also stays with a
 * host that goes away in order.
 */
final class MemoryIsKept extends Invariant {
    private static final Set<GuestEvent> BY_DROVER =
            Set.of(GuestEvent.TURNED_OFF, GuestEvent.ENDED_WITH_LEASE, GuestEvent.FORGOTTEN);

    /** From the last listing to the end of the guest's process. */
    private static final long TURNING_OFF = 1_000_000_000L;

    /** How long a request to stop can have effects. */
    private static final long AFTERMATH = 90_000_000_000L;

    private final Executions executions;

    /** The guest of each VM that has stopped running last. */
    private final Map<VmId, Halt> halts = new HashMap<>();

    /** The halts during which the host was being fenced, and another host could have started the VM. */
    private final Set<Halt> wanted = new HashSet<>();

    private record Halt(VmId vm, NodeId host, long at, long generation, boolean mayBeReset) {}

    MemoryIsKept(SimCluster cluster, Executions executions, Judgements judgements) {
        super("memory is kept", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void changes(Truth.Change change) {
        VmId vm = change.vm();
        long now = cluster.world().kernel().now();
        Optional<VmRecord> owned = executions
                .record(vm)
                .filter(record -> record.phase() instanceof Phase.Placed placed
                        && placed.owner().equals(change.host()));
        if (change.after().isExecuting()) {
            halts.remove(vm);
        } else if (change.before().isExecuting()) {
            judges();
            owned.ifPresent(record -> halts.put(
                    vm,
                    new Halt(vm, change.host(), now, record.generation(), executions.mayBeReset(vm, change.host()))));
        }
        Halt halt = halts.get(vm);
        boolean isLost = (change.before() == GuestState.PAUSED || change.before() == GuestState.SAVED)
                && BY_DROVER.contains(change.why());
        if (isLost
                && halt != null
                && halt.host.equals(change.host())
                && !(wanted.contains(halt) && change.why() == GuestEvent.ENDED_WITH_LEASE)
                && owned.filter(record -> record.generation() == halt.generation
                                && record.stopRequest().isEmpty())
                        .isPresent()
                && !executions.wasAskedToStop(vm, AFTERMATH)
                && !excuses(Excuse.LATE_TURN_OFF, change.isLate())
                // No agent can take back a reset that it sent before the guest stalled.
                && !excuses(Excuse.RESET_WHEN_HUNG, halt.mayBeReset && now - halt.at < TURNING_OFF)
                && !excuses(Excuse.PAUSE_NOT_SEEN, isUnseen(change))) {
            broken(vm + " was " + change.before() + " on " + change.host() + ", which still owns it, and "
                    + change.why());
        }
    }

    private boolean isUnseen(Truth.Change change) {
        return change.why() == GuestEvent.ENDED_WITH_LEASE
                && cluster.machine(change.host()).hypervisor().listings().wereMissingWithin(TURNING_OFF);
    }

    @Override
    void poll(long now) {
        for (Halt halt : halts.values()) {
            if (!wanted.contains(halt) && isWantedElsewhere(halt)) {
                wanted.add(halt);
            }
        }
    }

    private boolean isWantedElsewhere(Halt halt) {
        return cluster.machine(halt.host).hypervisor().state(halt.vm).equals(Optional.of(GuestState.PAUSED))
                && cluster.world()
                        .ensemble()
                        .truth(RecordKey.of(halt.host))
                        .filter(node -> node.fencing() != FencingState.CLEAR)
                        .isPresent()
                && new Seating(cluster).couldFailOver(halt.vm, halt.host);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (epoch.isPresent()
                    && change.before() instanceof VmRecord before
                    && change.after() instanceof VmRecord after
                    && before.has(OutsideAct.Kind.SAVED)
                    && before.stopRequest().isEmpty()
                    && isGoingInOrder(before)
                    && (after.phase() instanceof Phase.Stopped || isStoppedUnasked(after))) {
                broken(before.id() + " was saved by somebody, and is taken from "
                        + before.phase().nodes());
            }
        }
    }

    private boolean isGoingInOrder(VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(owner -> cluster.world().ensemble().truth(RecordKey.of(owner)))
                .filter(node -> node.mode() == NodeMode.LEAVING && !node.isConfirmedOff())
                .isPresent();
    }

    private boolean isStoppedUnasked(VmRecord vm) {
        return vm.stopRequest()
                .flatMap(request -> cluster.world().ensemble().truth(RecordKey.of(request.operation())))
                .filter(Operation::isAutomatic)
                .isPresent();
    }
}
