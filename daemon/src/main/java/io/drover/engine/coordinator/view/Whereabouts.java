package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * Where a VM is running when it has no owner on record, or no record yet. This is the sole basis for starting such a VM
 * or adding it to the cluster.
 *
 * <ul>
 *   <li>Reachable hosts report what they run. The host running the VM becomes its owner once its lease covers the
 *       guest.
 *   <li>For an unreachable host, silence proves nothing. Nor does lease fencing, which does not cover
 *       {@link io.drover.model.node.UnmanagedGuests unmanaged guests}. The node's record lists those it was last known to
 *       run.
 *   <li>A host that has rejoined may be running anything until it reports.
 *   <li>A host found without power, or confirmed dead, runs nothing.
 * </ul>
 */
public sealed interface Whereabouts {
    /** No host is running the VM. */
    record Off() implements Whereabouts {}

    /** A node is running the VM under its lease. */
    record Runs(NodeId node, long incarnation) implements Whereabouts {}

    /**
     * A node reports running the VM but cannot become its owner yet.
     *
     * @param why the reason, worded to follow the node's name
     * @param isPassing whether the node can be asked to put the VM under its lease, which takes a moment
     */
    record RunsUnheld(NodeId node, String why, boolean isPassing) implements Whereabouts {}

    /**
     * A node may be running the VM and cannot be asked now.
     *
     * @param why the reason, worded to follow the node's name
     * @param isPassing whether this resolves itself within seconds, when the node reports or is fenced
     */
    record Unsure(NodeId node, String why, boolean isPassing) implements Whereabouts {}

    /** Whether the VM is not known to be off and no node is known that may keep it. If so, nothing is done. */
    default boolean isUnsure() {
        return this instanceof RunsUnheld || this instanceof Unsure;
    }

    /** Whether the uncertainty resolves itself within seconds. False if there is none. */
    default boolean isPassing() {
        return false;
    }

    /** Returns a description that can follow a colon. */
    default String text() {
        if (this instanceof Runs runs) {
            return "it runs on " + runs.node;
        } else if (this instanceof RunsUnheld runs) {
            return "node " + runs.node + " " + runs.why;
        }
        return this instanceof Unsure unsure
                ? "it may run on node " + unsure.node + ", which " + unsure.why
                : "it is off";
    }

    /**
     * Finds where a VM is running.
     *
     * @param last the last owner on record, which either recorded the VM as off itself or is proved gone; empty if the
     *     VM has never had an owner
     */
    static Whereabouts of(ClusterView view, VmId vm, Optional<NodeId> last) {
        Optional<NodeView> there = Reports.runsOn(view, vm, last).flatMap(node -> view.node(node));
        if (there.isPresent()) {
            return runs(view, vm, there.get(), last.isEmpty());
        }
        return view.nodes().values().stream()
                .filter(node -> !last.equals(Optional.of(node.id())))
                .flatMap(node -> doubt(view, vm, node, last.isEmpty()).stream())
                .findFirst()
                .orElseGet(Off::new);
    }

    /** Finds where a VM is running. One that does not rely on a lease needs no node to promise one. */
    static Whereabouts of(ClusterView view, VmSpec vm, Optional<NodeId> last) {
        return Reports.runsOn(view, vm.id(), last)
                .filter(node -> vm.isUnleased() && !hasCopy(view, vm.id(), node))
                .flatMap(view::node)
                .<Whereabouts>map(node -> new Runs(node.id(), node.record().incarnation()))
                .orElseGet(() -> of(view, vm.id(), last));
    }

    /**
     * Returns whether a VM that has left its owner is found on this host and on another. A move leaves nothing behind, so
     * one of the two is a copy, even if it is the one that runs.
     */
    static boolean isFoundTwice(ClusterView view, VmRecord vm, NodeId host) {
        return vm.has(OutsideAct.Kind.TAKEN_AWAY)
                && view.nodes().values().stream()
                        .filter(other -> !other.id().equals(host) && NodeStates.isInContact(other, view))
                        .anyMatch(other -> other.guest(vm.id()).isPresent());
    }

    /**
     * Returns whether the guest on this host is still to be taken for the copy that ran there before the VM left its
     * owner. Only the reports of all other hosts show that the VM has not gone to one of them.
     */
    static boolean isEarlierCopy(ClusterView view, VmRecord vm, NodeId host) {
        if (!vm.has(OutsideAct.Kind.TAKEN_AWAY)
                || vm.copyOn(host)
                        .filter(copy -> CopyStates.isOfItsOwn(view, copy))
                        .isEmpty()) {
            return false;
        }
        NodeId left = vm.outsideAct().orElseThrow().node();
        return isFoundTwice(view, vm, host)
                || view.nodes().values().stream()
                        .filter(other ->
                                !other.record().witness() && !other.id().equals(left))
                        .anyMatch(other -> !NodeStates.isInContact(other, view) || hasOlderPoll(view, other, host));
    }

    /** A host whose poll hangs goes on reporting the guests that it had before the VM left its owner. */
    private static boolean hasOlderPoll(ClusterView view, NodeView other, NodeId finder) {
        Instant polledAt = other.heard().orElseThrow().polledAt();
        return view.node(finder)
                .flatMap(NodeView::heard)
                .filter(heard -> polledAt.isBefore(heard.polledAt()))
                .isPresent();
    }

    /** Until it has read the record, a new agent takes its host's copy for the VM. */
    private static boolean hasCopy(ClusterView view, VmId vm, NodeId node) {
        return view.vm(vm).flatMap(record -> record.copyOn(node)).isPresent();
    }

    private static Whereabouts runs(ClusterView view, VmId vm, NodeView node, boolean isNew) {
        if (hasCopy(view, vm, node.id())) {
            return new RunsUnheld(node.id(), "runs it or a copy of it", false);
        }
        Optional<GuestReport> guest = Reports.guest(view, vm, node.id());
        boolean isListed = guest.filter(GuestReport::isListed).isPresent();
        boolean isExpected = guest.filter(GuestReport::isExpected).isPresent();
        if (isNew ? isExpected : isListed) {
            return new Runs(node.id(), node.record().incarnation());
        }
        // A guest paused on lease loss resumes only after its record is read. A node that cannot read records must not
        // put more guests under its lease.
        if (!isListed && NodeStates.of(node, view) == NodeState.ISOLATED) {
            return new RunsUnheld(node.id(), "runs it, and " + NodeStates.isolated(node, view), false);
        }
        String trouble = guest.map(GuestReport::message).orElse("");
        return new RunsUnheld(
                node.id(),
                "runs it, and has not yet confirmed that its lease covers the VM"
                        + (trouble.isEmpty() ? "" : ": " + trouble),
                true);
    }

    private static Optional<Whereabouts> doubt(ClusterView view, VmId vm, NodeView node, boolean isNew) {
        NodeRecord record = node.record();
        if (record.witness() || record.incarnation() == 0) {
            return Optional.empty();
        }
        // A node that is gone may have reported just before. That report no longer counts.
        if (NodeStates.isInContact(node, view)) {
            Optional<GuestState> state = Reports.guest(view, vm, node.id()).map(GuestReport::state);
            if (isNew && state.equals(Optional.of(GuestState.PAUSED))) {
                // The node's lease, or a person, may resume the guest at any moment.
                return Optional.of(new RunsUnheld(node.id(), "has it in memory, paused", true));
            }
            if (isNew && state.equals(Optional.of(GuestState.RUNNING))) {
                return Optional.of(new RunsUnheld(node.id(), "runs it, and is being fenced", false));
            }
            return isNew && node.report().orElseThrow().mayStart().contains(vm)
                    ? Optional.of(
                            new Unsure(node.id(), "has not yet learned that the VM was removed from the cluster", true))
                    : Optional.empty();
        }
        if (record.unmanaged().vms().contains(vm)) {
            return Optional.of(new Unsure(
                    node.id(),
                    "ran it outside the cluster when it was last reachable; self-fencing stops only highly"
                            + " available VMs",
                    false));
        }
        boolean mayLive = record.fencing() == FencingState.CLEAR || record.fencing() == FencingState.FENCING;
        boolean hasSpoken = record.unmanaged().incarnation() == record.incarnation();
        return isNew && mayLive && !hasSpoken
                ? Optional.of(new Unsure(node.id(), "has rejoined and has not yet reported its VMs", true))
                : Optional.empty();
    }
}
