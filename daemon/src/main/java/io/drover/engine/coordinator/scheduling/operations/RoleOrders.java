package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.WindowsMembership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives the orders for single roles from the stored steps, so that any coordinator gives the same. Pure. */
public final class RoleOrders {
    private RoleOrders() {}

    /** Returns the roles that a node is to have migrated now. None goes to a host that has closed since it was chosen. */
    public static List<RoleOrder> of(ClusterView view, NodeId node) {
        List<RoleOrder> orders = new ArrayList<>();
        for (Operation operation : view.operations().values()) {
            if (!operation.state().isFinal() && !operation.cancelRequested()) {
                operation.roles().stream()
                        .filter(step -> step.isAsked() && step.source().equals(node))
                        .filter(step -> answer(view, operation, step).isPresent() || isTargetOpen(view, step))
                        .forEach(step -> order(view, operation, step).ifPresent(orders::add));
            }
        }
        return orders;
    }

    private static boolean isTargetOpen(ClusterView view, RoleStep step) {
        RoleTargets targets = new RoleTargets(new Round(view), new WindowsClusters(view));
        return target(view, step)
                .filter(host -> targets.objection(step, host).isEmpty())
                .isPresent();
    }

    /** Returns empty unless Drover is asking for the role's move. */
    static Optional<RoleOrder> order(ClusterView view, Operation operation, RoleStep step) {
        return target(view, step)
                .map(host -> new RoleOrder(
                        operation.id(),
                        step.group(),
                        WindowsClusters.nameOf(host),
                        step.step().attempts()));
    }

    private static Optional<NodeView> target(ClusterView view, RoleStep step) {
        return step.step().target().flatMap(view::node);
    }

    /** Returns what the role's host says about its order or, if it has none, about its part in the drain. */
    static Optional<RoleAnswer> answer(ClusterView view, Operation operation, RoleStep step) {
        Optional<RoleOrder> order = order(view, operation, step);
        return view
                .node(step.source())
                .filter(host -> NodeStates.isHeard(host, view.now()))
                .flatMap(NodeView::report)
                .flatMap(NodeReport::windows)
                .map(WindowsMembership::roleAnswers)
                .stream()
                .flatMap(List::stream)
                .filter(answer ->
                        answer.group().equals(step.group()) && answer.order().equals(order))
                .findFirst();
    }
}
