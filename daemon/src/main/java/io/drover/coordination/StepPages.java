package io.drover.coordination;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationBuilder;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepPage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Stores the steps of a large operation in pages beside it, so that a changed step rewrites one small record. Pure. */
public final class StepPages {
    /** Steps in a page. An operation with no more than this keeps them in its own record. */
    private static final int SIZE = 32;

    private StepPages() {}

    /** Returns the key of a page, counted from 0. */
    public static RecordKey<StepPage> key(OperationId operation, int page) {
        return new RecordKey<>(RecordKind.STEPS, operation + "." + page);
    }

    /** Returns the key of the operation that a page belongs to. */
    public static RecordKey<Operation> operationOf(RecordKey<?> page) {
        return new RecordKey<>(
                RecordKind.OPERATIONS,
                page.name().substring(0, Math.max(0, page.name().lastIndexOf('.'))));
    }

    /** Returns the pages of an operation; none if it is small. */
    public static List<StepPage> split(Operation operation) {
        List<OperationStep> steps = operation.steps();
        List<StepPage> pages = new ArrayList<>();
        for (int from = 0; steps.size() > SIZE && from < steps.size(); from += SIZE) {
            pages.add(new StepPage(steps.subList(from, Math.min(steps.size(), from + SIZE))));
        }
        return pages;
    }

    /** Returns the part of an operation that stays in its own record. */
    public static Operation head(Operation operation, List<StepPage> pages) {
        return pages.isEmpty()
                ? operation
                : OperationBuilder.builder(operation)
                        .steps(List.of())
                        .stepPages(pages.size())
                        .build();
    }

    /** Returns a stored operation with all its steps; empty if a page is missing. */
    public static Optional<Operation> join(Operation head, Function<RecordKey<StepPage>, Optional<StepPage>> pages) {
        Map<VmId, OperationStep> steps = new LinkedHashMap<>();
        for (int number = 0; number < head.stepPages(); number++) {
            Optional<StepPage> page = pages.apply(key(head.id(), number));
            if (page.isEmpty()) {
                return Optional.empty();
            }
            page.get().steps().forEach(step -> steps.put(step.vm(), step));
        }
        // A coordinator without page support may have written newer steps into the operation's own record.
        head.steps().forEach(step -> steps.put(step.vm(), step));
        return Optional.of(OperationBuilder.builder(head)
                .steps(List.copyOf(steps.values()))
                .stepPages(0)
                .build());
    }
}
