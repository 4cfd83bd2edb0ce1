package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.AssumedReports;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Identifies requests that would be refused only for lack of a host report that is about to arrive. */
public final class AwaitedReports {
    private AwaitedReports() {}

    /** Returns whether to defer a request briefly. */
    public static boolean isAwaited(ClusterView view, Request request) {
        ClusterView prepared = request.context().dryRun() ? asIfListed(view, request) : view;
        return whereabouts(prepared, request)
                        .filter(found -> found.isPassing() || isUnreported(request, found))
                        .isPresent()
                || (choosesHosts(request)
                        && view.nodes().values().stream().anyMatch(node -> NodeStates.isJoining(node, view)))
                || (request instanceof Request.MigrateVm move
                        && view.vm(move.vm())
                                .filter(vm -> hasJustArrived(view, vm))
                                .isPresent())
                || (request instanceof Request.RemoveVm remove
                        && view.vm(remove.vm())
                                .flatMap(record -> VmRequests.unsettled(view, record))
                                .isPresent());
    }

    /** A host's answer about a guest that has just started may overtake its report, and a monitored VM is never started. */
    private static boolean isUnreported(Request request, Whereabouts found) {
        return found instanceof Whereabouts.Off
                && request instanceof Request.AddVm add
                && add.spec().isWatched()
                && add.desired() == DesiredState.RUNNING;
    }

    /** A migration ends with the target's write, which may overtake the target's report. */
    private static boolean hasJustArrived(ClusterView view, VmRecord vm) {
        return VmRequests.unsettled(view, vm)
                .filter(owner -> NodeStates.isHeard(owner, view.now()))
                .flatMap(
                        owner -> vm.lastMigration().filter(last -> last.target().equals(owner.id())))
                .isPresent();
    }

    private static boolean choosesHosts(Request request) {
        return request instanceof Request.MigrateVm
                || request instanceof Request.Drain
                || request instanceof Request.Evacuate
                || request instanceof Request.Resume
                || request instanceof Request.Balance;
    }

    /** Returns the guests in deferred requests that the node must list as clustered. */
    public static SortedSet<VmId> listings(ClusterView view, Collection<Request> waiting, NodeId node) {
        TreeSet<VmId> vms = new TreeSet<>();
        for (Request request : waiting) {
            if (!request.context().dryRun() && listingHost(view, request).equals(Optional.of(node))) {
                vms.add(vm(request).orElseThrow());
            }
        }
        return vms;
    }

    /** Returns the view after a request's listing. A preview asks for none, because a guest under the lease can be paused. */
    static ClusterView asIfListed(ClusterView view, Request request) {
        AssumedReports reports = new AssumedReports();
        listingHost(view, request)
                .ifPresent(node -> reports.list(node, vm(request).orElseThrow()));
        return reports.appliedTo(view);
    }

    private static Optional<NodeId> listingHost(ClusterView view, Request request) {
        return whereabouts(view, request)
                .flatMap(found -> found instanceof Whereabouts.RunsUnheld runs && runs.isPassing()
                        ? Optional.of(runs.node())
                        : Optional.empty());
    }

    /** Returns the whereabouts of the VM that a request adds or starts, or empty for other requests. */
    private static Optional<Whereabouts> whereabouts(ClusterView view, Request request) {
        Optional<VmId> vm = vm(request).filter(id -> !view.isUnreadable(id));
        Optional<Phase> phase = vm.flatMap(id -> view.vm(id)).map(VmRecord::phase);
        boolean isNobodys = phase.map(now -> now instanceof Phase.Stopped && request instanceof Request.StartVm)
                .orElse(request instanceof Request.AddVm);
        return vm.filter(id -> isNobodys)
                .map(id -> request instanceof Request.AddVm add
                        ? VmAdditions.whereabouts(view, add)
                        : Whereabouts.of(view, view.vm(id).orElseThrow().spec(), phase.flatMap(Phase::node)));
    }

    private static Optional<VmId> vm(Request request) {
        if (request instanceof Request.AddVm add) {
            return Optional.of(add.spec().id());
        }
        return request instanceof Request.StartVm start ? Optional.of(start.vm()) : Optional.empty();
    }
}
