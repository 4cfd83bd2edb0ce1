package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Eras;
import io.drover.sim.world.GuestEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A VM runs only on its recorded owner, or on the source or target of its migration. It never runs on disks that the
 * record does not name yet, unless the hypervisor moves them with it in one step.
 */
final class OwnerExecutes extends Invariant {
    private final Executions executions;

    /** The VMs that a host which was left behind has started, and still runs. */
    private final Map<VmId, NodeId> startedApart = new HashMap<>();

    OwnerExecutes(SimCluster cluster, Executions executions, Judgements judgements) {
        super("owner executes", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        startedApart.remove(vm, host);
        if (isExecuting) {
            if (cluster.world().eras().isLeftBehind(host)) {
                startedApart.put(vm, host);
            }
            executions.record(vm).ifPresent(record -> check(vm, record, "begins (" + why + ")"));
        }
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            // A VM that is already running when it is added has no owner yet.
            if (change.key().kind().equals(RecordKind.VMS)
                    && change.before() != null
                    && change.after() instanceof VmRecord record) {
                check(record.id(), record, "goes on after a write by " + writer);
            }
        }
    }

    private void check(VmId vm, VmRecord record, String what) {
        executions.hosts(vm).forEach((host, execution) -> {
            judges();
            boolean isOnNewDisks = record.phase() instanceof Phase.Migrating move
                    && move.target().equals(host)
                    && !move.storage().isEmpty()
                    && !cluster.world().isAtomic();
            if ((isOnNewDisks || !isOwner(host, record)) && !execution.isUnforeseen()) {
                broken(vm + " on " + host + " " + what + ", its record says " + record.phase() + "; "
                        + cluster.console().describe(host));
            }
        });
    }

    /** A host that a forced quorum has left behind has only its own ensemble's records. {@link NeverTwo} still judges it. */
    private boolean isOwner(NodeId host, VmRecord latest) {
        Eras eras = cluster.world().eras();
        // A guest without a lease goes on while its host is shut out, and the record can follow only once that rejoins.
        boolean wasShutOut = host.equals(startedApart.get(latest.id()))
                || cluster.namesakes().holdsName(host);
        boolean isYetToBeFound =
                wasShutOut && latest.spec().isUnleased() && latest.phase().equals(new Phase.Stopped(Optional.of(host)));
        return latest.phase().nodes().contains(host)
                || isYetToBeFound
                || (eras.isLeftBehind(host)
                        && eras.of(cluster.machine(host))
                                .truth(RecordKey.of(latest.id()))
                                .filter(own -> own.phase().nodes().contains(host))
                                .isPresent());
    }
}
