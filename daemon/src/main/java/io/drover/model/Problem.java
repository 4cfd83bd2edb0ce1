package io.drover.model;

import java.util.List;

/**
 * An error written for an operator.
 *
 * @param what what happened, naming the object and the value
 * @param remedies what to do about it, best first
 */
public record Problem(ProblemKind kind, String what, String why, List<String> remedies) {
    public Problem {
        remedies = List.copyOf(remedies);
    }

    public static Problem of(ProblemKind kind, String what, String why, String... remedies) {
        return new Problem(kind, what, why, List.of(remedies));
    }
}
