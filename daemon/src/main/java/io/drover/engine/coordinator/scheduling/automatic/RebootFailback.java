package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ReturningSteps;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.FailbackMode;
import io.drover.model.text.Summaries;
import java.util.List;
import java.util.Optional;

/**
 * Handles VMs when their node returns from a host shutdown. VMs that were moved away migrate back live, once, if their
 * failback policy allows. VMs that were shut down with the host try to start there first.
 */
public final class RebootFailback {
    private RebootFailback() {}

    /** Moves VMs back to nodes that have returned to service. */
    public static void advance(Round round) {
        if (NodeStates.isSettling(round.view()) || !round.isEnabled()) {
            return;
        }
        for (NodeView node : round.view().nodes().values()) {
            NodeRecord record = round.node(node.id()).orElseThrow();
            boolean back = record.mode() == NodeMode.ACTIVE
                    && record.drainOperation().isPresent()
                    && NodeStates.of(node, round.view()) == NodeState.UP
                    && NodeStates.closed(node, round.view()).isEmpty();
            if (back) {
                welcome(round, record);
            }
        }
    }

    private static void welcome(Round round, NodeRecord node) {
        List<Operation> drains = round.running().stream()
                .filter(operation -> operation.kind() == OperationKind.DRAIN
                        && operation.node().equals(Optional.of(node.id())))
                .toList();
        if (!drains.isEmpty()) {
            drains.forEach(drain -> round.put(drain.cancelling()));
            return;
        }
        NodeRecord plain = node.withMode(NodeMode.ACTIVE, DrainStatus.NOT_INITIATED, Optional.empty(), "", "");
        List<OperationStep> steps = ReturningSteps.returning(round, node.id(), FailbackMode.IMMEDIATE).stream()
                .filter(step -> round.vm(step.vm())
                        .filter(vm -> FailbackPolicy.effective(round.view(), vm) != FailbackMode.NONE)
                        .isPresent())
                .toList();
        if (steps.isEmpty()) {
            round.put(plain);
            return;
        }
        Operation resume = resume(round, node.id(), steps);
        round.putTogether(
                plain,
                resume,
                Reason.of(
                                Severity.INFO,
                                EventKind.DRAIN,
                                node.id(),
                                "is back, and takes back " + Summaries.count(steps.size(), "VM"))
                        .in(resume.id()));
    }

    private static Operation resume(Round round, NodeId node, List<OperationStep> steps) {
        return Operation.begun(
                        round.nextOperation(),
                        OperationKind.RESUME,
                        Purpose.HOST_RETURN,
                        round.view().now())
                .node(node)
                .reason("its host is back")
                .failback(FailbackMode.IMMEDIATE)
                .steps(steps)
                .build();
    }
}
