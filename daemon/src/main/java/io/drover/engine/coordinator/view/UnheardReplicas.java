package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OtherCopy.Clearance;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the cluster from starting a VM that may have failed over to its replica without its records knowing.
 *
 * <p>Hosts that shut down in turn give up their votes, so the last one has quorum alone. While it is off, an
 * administrator may force quorum on the replica's host and fail over. The records cannot tell, so after the boot the VM
 * waits until the replica's host reports its copy, or an administrator starts the VM. Voters that return meanwhile do not
 * end that wait, because they may have been off too. Pure.
 */
public final class UnheardReplicas {
    private UnheardReplicas() {}

    /** Returns the silent host that a VM has to wait for. Empty while the VM's own host is out of contact. */
    public static Optional<NodeId> awaited(ClusterView view, VmRecord vm) {
        return vm.otherCopies().stream()
                .filter(copy -> owner(view, vm, copy)
                        .filter(owner -> !isCleared(view, vm, copy, owner))
                        .isPresent())
                .filter(copy -> copy.clearance().wasAlone() || isAlone(view))
                .map(OtherCopy::node)
                .findFirst();
    }

    /** Says what a VM waits for. */
    public static String waitingFor(NodeId host, VmRecord vm) {
        return "waiting for " + host + ", where it may have failed over to its replica while "
                + vm.phase().node().orElseThrow() + " was off";
    }

    /** Returns the record of a VM that an administrator has told to start. That holds until its host joins again. */
    public static VmRecord overruled(ClusterView view, VmRecord vm) {
        return vm.withOtherCopies(vm.otherCopies().stream()
                .map(copy -> owner(view, vm, copy)
                        .map(owner -> cleared(view, vm, copy, owner))
                        .orElse(copy))
                .toList());
    }

    /** Returns a copy with its clearance brought up to date. */
    static OtherCopy reviewed(ClusterView view, VmRecord vm, OtherCopy copy) {
        Optional<NodeView> owner = owner(view, vm, copy);
        if (owner.isPresent() && isCleared(view, vm, copy, owner.get())) {
            return cleared(view, vm, copy, owner.get());
        }
        // A new coordinator only seems to be alone.
        return owner.isPresent() && isAlone(view) && !NodeStates.isSettling(view)
                ? copy.withClearance(new Clearance(copy.clearance().incarnation(), true))
                : copy;
    }

    /** Returns the VM's host if it is in contact, and Drover could fail over to this copy. */
    private static Optional<NodeView> owner(ClusterView view, VmRecord vm, OtherCopy copy) {
        return vm.phase()
                .node()
                .filter(_ -> vm.isReplicated() && copy.state() == OtherCopy.State.IDLE)
                .flatMap(view::node)
                .filter(owner -> NodeStates.isInContact(owner, view));
    }

    /** A failover needs the VM's host to be off, so none has happened within one of its incarnations. */
    private static boolean isCleared(ClusterView view, VmRecord vm, OtherCopy copy, NodeView owner) {
        return copy.clearance().incarnation() == owner.record().incarnation()
                || isHeard(view, vm, copy)
                || owner.guest(vm.id())
                        .filter(guest -> guest.state() == GuestState.RUNNING)
                        .isPresent();
    }

    private static OtherCopy cleared(ClusterView view, VmRecord vm, OtherCopy copy, NodeView owner) {
        return copy.withClearance(
                new Clearance(owner.record().incarnation(), !isHeard(view, vm, copy) && isAlone(view)));
    }

    private static boolean isHeard(ClusterView view, VmRecord vm, OtherCopy copy) {
        return CopyStates.report(view, vm, copy.node()).isPresent();
    }

    /** Returns whether the cluster has quorum only because other nodes have given up or lost their votes. */
    private static boolean isAlone(ClusterView view) {
        List<NodeView> voters = voters(view);
        long present = voters.stream()
                .filter(node -> NodeStates.isInContact(node, view))
                .count();
        return !isMostOf(voters, view.voters().members().size())
                || !isMostOf(voters, Math.max(present, view.voters().majority()));
    }

    /** Returns whether the voters that are out of contact could form a cluster of their own, in which no VM would wait. */
    static boolean areMostVotersSilent(ClusterView view) {
        List<NodeView> voters = voters(view);
        return isMostOf(
                voters,
                voters.stream()
                        .filter(node -> !NodeStates.isInContact(node, view))
                        .count());
    }

    /** Returns the nodes that vote, or would if they were up. */
    private static List<NodeView> voters(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> (node.record().voter() && node.record().incarnation() > 0)
                        || view.voters().members().contains(node.id()))
                .toList();
    }

    /** A single node is never most, because the replica's host can be forced even if it has no vote. */
    private static boolean isMostOf(List<NodeView> voters, long count) {
        return count > 1 && count > Math.min(VoterSet.MOST, voters.size()) / 2;
    }
}
