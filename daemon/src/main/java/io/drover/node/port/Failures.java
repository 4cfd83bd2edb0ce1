package io.drover.node.port;

import java.util.concurrent.CompletionException;

/** Unwraps the failures of completion stages. */
public final class Failures {
    private Failures() {}

    /** Returns the original failure, which dependent stages receive wrapped. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
