package io.drover.engine.coordinator;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.StaleRegistrations;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the VMs whose definition another host has registered too, as an import in place leaves it. That host can remove
 * its registration only once the owner has moved the definition away. If a VM is off and its stale
 * registration stays, the last owner checks that the definition on record still exists. Not thread-safe.
 */
public final class Separations {
    /** A view is costly, and nothing here is urgent. */
    public static final Duration POLL_EVERY = Duration.ofSeconds(5);

    private List<VmRecord> shared = List.of();

    public void poll(ClusterView view) {
        boolean isAllowed = view.settings().failover().isEnabled(view.now());
        shared = isAllowed
                ? view.nodes().values().stream()
                        .filter(node -> node.report()
                                .filter(report -> report.abilities().hasRegistrations())
                                .isPresent())
                        .flatMap(node -> Stream.concat(
                                StaleRegistrations.sharing(node, view).stream(), stoppedAndStale(node, view)))
                        .distinct()
                        .toList()
                : List.of();
    }

    /** Returns those of a node's VMs whose definition it is to move or search for, as of the last look. */
    public List<VmId> due(NodeId node) {
        return shared.isEmpty()
                ? List.of()
                : shared.stream()
                        .filter(vm -> vm.phase().node().equals(Optional.of(node)))
                        .map(VmRecord::id)
                        .toList();
    }

    private static Stream<VmRecord> stoppedAndStale(NodeView node, ClusterView view) {
        return node.abilities().retired().entrySet().stream()
                .filter(overdue -> !overdue.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .sorted()
                .flatMap(vm -> view.vm(vm).stream())
                .filter(vm -> vm.phase() instanceof Phase.Stopped);
    }
}
