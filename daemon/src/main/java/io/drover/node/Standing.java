package io.drover.node;

import io.drover.engine.agent.NodeEvent;
import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.node.guests.GuestKeeper;
import java.util.List;
import java.util.Set;

/**
 * Whether a node is a member of its cluster, and what it knows of its guests in that state.
 *
 * <pre>
 * From       When                                        To
 * NotJoined  the join is stored                          Member
 * Member     the keeper finds that the node must rejoin  Rejoining
 * Rejoining  the new join is stored                      Member, with a new incarnation and a new keeper
 * </pre>
 *
 * The defaults are the answers of a node that has not joined, and so knows of no guest.
 */
sealed interface Standing {
    /** The node waits for its hypervisor, or for the cluster to admit it. */
    record NotJoined() implements Standing {}

    /** The cluster counts on this incarnation. */
    record Member(long incarnation, GuestKeeper keeper) implements Joined {}

    /** The cluster may have given up on this incarnation. Its keeper stays, and self-fences the guests as needed. */
    record Rejoining(long incarnation, GuestKeeper keeper) implements Joined {}

    /** Returns the incarnation that the node last joined as, or 0. */
    default long incarnation() {
        return 0;
    }

    /** Passes an event on to the keeper of the guests. */
    default void feed(NodeEvent event) {}

    /** Returns whether the hypervisor has listed the guests since the last join. */
    default boolean hasPolled() {
        return false;
    }

    /** Returns the guests that the cluster would move or stop if the host shut down, or has saved for a move. */
    default List<VmId> guestsToMove() {
        return List.of();
    }

    /** The states after the first join, in which a keeper manages the guests. */
    sealed interface Joined extends Standing {
        GuestKeeper keeper();

        @Override
        default void feed(NodeEvent event) {
            keeper().feed(event);
        }

        @Override
        default boolean hasPolled() {
            return keeper().hasPolled();
        }

        @Override
        default List<VmId> guestsToMove() {
            return keeper().inventory().stream()
                    .filter(guest -> guest.state().isHere() || keeper().hasMemoryToHandOver(guest.vm()))
                    .map(GuestStatus::vm)
                    .filter(vm -> !keeper().isLeftAlone(vm))
                    .toList();
        }

        /** Returns whether the hypervisor has listed the guests, and has none in memory besides those given. */
        default boolean isEmptyBesides(Set<VmId> staying) {
            return hasPolled()
                    && keeper().inventory().stream()
                            .filter(guest -> guest.state().isHere())
                            .allMatch(guest -> staying.contains(guest.vm()));
        }
    }
}
