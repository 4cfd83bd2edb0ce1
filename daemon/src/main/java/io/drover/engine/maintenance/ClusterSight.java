package io.drover.engine.maintenance;

import io.drover.model.Cause;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.OperationId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a maintenance run sees of its cluster. The status of every release tells this much. */
public sealed interface ClusterSight {
    /** No agent answers. */
    record Unseen(String why) implements ClusterSight {}

    /**
     * An agent has answered. Without a coordinator, it tells what it knew last.
     *
     * @param running the operations that have not ended
     */
    record Seen(boolean hasCoordinator, Quorum quorum, List<Node> nodes, List<Vm> vms, Set<OperationId> running)
            implements ClusterSight {
        public Seen {
            nodes = List.copyOf(nodes);
            vms = List.copyOf(vms);
            running = Set.copyOf(running);
        }

        /** Returns the hosts that a new run may work on. */
        public List<NodeId> hostsInService() {
            return nodes.stream()
                    .filter(node -> !node.isWitness() && node.state() == NodeState.UP)
                    .map(Node::id)
                    .toList();
        }

        /** A node that was removed counts as down. */
        Node node(NodeId id) {
            return nodes.stream()
                    .filter(node -> node.id().equals(id))
                    .findFirst()
                    .orElseGet(() -> new Node(
                            id,
                            false,
                            NodeState.DOWN,
                            0,
                            false,
                            "",
                            new Pause(Optional.empty(), false, "", ""),
                            List.of()));
        }
    }

    /**
     * The voters.
     *
     * @param spare how many more may fail; negative without a majority
     * @param text for people
     */
    record Quorum(int voters, Set<NodeId> alive, int spare, String text) {
        public Quorum {
            alive = Set.copyOf(alive);
        }
    }

    /**
     * A node.
     *
     * @param isFit whether it holds its lease, and is neither closed nor in critical health
     * @param message for people; may be empty
     * @param otherVms the VMs that run there and are not in the cluster
     */
    record Node(
            NodeId id,
            boolean isWitness,
            NodeState state,
            long incarnation,
            boolean isFit,
            String message,
            Pause pause,
            List<String> otherVms) {
        public Node {
            otherVms = List.copyOf(otherVms);
        }
    }

    /** Who took a node out of service last, and with which drain. The texts may be empty. */
    record Pause(Optional<OperationId> drain, boolean isDraining, String actor, String reason) {}

    /**
     * A clustered VM.
     *
     * @param watchedOn its node, if the cluster only watches it
     * @param isMobile whether nothing about the VM itself keeps it on its host
     */
    record Vm(String name, Optional<NodeId> watchedOn, boolean isMobile, Cause cause) {}
}
