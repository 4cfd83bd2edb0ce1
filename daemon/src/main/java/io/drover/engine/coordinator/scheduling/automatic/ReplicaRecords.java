package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Keeps each VM's {@link VmRecord#replica} in line with the reports of its host. This needs no operation, so a failover outlasts its own. */
public final class ReplicaRecords {
    private ReplicaRecords() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (VmRecord vm : round.vms().unsettled()) {
            vm.phase()
                    .node()
                    .flatMap(view::node)
                    .filter(host -> NodeStates.isInContact(host, view))
                    .ifPresent(host -> update(round, vm, host));
        }
    }

    private static void update(Round round, VmRecord vm, NodeView host) {
        if (!vm.replica().isFailoverPending()) {
            host.abilities()
                    .replicationOf(vm.spec())
                    .map(copy -> withFactsOf(copy, vm.replica()))
                    .filter(next -> !next.equals(vm.replica()))
                    .ifPresent(next -> round.put(vm.withReplica(next)));
        } else if (hasFailedOver(vm, host)) {
            // The time for a planned failover's reversal begins now.
            Optional<PlannedFailover> planned = vm.replica()
                    .planned()
                    .map(known -> known.withSince(round.view().now()));
            round.put(
                    vm.withReplica(vm.replica().withIsFailoverPending(false).withPlanned(planned)),
                    Reason.of(Severity.INFO, EventKind.VM, vm.id(), "has failed over to its replica on " + host.id())
                            .on(host.id()));
        }
    }

    /** What the host could not read stays as it was. */
    private static ReplicaRecord withFactsOf(Replication copy, ReplicaRecord known) {
        ReplicaRecord next =
                copy.startAction() == StartAction.UNKNOWN ? known : known.withStartAction(copy.startAction());
        return copy.state() == ReplicationState.UNKNOWN ? next : next.withUnreplicatedDisks(copy.excludedDisks());
    }

    /** An agent reports a replica as the VM's guest only once Hyper-V has failed over to it, and it has read the record. */
    private static boolean hasFailedOver(VmRecord vm, NodeView host) {
        return !host.abilities().copies().contains(vm.id())
                && host.guest(vm.id())
                        .filter(guest ->
                                guest.identifier().equalsIgnoreCase(vm.spec().hypervisorId()))
                        .isPresent();
    }
}
