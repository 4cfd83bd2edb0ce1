package io.drover.model;

import java.util.Optional;

/**
 * What an agent says of one guest.
 *
 * @param vm its name
 * @param state what the hypervisor says
 * @param memory bytes in use
 * @param message what the agent does with it, or what is wrong; empty when there is nothing to say
 * @param move how far it has come, while this node sends it away
 * @param isListed whether the node's own disk says that it is the cluster's, so that lease and guard hold it; an agent that
 *     is too old to say lists it as soon as it reads its record
 * @param isExpected whether that stays so for long enough to write a record, though there is none: the node was told of it
 */
public record GuestReport(
        VmId vm,
        GuestState state,
        long memory,
        String message,
        Optional<MoveProgress> move,
        boolean isListed,
        boolean isExpected) {
    /** One that is held by the node's lease. */
    public GuestReport(VmId vm, GuestState state, long memory, String message, Optional<MoveProgress> move) {
        this(vm, state, memory, message, move, true, true);
    }

    /** Whether the guest takes memory on its node. */
    public boolean isInMemory() {
        return state != GuestState.OFF && state != GuestState.SAVED;
    }
}
