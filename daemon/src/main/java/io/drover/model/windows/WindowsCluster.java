package io.drover.model.windows;

import io.drover.model.VmId;
import io.drover.model.text.Printable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A Windows failover cluster, as one of its hosts sees it. Immutable.
 *
 * @param self that host's name in it
 * @param name empty if it does not answer
 * @param roles the VMs that it has on that host
 * @param otherRoles its other VMs; in a report, only those that {@link #toReport} keeps
 * @param volumes its Cluster Shared Volumes
 * @param trouble why it does not answer; empty if it does
 * @param keepsOnlyRoles whether that host's drain has failed, and it is known to run no group that is not a VM
 */
@RecordBuilder
public record WindowsCluster(
        String self,
        String name,
        List<Node> nodes,
        List<Role> roles,
        List<Role> otherRoles,
        List<Volume> volumes,
        String trouble,
        boolean keepsOnlyRoles)
        implements WindowsClusterBuilder.With {

    /** Windows counts on a node for at most this long after its last heartbeat, by default. */
    public static final Duration HEARTBEATS = Duration.ofSeconds(20);

    /** A node, by its computer name, in which case does not matter. */
    public record Node(String name, WindowsNodeState state) {}

    /**
     * A role that is a VM.
     *
     * @param name the VM's name in Hyper-V; the name of the group if the VM is on another host
     * @param group the role's name in the Windows cluster, which is the same on every host
     * @param owner the node that has it
     */
    public record Role(String name, String group, String owner, RoleState state) {
        /** Returns the name that its VM has in Drover. */
        public VmId vm() {
            return VmId.of(name);
        }
    }

    /** A Cluster Shared Volume. */
    public record Volume(String name, VolumeState state) {}

    public WindowsCluster {
        nodes = List.copyOf(nodes);
        roles = List.copyOf(roles);
        otherRoles = List.copyOf(otherRoles);
        volumes = List.copyOf(volumes);
        trouble = Printable.line(trouble);
    }

    /** Describes a cluster whose other groups have not been read. */
    public WindowsCluster(
            String self,
            String name,
            List<Node> nodes,
            List<Role> roles,
            List<Role> otherRoles,
            List<Volume> volumes,
            String trouble) {
        this(self, name, nodes, roles, otherRoles, volumes, trouble, false);
    }

    /** Describes a cluster that the host may be in, but that does not answer. */
    public static WindowsCluster unknown(String self, String trouble) {
        return new WindowsCluster(self, "", List.of(), List.of(), List.of(), List.of(), trouble);
    }

    /** Describes a cluster that answers, given the roles of all its nodes. */
    public static WindowsCluster seenBy(
            String self, String name, List<Node> nodes, List<Role> allRoles, List<Volume> volumes) {
        WindowsCluster cluster = new WindowsCluster(self, name, nodes, List.of(), List.of(), volumes, "");
        Map<Boolean, List<Role>> byIsOwn = allRoles.stream()
                .collect(Collectors.partitioningBy(role -> role.owner().equalsIgnoreCase(self)));
        return cluster.withRoles(byIsOwn.getOrDefault(true, List.of()))
                .withOtherRoles(byIsOwn.getOrDefault(false, List.of()));
    }

    /**
     * Returns a copy without the roles that other agents report. A role is kept if it has failed, or if its owner is
     * {@linkplain WindowsNodeState#isOut out} or among the given nodes without an agent.
     */
    public WindowsCluster toReport(List<String> withoutAgent) {
        return withOtherRoles(otherRoles.stream()
                .filter(role -> role.state() == RoleState.FAILED
                        || stateOf(role.owner()).isOut()
                        || withoutAgent.stream().anyMatch(role.owner()::equalsIgnoreCase))
                .toList());
    }

    /** Returns the state of the node with this name. */
    public WindowsNodeState stateOf(String node) {
        return nodes.stream()
                .filter(each -> each.name().equalsIgnoreCase(node))
                .map(Node::state)
                .findFirst()
                .orElse(WindowsNodeState.UNKNOWN);
    }

    public WindowsNodeState ownState() {
        return stateOf(self);
    }

    /** Returns whether the host runs no role and is given none. A role that is off may stay. */
    public boolean isEmptied() {
        return isEmptiedExceptFor(_ -> false);
    }

    /** Like {@link #isEmptied}, but these roles may stay too. Windows calls its drain failed if any role stays. */
    public boolean isEmptiedExceptFor(Predicate<Role> mayStay) {
        boolean isClosed = switch (ownState()) {
            case DRAINED, PAUSED -> true;
            case DRAIN_FAILED -> keepsOnlyRoles && !roles.isEmpty();
            case DOWN -> roles.isEmpty();
            case UP, DRAINING, JOINING, ISOLATED, QUARANTINED, UNKNOWN -> false;
        };
        return isClosed && roles.stream().allMatch(role -> role.state().isAtRest() || mayStay.test(role));
    }
}
