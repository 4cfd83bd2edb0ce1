package io.drover.model.operation;

import java.util.List;

/** Consecutive steps of a large operation, stored as one record. */
public record StepPage(List<OperationStep> steps) {
    public StepPage {
        steps = List.copyOf(steps);
    }
}
