package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FaultKind;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The expected state at the end of a scenario.
 *
 * @param nodes each node's state name
 * @param fenced exactly the nodes that were proven dead; not checked if absent
 * @param maxOutage the longest outage allowed for each VM
 * @param separate groups in which no two VMs share a node
 * @param together groups in which all VMs share one node
 * @param problems exactly the kinds of the problems in the status; not checked if absent
 */
public record Expectations(
        Map<VmId, OfVm> vms,
        Map<NodeId, String> nodes,
        Optional<Set<NodeId>> fenced,
        Map<VmId, Duration> maxOutage,
        List<List<VmId>> separate,
        List<List<VmId>> together,
        OfUpdate update,
        Map<NodeId, WindowsNodeState> windowsNodes,
        Map<VmId, RoleState> roles,
        Optional<Set<FaultKind>> problems) {

    /**
     * Exactly the hosts that the last rolling update has reached in each way. Empty values are not checked.
     *
     * @param failed also those that it has left alone
     * @param patched those that have a bad patch
     * @param migratedBack those whose report says that a VM or a role has migrated back
     */
    public record OfUpdate(
            Optional<Set<NodeId>> done,
            Optional<Set<NodeId>> failed,
            Optional<Set<NodeId>> patched,
            Optional<Set<NodeId>> migratedBack) {
        static final OfUpdate ANY =
                new OfUpdate(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Expectations for one VM. Empty values are not checked.
     *
     * @param nodes the nodes it may be on
     * @param restarts starts after it had already run
     * @param migrations times it continued running on another node
     */
    public record OfVm(Set<NodeId> nodes, Optional<String> state, OptionalInt restarts, OptionalInt migrations) {}

    /** VM state names. */
    public static final List<String> VM_STATES = List.of(
            "running",
            "off",
            "failed",
            "waiting",
            "paused",
            "saved",
            "starting",
            "stopping",
            "migrating",
            "unmonitored");

    /** Node state names. */
    public static final List<String> NODE_STATES =
            List.of("joining", "up", "paused", "isolated", "quarantined", "down");

    /** No expectations. */
    public static final Expectations NONE = new Expectations(
            Map.of(),
            Map.of(),
            Optional.empty(),
            Map.of(),
            List.of(),
            List.of(),
            OfUpdate.ANY,
            Map.of(),
            Map.of(),
            Optional.empty());
}
