package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Interprets a VM's failures. The owner restarts the VM in place up to {@code maxRestarts} times and then releases it.
 * The coordinator assigns it to another node up to {@code maxRelocates} times. Only failures within
 * {@code restartWindow} count.
 */
public final class FailureHistory {
    private static final Duration SUSPECT_WINDOW = Duration.ofHours(1);
    private static final int SUSPECT_FAILOVERS = 3;

    private FailureHistory() {}

    /**
     * Returns the hosts that have failed under a VM within the last hour, in order, if they are so many that its guest may
     * be the cause; otherwise none. Failover drills look the same, so nothing may be decided by this.
     */
    public static List<NodeId> suspiciousHostFailures(VmRecord vm, ClusterView view) {
        List<NodeId> hosts = vm.failovers().stream()
                .filter(failover -> failover.at().plus(SUSPECT_WINDOW).isAfter(view.now()))
                .map(VmFailure::node)
                .toList();
        return hosts.size() >= SUSPECT_FAILOVERS && Set.copyOf(hosts).size() > 1 ? hosts : List.of();
    }

    static List<VmFailure> recent(VmRecord vm, ClusterView view) {
        if (vm.failures().isEmpty()) {
            return List.of();
        }
        Duration window = view.settings().failover().restartWindow();
        Instant now = view.now();
        return vm.failures().stream()
                .filter(failure -> !failure.isFailover())
                .filter(failure -> Duration.between(failure.at(), now).compareTo(window) < 0)
                .toList();
    }

    /** Returns the nodes on which the VM failed recently. */
    public static Set<NodeId> nodes(VmRecord vm, ClusterView view) {
        Set<NodeId> nodes = new HashSet<>();
        recent(vm, view).forEach(failure -> nodes.add(failure.node()));
        return nodes;
    }

    /** Returns the node of the VM's last failure, if that was recent. */
    public static Optional<NodeId> last(VmRecord vm, ClusterView view) {
        List<VmFailure> recent = recent(vm, view);
        return recent.isEmpty()
                ? Optional.empty()
                : Optional.of(recent.getLast().node());
    }

    private static List<VmFailure> counted(VmRecord vm, ClusterView view) {
        return recent(vm, view).stream().filter(VmFailure::isOwn).toList();
    }

    /** Whether the VM has used up its restarts and relocations. */
    public static boolean areTooMany(VmRecord vm, ClusterView view) {
        // A record keeps a limited number of failures, so a full record counts as exceeding any limit.
        return exceedsLimits(vm, view) || counted(vm, view).size() >= VmRecord.FAILURES_KEPT;
    }

    static boolean exceedsLimits(VmRecord vm, ClusterView view) {
        List<VmFailure> recent = counted(vm, view);
        if (recent.isEmpty()) {
            return false;
        }
        Map<Long, Long> stays = recent.stream()
                .collect(Collectors.groupingBy(VmFailure::generation, TreeMap::new, Collectors.counting()));
        int most = Math.min(vm.spec().maxRestarts(), VmRecord.FAILURES_KEPT - 1);
        long givenUp = stays.values().stream().filter(count -> count > most).count();
        return givenUp > vm.spec().maxRelocates();
    }

    /** Describes the VM's recent failures. */
    public static String history(VmRecord vm, ClusterView view) {
        List<VmFailure> recent = counted(vm, view);
        String tries = recent.stream()
                .collect(Collectors.groupingBy(VmFailure::node, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(node -> node.getValue() + " on " + node.getKey())
                .collect(Collectors.joining(", "));
        return recent.size() + " failures (" + tries + "), the last: " + lastFailure(vm);
    }

    /** Returns the reason the cluster gave up on the VM. */
    public static String lastFailure(VmRecord vm) {
        return vm.failures().stream()
                .filter(failure -> !failure.isFailover())
                .reduce((earlier, later) -> later)
                .map(VmFailure::reason)
                .orElse("it failed");
    }

    /** Whether the owner cannot restore the VM's saved state, and Drover may not discard it. */
    public static boolean awaitsDiscard(VmRecord vm, ClusterView view) {
        return vm.phase() instanceof Phase.Placed placed
                && vm.savedState().refusedBy().contains(placed.owner())
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty()
                && !(vm.savedState().isByDrover() && view.settings().failover().isEnabled(view.now()))
                && Reports.savedOn(view, vm).isPresent();
    }
}
