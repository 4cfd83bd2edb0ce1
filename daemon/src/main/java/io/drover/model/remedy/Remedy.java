package io.drover.model.remedy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an operator can do, as steps that are read in their order. Immutable. */
public record Remedy(List<Step> steps) {
    public static final Remedy NONE = new Remedy(List.of());

    public Remedy {
        steps = List.copyOf(steps);
    }

    /**
     * A clause, and the action that follows it after a colon. A step whose action would be refused is left out, so the
     * other steps must make sense without it.
     *
     * @param text names no command of Drover; empty if the action speaks for itself
     * @param isLater whether the cluster accepts the action only after what the text, or an earlier step, asks for
     */
    public record Step(String text, Optional<Action> action, boolean isLater) {}

    /** Something that Drover has no action for. An empty text is no remedy. */
    public static Remedy of(String text) {
        return text.isEmpty() ? NONE : new Remedy(List.of(new Step(text, Optional.empty(), false)));
    }

    public static Remedy of(ActionKind kind) {
        return of("", Action.of(kind));
    }

    public static Remedy of(ActionKind kind, Object subject) {
        return of("", Action.of(kind, subject));
    }

    public static Remedy of(Action action) {
        return of("", action);
    }

    public static Remedy of(String text, ActionKind kind) {
        return of(text, Action.of(kind));
    }

    public static Remedy of(String text, ActionKind kind, Object subject) {
        return of(text, Action.of(kind, subject));
    }

    public static Remedy of(String text, Action action) {
        return new Remedy(List.of(new Step(text, Optional.of(action), false)));
    }

    /** An action that the cluster refuses until the operator has done what the text says. */
    public static Remedy later(String text, Action action) {
        return new Remedy(List.of(new Step(text, Optional.of(action), true)));
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** Returns these steps, and then the other's. */
    public Remedy and(Remedy next) {
        return new Remedy(Stream.concat(steps.stream(), next.steps.stream()).toList());
    }

    /** Returns these steps, and then the other's as an alternative. */
    public Remedy or(Remedy other) {
        if (isEmpty() || other.isEmpty()) {
            return and(other);
        }
        List<Step> alternative = new ArrayList<>(other.steps);
        Step first = alternative.get(0);
        alternative.set(0, new Step(("or " + first.text).strip(), first.action, first.isLater));
        return and(new Remedy(alternative));
    }

    /** Returns the other if this one is empty. */
    public Remedy orElse(Remedy other) {
        return isEmpty() ? other : this;
    }

    public Stream<Action> actions() {
        return steps.stream().flatMap(step -> step.action().stream());
    }

    /** Returns the steps that have no action, for a text that is stored or logged. */
    public String withoutActions() {
        return steps.stream()
                .filter(step -> step.action().isEmpty())
                .map(Step::text)
                .collect(Collectors.joining("; "));
    }
}
