package io.drover.engine.coordinator.view;

import io.drover.model.FencingState;
import io.drover.model.GuestReport;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeState;
import io.drover.model.VmId;
import java.util.Optional;

/**
 * Where a VM executes that is nobody's by its record, or has none yet. By this alone such a VM is started or put into the
 * cluster.
 *
 * <ul>
 *   <li>Hosts that answer say it themselves. Who executes it becomes its owner, once its lease holds the guest.
 *   <li>Of a host that does not answer, silence proves nothing, and neither does a fence by the lease, which holds no
 *       {@link io.drover.model.UnmanagedGuests strangers}: the node's record has those that it was last known to execute.
 *   <li>A host that has joined anew may execute anything until it has said what.
 *   <li>A host that was found without power, or confirmed dead, executes nothing.
 * </ul>
 */
public sealed interface Whereabouts {
    /** No host executes it. */
    record Off() implements Whereabouts {}

    /** A node executes it, and its lease holds it. */
    record Runs(NodeId node, long incarnation) implements Whereabouts {}

    /**
     * A node says that it executes it, and cannot become its owner yet.
     *
     * @param node which node
     * @param why goes after the node's name
     * @param isPassing whether the node can be asked to hold it by its lease, which takes a moment
     */
    record RunsUnheld(NodeId node, String why, boolean isPassing) implements Whereabouts {}

    /**
     * A node may execute it, and cannot be asked now.
     *
     * @param node which node
     * @param why goes after the node's name
     * @param isPassing whether that ends within seconds by itself: the node speaks, or is fenced
     */
    record Unsure(NodeId node, String why, boolean isPassing) implements Whereabouts {}

    /** Whether it is not known that nobody executes it, nor who may go on with it: nothing is done then. */
    default boolean isUnsure() {
        return this instanceof RunsUnheld || this instanceof Unsure;
    }

    /** Whether that ends within seconds by itself; of what is certain there is nothing to wait for. */
    default boolean isPassing() {
        return false;
    }

    /** What is known, in words that can follow a colon. */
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
     * Where a VM executes.
     *
     * @param last the node that had it last by its record, which wrote itself that it is off, or is proved gone; empty for one
     *     that nobody has had yet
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

    private static Whereabouts runs(ClusterView view, VmId vm, NodeView node, boolean isNew) {
        Optional<GuestReport> guest = Reports.guest(view, vm, node.id());
        boolean isListed = guest.filter(GuestReport::isListed).isPresent();
        boolean isExpected = guest.filter(GuestReport::isExpected).isPresent();
        if (isNew ? isExpected : isListed) {
            return new Runs(node.id(), node.record().incarnation());
        }
        // What a lease has paused goes on only once its record has been read: a node that cannot do that is not to hold
        // more.
        return !isListed && NodeStates.of(node, view) == NodeState.ISOLATED
                ? new RunsUnheld(node.id(), "runs it, and " + NodeStates.isolated(node, view), false)
                : new RunsUnheld(node.id(), "runs it, and has not said yet that its lease holds it", true);
    }

    private static Optional<Whereabouts> doubt(ClusterView view, VmId vm, NodeView node, boolean isNew) {
        NodeRecord record = node.record();
        if (record.witness() || record.incarnation() == 0) {
            return Optional.empty();
        }
        // Who is gone may have reported a moment before: that says nothing any more.
        if (!NodeStates.isGone(record) && NodeStates.isHeard(node, view.now())) {
            Optional<GuestState> state = Reports.guest(view, vm, node.id()).map(GuestReport::state);
            if (isNew && state.equals(Optional.of(GuestState.PAUSED))) {
                // Its lease, or a person, may let it go on at any moment.
                return Optional.of(new RunsUnheld(node.id(), "has it in memory, paused", true));
            }
            if (isNew && state.equals(Optional.of(GuestState.RUNNING))) {
                return Optional.of(new RunsUnheld(node.id(), "runs it, and is being fenced", false));
            }
            return isNew && node.report().orElseThrow().mayStart().contains(vm)
                    ? Optional.of(new Unsure(node.id(), "has not read yet that it was taken out of the cluster", true))
                    : Optional.empty();
        }
        if (record.strangers().vms().contains(vm)) {
            return Optional.of(new Unsure(node.id(), "ran it when it was last heard, and cannot be asked now", false));
        }
        boolean mayLive = record.fencing() == FencingState.CLEAR || record.fencing() == FencingState.FENCING;
        boolean hasSpoken = record.strangers().incarnation() == record.incarnation();
        return isNew && mayLive && !hasSpoken
                ? Optional.of(new Unsure(node.id(), "has rejoined and not said yet what it runs", true))
                : Optional.empty();
    }
}
