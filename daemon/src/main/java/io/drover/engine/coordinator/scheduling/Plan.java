package io.drover.engine.coordinator.scheduling;

import io.drover.model.MoveKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.List;

/**
 * What an operation is about to do.
 *
 * @param moves in the order they are tried
 * @param blocked the VMs that cannot move
 */
public record Plan(List<Move> moves, List<Blocked> blocked) {
    public static final Plan EMPTY = new Plan(List.of(), List.of());

    public Plan {
        moves = List.copyOf(moves);
        blocked = List.copyOf(blocked);
    }

    /**
     * A planned move.
     *
     * @param memory in bytes
     * @param why the reason for choosing this target
     */
    public record Move(VmId vm, MoveKind kind, NodeId source, NodeId target, long memory, String why) {}

    /** A VM that cannot be moved, with the reason and a suggested remedy. */
    public record Blocked(VmId vm, String reason, String remedy) {}
}
