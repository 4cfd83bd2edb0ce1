package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.health.HealthTracker;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Balancer;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.NodeId;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The part of a balance that is about processors. It relieves overloaded hosts, and does not even out their load. */
final class HotSpots {
    /** A move must take this share of a host's processors off it. */
    private static final double LEAST_GAIN = 0.02;

    private HotSpots() {}

    /** Returns the hosts that have been overloaded for {@code health.overloadAfter}. */
    static List<NodeId> of(ClusterView view) {
        Instant latest = view.now().minus(view.settings().health().overloadAfter());
        return view.findings().health().overloadedSince().entrySet().stream()
                .filter(host -> !host.getValue().isAfter(latest))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Plans one move off each hot spot: of the smallest VM that ends the overload, or else of the busiest. */
    static void relieve(ClusterView view, Balancer balancer, Function<NodeId, List<VmSpec>> movable) {
        for (NodeId node : of(view)) {
            NodeReport report = view.node(node).flatMap(NodeView::report).orElseThrow();
            ToDoubleFunction<VmSpec> share = vm ->
                    processors(view, node, vm) / Math.max(1, report.resources().cpus());
            double surplus = report.resources().guestLoad() - HealthTracker.OVERLOADED;
            List<VmSpec> helping = movable.apply(node).stream()
                    .filter(vm -> share.applyAsDouble(vm) >= LEAST_GAIN)
                    .sorted(Comparator.comparingDouble((VmSpec vm) -> Math.max(0, surplus - share.applyAsDouble(vm)))
                            .thenComparingLong(VmSpec::memory)
                            .thenComparing(VmSpec::id))
                    .toList();
            balancer.unload(
                    node,
                    helping,
                    "the guests of " + node + " use "
                            + Math.round(100 * report.resources().guestLoad()) + " % of its processors; ");
        }
    }

    /** Returns whether the target of the last move stays below {@link HealthTracker#BUSY}, so that no VM has to leave it. */
    static boolean allows(ClusterView view, List<PlanChecker.Move> moves) {
        NodeId target = moves.getLast().target();
        double added = moves.stream()
                .filter(move -> move.target().equals(target))
                .mapToDouble(move -> processors(view, move.source(), move.vm()))
                .sum();
        return added == 0
                || view.node(target)
                        .flatMap(NodeView::report)
                        .filter(report -> report.resources().guestLoad()
                                        + added / Math.max(1, report.resources().cpus())
                                <= HealthTracker.BUSY)
                        .isPresent();
    }

    private static double processors(ClusterView view, NodeId node, VmSpec vm) {
        return view.node(node)
                .flatMap(NodeView::report)
                .map(report -> report.resources().guestLoads().getOrDefault(vm.id(), 0.0))
                .orElse(0.0);
    }
}
