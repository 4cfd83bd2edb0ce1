package io.drover.node;

import io.drover.model.Problem;
import java.util.function.Consumer;

/** Told why the process has to end. */
@FunctionalInterface
public interface ExitListener extends Consumer<String> {
    /** Nothing changes by starting it again before somebody has done what the problem says. */
    default void refused(Problem problem) {
        accept(problem.what() + ": " + problem.why());
    }
}
