package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.AutomaticActions;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Truth;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A VM on its host's own disks starts with that host whenever Hyper-V alone would have started it, unless a person has
 * prepared or stopped it. That must not depend on an agent, a quorum or an armed cluster, so it is judged at the boot.
 */
final class LocalVmsRun extends Invariant {
    private final Executions executions;

    /** The VMs that a person has set not to start with their hosts, or has prepared at any time. */
    private final Set<VmId> optedOut = new HashSet<>();

    /** The VMs that have stopped for no other reason than the end of their host's boot. */
    private final Map<VmId, Boot> awaited = new TreeMap<>();

    /** A host, and its {@link Machine#powerCycles} when it is up again. */
    private record Boot(NodeId host, int powerCycles) {}

    LocalVmsRun(SimCluster cluster, Executions executions, Judgements judgements) {
        super("local VMs run", cluster, judgements);
        this.executions = executions;
        for (ClusterPlan.Vm vm : cluster.plan().vms()) {
            if (vm.spec().prepareReplica()
                    || vm.replica()
                            .filter(replica -> replica.startAction() == StartAction.NOTHING)
                            .isPresent()) {
                optedOut.add(vm.spec().id());
            }
        }
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof VmRecord vm && vm.spec().prepareReplica()) {
                optedOut.add(vm.id());
            }
        }
    }

    @Override
    void changes(Truth.Change change) {
        Machine host = cluster.machine(change.host());
        if (change.after().isExecuting() || change.why() == GuestEvent.SUPERSEDED) {
            awaited.remove(change.vm());
        } else if (change.before().isExecuting()
                && host.hypervisor().automaticActions().applyTo(change.vm())
                && goesWithHost(change)) {
            judges();
            awaited.put(change.vm(), new Boot(host.id(), host.powerCycles() + (host.isUp() ? 1 : 0)));
        }
    }

    private boolean goesWithHost(Truth.Change change) {
        return change.why() == GuestEvent.LOSES_HOST
                || change.why() == GuestEvent.SAVED_WITH_HOST
                || executions
                        .record(change.vm())
                        .filter(vm -> vm.desired() == DesiredState.RUNNING)
                        .flatMap(VmRecord::stopRequest)
                        .flatMap(request -> cluster.world().ensemble().truth(RecordKey.of(request.operation())))
                        .filter(Operation::isForShutdown)
                        .isPresent();
    }

    @Override
    void poll(long now) {
        for (VmId vm : List.copyOf(awaited.keySet())) {
            Boot boot = awaited.get(vm);
            if (boot != null && hasHappened(boot)) {
                awaited.remove(vm);
                AutomaticActions hyperv =
                        cluster.machine(boot.host).hypervisor().automaticActions();
                // A start that fails would have failed without Drover.
                if (!optedOut.contains(vm) && !hyperv.isStartedAtBoot(vm) && !hyperv.isDelayed(vm)) {
                    broken(vm + " stays off after the boot of " + boot.host
                            + ", although Hyper-V alone would start it");
                }
            }
        }
    }

    private boolean hasHappened(Boot boot) {
        Machine host = cluster.machine(boot.host);
        return host.isUp() && host.powerCycles() >= boot.powerCycles;
    }
}
