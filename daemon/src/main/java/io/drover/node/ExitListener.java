package io.drover.node;

import io.drover.model.problem.RequestError;
import java.util.function.Consumer;

/** Receives the reason why the process must exit. */
@FunctionalInterface
public interface ExitListener extends Consumer<String> {
    /** Reports a problem that a restart will not fix until its remedy has been applied. */
    default void refused(RequestError problem) {
        accept(problem.what() + ": " + problem.why());
    }
}
