package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Finds the operation that has taken a node back into service. Pure. */
public final class Resumes {
    private Resumes() {}

    /** Returns the node's latest resume since a drain or evacuation. The oldest operations are forgotten first. */
    public static Optional<Operation> after(ClusterView view, NodeId node, OperationId emptying) {
        Instant since = Optional.ofNullable(view.operations().get(emptying))
                .map(Operation::createdAt)
                .orElse(Instant.MIN);
        return view.operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.RESUME
                        && operation.node().equals(Optional.of(node))
                        && !operation.createdAt().isBefore(since))
                .max(Comparator.comparing(Operation::createdAt));
    }
}
