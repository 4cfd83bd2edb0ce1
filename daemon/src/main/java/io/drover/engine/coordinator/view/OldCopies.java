package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.CopyReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when the copy that a failover has left behind is saved. That happens if its host returns with it running, and
 * the recovered VM runs too. Saving destroys nothing, so an administrator can still choose the old copy. Pure.
 */
public final class OldCopies {
    private OldCopies() {}

    /**
     * Returns the orders for the node that has sent this report.
     *
     * @param cluster asked only if the node runs a copy
     */
    public static List<ReplicaOrder> due(Supplier<ClusterView> cluster, NodeReport report) {
        if (report.abilities().host().copyReports().isEmpty()) {
            return List.of();
        }
        List<VmId> running = report.abilities().host().copyReports().entrySet().stream()
                .filter(copy -> copy.getValue().isRunning())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (running.isEmpty()) {
            return List.of();
        }
        ClusterView view = cluster.get();
        return running.stream()
                .flatMap(name -> view.vm(name).stream())
                .filter(vm -> vm.copyOn(report.node())
                        .filter(OtherCopy::isToBeSavedIfRunning)
                        .isPresent())
                .filter(vm -> CopyStates.works(view, vm))
                .map(vm -> ReplicaOrder.saveOldCopy(vm.spec()))
                .toList();
    }

    /**
     * Returns what a VM's present copy would do at its host's boot after a failover. Without a start action it stays off,
     * unless the silent nodes are enough for a cluster of their own, which would know nothing of the failover.
     */
    public static StartAction atBoot(ClusterView view, VmRecord vm) {
        StartAction action = vm.replica().startAction();
        return (action == StartAction.NOTHING || action == StartAction.DELAYED)
                        && UnheardReplicas.areMostVotersSilent(view)
                ? StartAction.UNKNOWN
                : action;
    }

    /** Returns the host on which the VM's old copy has run since that host returned, and was saved after a given time. */
    public static Optional<NodeId> savedAfter(Instant time, VmRecord vm, ClusterView view) {
        return vm.otherCopies().stream()
                .filter(copy ->
                        copy.state() == OtherCopy.State.OUTDATED && copy.since().isAfter(time))
                .filter(copy -> copy.isToBeSavedIfRunning() || vm.spec().prepareReplica())
                .filter(copy -> CopyStates.report(view, vm, copy.node())
                        .filter(report -> report.state() == GuestState.SAVED)
                        .isPresent())
                // Its state changes only when it starts or stops, and the failover was before the return.
                .filter(copy -> copy.since()
                        .isAfter(CopyStates.reportingSince(
                                view, view.node(copy.node()).orElseThrow())))
                .map(OtherCopy::node)
                .findFirst();
    }

    /** Microsoft does not say whether a changed action calls off a start that is already waiting. Drover adds to shorter delays. */
    private static boolean isPastDelay(ClusterView view, OtherCopy copy) {
        return view.node(copy.node())
                .map(host -> CopyStates.reportingSince(view, host).plus(BootChange.START_DELAY.multipliedBy(2)))
                .filter(view.now()::isAfter)
                .isPresent();
    }

    /** Ends the watch over an old copy that Hyper-V will not start again, so that a person may start it to rescue data. */
    static OtherCopy reviewed(ClusterView view, VmRecord vm, OtherCopy copy) {
        boolean staysAtRest = copy.isToBeSavedIfRunning()
                && (vm.spec().prepareReplica() || isPastDelay(view, copy))
                && CopyStates.report(view, vm, copy.node())
                        .map(CopyReport::state)
                        .filter(state -> !state.isInMemory())
                        .isPresent()
                && view.node(copy.node())
                        .flatMap(host -> host.abilities().replicationOf(vm.spec()))
                        .filter(replication -> replication.startAction() == StartAction.NOTHING)
                        .isPresent();
        return staysAtRest ? copy.savedIfRunning(false) : copy;
    }
}
