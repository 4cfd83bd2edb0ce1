package io.drover.engine.coordinator.scheduling.targets;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.vm.MoveKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an operation is about to do.
 *
 * @param moves in the order they are tried
 * @param blocked the obstacle of each VM that cannot move; each names its VM
 * @param notes what else the operator should know, one sentence each
 * @param replicas the VMs of a failover to replicas, or of a test of those
 * @param roles the roles that a Windows failover cluster is to move
 * @param doubts why each planned move that has not earned a yes may fail or wait; each names its VM
 */
public record Plan(
        List<Move> moves,
        List<Obstacle> blocked,
        List<String> notes,
        List<ReplicaRecovery> replicas,
        List<RoleMove> roles,
        List<Obstacle> doubts) {

    public static final Plan EMPTY = new Plan(List.of(), List.of());

    public Plan {
        moves = List.copyOf(moves);
        blocked = List.copyOf(blocked);
        notes = List.copyOf(notes);
        replicas = List.copyOf(replicas);
        roles = List.copyOf(roles);
        doubts = List.copyOf(doubts);
    }

    /** Creates a plan of moves. */
    public Plan(List<Move> moves, List<Obstacle> blocked, List<String> notes) {
        this(moves, blocked, notes, List.of(), List.of(), List.of());
    }

    /** Creates a plan without notes. */
    public Plan(List<Move> moves, List<Obstacle> blocked) {
        this(moves, blocked, List.of());
    }

    public Plan withNotes(List<String> notes) {
        return new Plan(moves, blocked, notes, replicas, roles, doubts);
    }

    public Plan withFurtherNotes(List<String> further) {
        return withNotes(Stream.concat(notes.stream(), further.stream()).toList());
    }

    public Plan withReplicas(List<ReplicaRecovery> replicas) {
        return new Plan(moves, blocked, notes, replicas, roles, doubts);
    }

    public Plan withRoles(List<RoleMove> roles) {
        return new Plan(moves, blocked, notes, replicas, roles, doubts);
    }

    public Plan withFurtherDoubts(List<Obstacle> further) {
        return new Plan(
                moves,
                blocked,
                notes,
                replicas,
                roles,
                Stream.concat(doubts.stream(), further.stream()).toList());
    }

    public Plan withBlocked(List<Obstacle> blocked) {
        return new Plan(moves, blocked, notes, replicas, roles, doubts);
    }

    /**
     * The planned move of a role.
     *
     * @param kind empty if it is unread how Windows moves the role
     * @param target empty if Windows chooses it
     * @param memory in bytes
     */
    public record RoleMove(RoleStep step, Optional<MoveKind> kind, Optional<NodeId> target, long memory, String why) {

        public boolean stopsGuest() {
            return kind.filter(known -> known != MoveKind.LIVE).isPresent();
        }
    }

    /**
     * A planned move.
     *
     * @param memory in bytes
     * @param why the reason for choosing this target
     * @param copiedBytes the most that is copied from local disks
     */
    public record Move(
            VmId vm, MoveKind kind, NodeId source, NodeId target, long memory, String why, long copiedBytes) {
        /** Creates a move that copies no files. */
        public Move(VmId vm, MoveKind kind, NodeId source, NodeId target, long memory, String why) {
            this(vm, kind, source, target, memory, why, 0);
        }
    }
}
