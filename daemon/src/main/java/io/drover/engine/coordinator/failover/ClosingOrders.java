package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.failover.FencingRule.HandleLimit;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Says whose handles a node may close for its VMs. Any fenced host may have some, whatever a VM's history. Pure. */
public final class ClosingOrders {
    private final ClusterView view;
    private final Map<NodeId, HandleLimit> limits = new TreeMap<>();
    private final Set<String> unprotectedDisks = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private ClosingOrders(ClusterView view) {
        this.view = view;
        view.nodes().values().stream()
                .filter(node -> node.record().fencing() == FencingState.FENCED)
                .forEach(node -> limits.put(node.id(), new SilentHost(view, node).closing()));
        view.vms().values().stream()
                .map(VmRecord::spec)
                .filter(ClosingOrders::isUnprotected)
                .forEach(vm -> vm.disks().forEach(disk -> unprotectedDisks.add(disk.path())));
    }

    /**
     * Returns the orders for the VMs that the reporting node has yet to start.
     *
     * @param cluster asked only if there is such a VM, and a fenced node
     */
    public static List<ClosingOrder> of(
            Supplier<ClusterView> cluster, Collection<NodeRecord> nodes, VmIndex vms, NodeReport report) {
        if (!isAnyFenced(nodes)) {
            return List.of();
        }
        Set<VmId> started = new HashSet<>(report.guestsThat(GuestReport::isInMemory));
        List<VmRecord> waiting = vms.on(report.node()).stream()
                .filter(vm -> !started.contains(vm.id()) && isToStart(vm))
                .toList();
        if (waiting.isEmpty()) {
            return List.of();
        }
        ClosingOrders orders = new ClosingOrders(cluster.get());
        return waiting.stream().flatMap(vm -> orders.order(vm).stream()).toList();
    }

    static boolean isToStart(VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && !vm.failed()
                && !vm.isKeptSaved()
                && !(vm.phase() instanceof Phase.Migrating);
    }

    private Optional<ClosingOrder> order(VmRecord vm) {
        Set<String> off = new HashSet<>();
        Set<String> unreachable = new HashSet<>();
        Set<String> running = new HashSet<>();
        for (NodeId id : limits.keySet()) {
            NodeView node = view.node(id).orElseThrow();
            computerOf(node, vm).ifPresent(computer -> {
                switch (strictestLimit(node, computer, vm.spec())) {
                    case UNLIMITED -> off.add(computer);
                    case ONCE -> unreachable.add(computer);
                    case STATE_FILES -> running.add(computer);
                    case NEVER -> {}
                }
            });
        }
        ClosingOrder order = new ClosingOrder(vm.id(), off, unreachable, running);
        return order.computers().isEmpty() ? Optional.empty() : Optional.of(order);
    }

    /** A coordinator up to release 0.5.0 stores no name. The traits of a VM that the node has lost then supply it. */
    static Optional<String> computerOf(NodeView node, VmRecord vm) {
        String stored = node.host().computer();
        boolean isFromTraits = stored.isEmpty()
                && vm.failovers().stream().anyMatch(failover -> failover.node().equals(node.id()));
        return Optional.of(isFromTraits ? vm.spec().traits().host() : stored).filter(name -> !name.isEmpty());
    }

    /** The same computer may have joined again under another node name, and a name from traits may be another host's. */
    private HandleLimit strictestLimit(NodeView node, String computer, VmSpec vm) {
        return view.nodes().values().stream()
                .filter(other -> other.id().equals(node.id())
                        || (other.record().fencing() != FencingState.LEFT
                                && other.host().computer().equalsIgnoreCase(computer)))
                .map(other -> limit(other, vm))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** A guest that no lease covers keeps running on a fenced host, and may start when that host boots. */
    private HandleLimit limit(NodeView node, VmSpec vm) {
        boolean mustBeOffNow =
                isUnprotected(vm) || vm.disks().stream().anyMatch(disk -> unprotectedDisks.contains(disk.path()));
        return mustBeOffNow && !PowerReadings.isOffNow(node, view)
                ? HandleLimit.NEVER
                : limits.getOrDefault(node.id(), HandleLimit.NEVER);
    }

    private static boolean isUnprotected(VmSpec vm) {
        return vm.isUnleased() || vm.effectiveLevel() != ProtectionLevel.PROTECTED;
    }

    private static boolean isAnyFenced(Collection<NodeRecord> nodes) {
        for (NodeRecord node : nodes) {
            if (node.fencing() == FencingState.FENCED) {
                return true;
            }
        }
        return false;
    }
}
