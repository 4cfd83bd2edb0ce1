package io.drover.engine.update;

import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Cause;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateWait;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of the cluster on which a rolling update bases its next step.
 *
 * @param run the stored progress
 * @param withoutStorage the hosts that have lost a share
 * @param answers those of the run's current host
 */
public record ClusterSnapshot(
        boolean isEnabled,
        boolean isStopped,
        RollingUpdate run,
        Quorum quorum,
        List<Node> nodes,
        List<Vm> vms,
        Set<NodeId> withoutStorage,
        UpdateGate gate,
        TurnAnswers answers) {
    public ClusterSnapshot {
        nodes = List.copyOf(nodes);
        vms = List.copyOf(vms);
        withoutStorage = Set.copyOf(withoutStorage);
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

    /**
     * The voters.
     *
     * @param spare how many more may fail; negative without a majority
     * @param text for people
     */
    public record Quorum(int voters, Set<NodeId> alive, int spare, String text) {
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
     * @param windows {@link InWindows#UNREAD} unless it is the host's turn
     */
    public record Node(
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
    public record InWindows(
            Optional<Finding<UpdateWait>> holdup,
            Optional<String> futility,
            Optional<String> refusal,
            Optional<String> repair,
            List<String> roles) {
        public static final InWindows NONE =
                new InWindows(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of());

        /** Of a host whose turn it is not. It holds the host up, in case the leader is ahead of its view. */
        public static final InWindows UNREAD = new InWindows(
                Optional.of(UpdateWait.READING.because("its turn is not on record yet")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());

        public InWindows {
            roles = List.copyOf(roles);
        }
    }

    /**
     * Who took a node out of service, and with which drain. The texts may be empty.
     *
     * @param immovable the drain's option; empty if the drain is no longer on record
     * @param defersPlannedFailovers whether the drain has left such VMs running
     * @param outcome the drain's last message
     */
    public record Pause(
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
    public record Update(
            boolean ownsPause,
            List<String> blockingVms,
            Optional<Boolean> hasRebooted,
            Optional<Finding<UpdateWait>> shortfall) {
        public Update {
            blockingVms = List.copyOf(blockingVms);
        }
    }

    /**
     * A clustered VM.
     *
     * @param monitoredOn its node, if the cluster only watches it
     * @param isMobile whether nothing about the VM itself keeps it on its host
     * @param isPinned whether its settings rule out every live migration, or expect a role to be unable to leave
     */
    public record Vm(
            String name,
            Optional<NodeId> monitoredOn,
            boolean isMobile,
            boolean isPinned,
            boolean mayUsePlannedFailover,
            boolean isSavable,
            Cause cause) {}
}
