package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.GuestReport;
import io.drover.model.report.ObservationOrder;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which node observes what about the silent hosts. Immutable. */
public final class ObservationPlan {
    public static final ObservationPlan NONE = new ObservationPlan(List.of(), Set.of());

    private record Target(NodeView node, Map<NodeId, List<VmSpec>> vmsByChecker, Set<VmId> wanted) {}

    private final List<Target> targets;

    /** The voters and the coordinator. They are few, and spread over the racks and sites. */
    private final Set<NodeId> probers;

    private ObservationPlan(List<Target> targets, Set<NodeId> probers) {
        this.targets = targets;
        this.probers = probers;
    }

    public static ObservationPlan of(ClusterView view) {
        List<Target> targets = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            if (isObserved(node, view)) {
                targets.add(target(node, view));
            }
        }
        if (targets.isEmpty()) {
            return NONE;
        }
        Set<NodeId> probers = new HashSet<>(view.voters().members());
        view.findings().self().ifPresent(probers::add);
        return new ObservationPlan(targets, probers);
    }

    /** Returns whether a decision depends on evidence about the node's host, or soon may. */
    public static boolean isObserved(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        if (record.witness() || record.isConfirmedOff()) {
            return false;
        }
        boolean hasVms = !view.vms().on(node.id()).isEmpty();
        return switch (record.fencing()) {
            case CLEAR -> hasVms && isSilent(node, view);
            case FENCING -> hasVms;
            case FENCED ->
                hasVms || view.vms().unsettledOrAbsent().stream().anyMatch(vm -> mayWaitForHandles(vm, node, view));
            case LEFT -> false;
        };
    }

    private static boolean isSilent(NodeView node, ClusterView view) {
        Duration limit = HostEvidence.probeAfter(view);
        // The first test spares the common case a scan of the renewals.
        return node.heard()
                        .filter(heard -> heard.at().plus(limit).isAfter(view.now()))
                        .isEmpty()
                && SignsOfLife.silence(node, view).compareTo(limit) >= 0;
    }

    private static boolean mayWaitForHandles(VmRecord vm, NodeView fenced, ClusterView view) {
        if (!ClosingOrders.isToStart(vm) || ClosingOrders.computerOf(fenced, vm).isEmpty()) {
            return false;
        }
        return vm.phase() instanceof Phase.Stopped
                ? vm.phase().node().equals(Optional.of(fenced.id()))
                : vm.phase()
                        .node()
                        .flatMap(owner -> Reports.guest(view, vm.id(), owner))
                        .filter(GuestReport::isInMemory)
                        .isEmpty();
    }

    /** A dead host's disks are not checked, because the attempt to open them would delay its failover. */
    private static Target target(NodeView node, ClusterView view) {
        Map<NodeId, List<VmSpec>> vmsByChecker = new HashMap<>();
        Set<VmId> wanted = new HashSet<>();
        if (node.record().fencing() != FencingState.CLEAR) {
            SilentHost host = new SilentHost(view, node);
            HostEvidence evidence = new HostEvidence(view, node);
            for (VmRecord vm : host.keptVms()) {
                evidence.diskCheckers(vm.spec())
                        .forEach(checker -> vmsByChecker
                                .computeIfAbsent(checker.id(), _ -> new ArrayList<>())
                                .add(vm.spec()));
                if (node.record().fencing() == FencingState.FENCED && host.isWanted(vm)) {
                    wanted.add(vm.id());
                }
            }
        }
        return new Target(node, vmsByChecker, wanted);
    }

    /** Every node gets an order for every other silent host, because each host checks its own way to the shares. */
    public List<ObservationOrder> ordersFor(NodeId observer) {
        List<ObservationOrder> orders = new ArrayList<>();
        for (Target target : targets) {
            if (!target.node.id().equals(observer)) {
                List<VmSpec> vms = target.vmsByChecker.getOrDefault(observer, List.of());
                orders.add(new ObservationOrder(
                        target.node.id(),
                        target.node.record().incarnation(),
                        probers.contains(observer) ? target.node.host().endpoints() : List.of(),
                        vms,
                        vms.stream()
                                .map(VmSpec::id)
                                .filter(target.wanted::contains)
                                .collect(Collectors.toSet())));
            }
        }
        return orders;
    }
}
