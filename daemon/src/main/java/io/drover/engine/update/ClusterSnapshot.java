package io.drover.engine.update;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Cause;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.Shortfall;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The state of the cluster on which a rolling update bases its next step. */
public sealed interface ClusterSnapshot {
    /** No agent answers. */
    record Unseen(String why) implements ClusterSnapshot {}

    /**
     * An agent has answered. Without a coordinator, it tells what it knew last.
     *
     * @param run the stored progress
     * @param withoutStorage the hosts that have lost a share
     * @param answers those of the run's current host
     */
    record Seen(
            boolean hasCoordinator,
            boolean isEnabled,
            boolean isStopped,
            RollingUpdate run,
            Quorum quorum,
            List<Node> nodes,
            List<Vm> vms,
            Set<NodeId> withoutStorage,
            UpdateGate gate,
            TurnAnswers answers)
            implements ClusterSnapshot {
        public Seen {
            nodes = List.copyOf(nodes);
            vms = List.copyOf(vms);
            withoutStorage = Set.copyOf(withoutStorage);
        }

        /** Returns the hosts that a new run may work on, in its default order. */
        public List<NodeId> hostsInService() {
            List<NodeId> hosts = nodes.stream()
                    .filter(node -> !node.isWitness() && node.state() == NodeState.UP)
                    .map(Node::id)
                    .toList();
            Set<NodeId> withVms =
                    vms.stream().flatMap(vm -> vm.movesLiveFrom().stream()).collect(Collectors.toSet());
            return gate.inOrder(
                    hosts,
                    _ -> false,
                    host -> withVms.contains(host)
                            || !node(host).windows().roles().isEmpty());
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
                            false,
                            "",
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            List.of(),
                            InWindows.NONE));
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
     * @param hasCriticalProbe also true if that does not close the host, as when most hosts fail the same probe
     * @param message for people; may be empty
     * @param pause present if an administrator or a rolling update has paused it
     * @param update empty unless the coordinator knows that a rolling update has drained it
     * @param failback the running operation that moves its VMs back
     * @param otherVms the VMs that run there and are not in the cluster
     */
    record Node(
            NodeId id,
            boolean isWitness,
            NodeState state,
            long incarnation,
            boolean isFit,
            boolean hasCriticalProbe,
            String message,
            Optional<Pause> pause,
            Optional<Update> update,
            Optional<OperationId> failback,
            List<String> otherVms,
            InWindows windows) {
        public Node {
            otherVms = List.copyOf(otherVms);
        }
    }

    /**
     * What a host's Windows cluster means for its turn. The texts are worded to follow "because".
     *
     * @param holdup why that cluster cannot spare it
     * @param futility why no drain of it could complete
     * @param refusal why that cluster refuses to pause or resume it
     * @param repair why the storage is not known to be whole after its resume
     * @param roles the names of its roles
     */
    record InWindows(
            Optional<Holdup> holdup,
            Optional<String> futility,
            Optional<String> refusal,
            Optional<String> repair,
            List<String> roles) {
        public static final InWindows NONE =
                new InWindows(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of());

        public InWindows {
            roles = List.copyOf(roles);
        }
    }

    /**
     * Who took a node out of service, and with which drain. The texts may be empty.
     *
     * @param immovable the drain's option; empty if the status no longer lists the drain
     * @param defersPlannedFailovers whether the drain has left such VMs running
     * @param outcome the drain's last message
     */
    record Pause(
            OperationId drain,
            DrainStatus status,
            Optional<Immovable> immovable,
            boolean defersPlannedFailovers,
            String outcome,
            String actor,
            String reason) {}

    /**
     * What the coordinator knows about a node that a rolling update has drained.
     *
     * @param ownsPause false if an administrator has drained or resumed the node since
     * @param blockingVms the VMs that keep it from being rebooted
     * @param hasRebooted empty unless a reboot was ordered and the host's boot id is known
     * @param shortfall why it does not work again after its commands
     */
    record Update(
            boolean ownsPause, List<String> blockingVms, Optional<Boolean> hasRebooted, Optional<Shortfall> shortfall) {
        public Update {
            blockingVms = List.copyOf(blockingVms);
        }
    }

    /**
     * A clustered VM.
     *
     * @param watchedOn its node, if the cluster only watches it
     * @param movesLiveFrom its node, if it runs and a drain would migrate it live
     * @param isMobile whether nothing about the VM itself keeps it on its host
     * @param isPinned whether its settings rule out every live migration, or expect a role to be unable to leave
     */
    record Vm(
            String name,
            Optional<NodeId> watchedOn,
            Optional<NodeId> movesLiveFrom,
            boolean isMobile,
            boolean isPinned,
            boolean mayUsePlannedFailover,
            boolean isSavable,
            Cause cause) {}
}
