package io.drover.engine.coordinator.scheduling.operations;

import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes an operation's final state from its steps. */
final class OperationResults {
    /** Maximum characters of reasons in the summary. The steps keep the full reasons. */
    private static final int LONGEST = 2_000;

    /** The remedy for a missed deadline. */
    static final Remedy LONGER_DEADLINE = Remedy.of("repeat the request with a longer deadline");

    private OperationResults() {}

    /**
     * Returns the operation with its final state and a one-sentence summary.
     *
     * @param staying the VMs without a step that stay on the node being emptied, by the reason
     */
    static Operation of(
            Operation operation, Map<String, List<VmId>> staying, WindowsDrains.Progress windows, Instant now) {
        List<OperationStep> left = operation.shownSteps().stream()
                .filter(step -> step.state() == StepState.FAILED)
                .toList();
        List<OperationStep> cancelled = operation.shownSteps().stream()
                .filter(step -> step.state() == StepState.CANCELLED)
                .toList();
        long done = operation.steps().stream()
                        .filter(step ->
                                step.state() == StepState.DONE && !step.isKept() && !hasStopped(operation, step))
                        .count()
                + roles(operation, StepState.DONE)
                        .filter(step -> !step.isKept())
                        .count();
        if (operation.cancelRequested()) {
            return operation.ended(
                    OperationState.CANCELLED, now, "cancelled with " + done + " of " + total(operation) + " done");
        }
        List<String> failures = new ArrayList<>();
        if (!left.isEmpty() || staying.values().stream().anyMatch(vms -> !vms.isEmpty())) {
            failures.add(failure(operation, done, left, staying));
        }
        Optional<OperationStep> role = roles(operation, StepState.FAILED).findFirst();
        role.map(step -> step.remedy().withoutActions())
                .filter(remedy -> !remedy.isEmpty() && operation.vm().isEmpty())
                .ifPresent(remedy -> failures.add("for " + role.get().vm() + ": " + remedy));
        if (windows instanceof WindowsDrains.Progress.Failed failed && (!failed.hasTried() || role.isEmpty())) {
            failures.add(failed.text());
        } else if (windows instanceof WindowsDrains.Progress.Pending pending) {
            failures.add(pending.outcome());
        }
        if (!failures.isEmpty()) {
            return operation.ended(OperationState.FAILED, now, String.join("; ", failures) + notMoved(operation));
        }
        if (!cancelled.isEmpty() && done == 0 && operation.vm().isPresent()) {
            return operation.ended(
                    OperationState.CANCELLED, now, cancelled.get(0).message());
        }
        boolean isUnpaused = windows instanceof WindowsDrains.Progress.Emptied emptied && !emptied.isPaused();
        return operation.ended(
                OperationState.COMPLETED,
                now,
                success(operation, done) + (isUnpaused ? "; its Windows cluster refuses to pause it" : ""));
    }

    private static Stream<OperationStep> roles(Operation operation, StepState state) {
        return operation.roles().stream().filter(role -> role.is(state)).map(RoleStep::step);
    }

    private static String failure(
            Operation operation, long done, List<OperationStep> left, Map<String, List<VmId>> staying) {
        int others = staying.values().stream().mapToInt(List::size).sum();
        return operation.vm().isPresent()
                ? left.get(0).message()
                : done + " of " + (total(operation) + others) + verb(operation) + "; left: " + reasons(left, staying);
    }

    private static String success(Operation operation, long done) {
        if (operation.kind() == OperationKind.START) {
            return "it runs";
        }
        if (operation.kind() == OperationKind.STOP) {
            return "it is off";
        }
        List<VmId> kept = operation.shownSteps().stream()
                .filter(OperationStep::isKept)
                .map(OperationStep::vm)
                .toList();
        String staying = kept.isEmpty() ? "" : "; staying: " + Summaries.names(kept);
        return total(operation) == 0
                ? "nothing had to move"
                : done + " of " + total(operation) + verb(operation) + staying + notMoved(operation);
    }

    /** Returns whether a VM no longer needs the node being emptied because it was shut down or lost. */
    private static boolean hasStopped(Operation operation, OperationStep step) {
        return operation.emptiesNode()
                && step.state() == StepState.DONE
                && step.target().isEmpty();
    }

    private static String notMoved(Operation operation) {
        List<OperationStep> stopped = Stream.concat(
                        operation.steps().stream().filter(step -> hasStopped(operation, step)),
                        roles(operation, StepState.CANCELLED))
                .toList();
        return stopped.isEmpty() || operation.vm().isPresent() ? "" : "; not moved: " + reasons(stopped, Map.of());
    }

    private static String reasons(List<OperationStep> steps, Map<String, List<VmId>> others) {
        Map<String, List<VmId>> byReason = new LinkedHashMap<>();
        steps.forEach(step ->
                byReason.computeIfAbsent(step.message(), _ -> new ArrayList<>()).add(step.vm()));
        others.forEach((why, vms) ->
                byReason.computeIfAbsent(why, _ -> new ArrayList<>()).addAll(vms));
        String text = byReason.entrySet().stream()
                .filter(reason -> !reason.getValue().isEmpty())
                .map(reason -> Summaries.names(reason.getValue()) + " (" + reason.getKey() + ")")
                .collect(Collectors.joining(", "));
        return Summaries.cut(text, LONGEST);
    }

    private static int total(Operation operation) {
        return operation.steps().size() + operation.roles().size();
    }

    private static String verb(Operation operation) {
        return switch (operation.kind()) {
            case REPLICA_FAILOVER -> " recovered";
            case REPLICA_TEST -> " passed";
            default -> " moved";
        };
    }
}
