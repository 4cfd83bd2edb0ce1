package io.drover.node.port;

/**
 * The right to run a guest here. It is checked immediately before the call, because much may have changed since the
 * call was requested. Thread-safe.
 */
public interface Permit {
    /** Used for calls that do not make a guest run. */
    Permit NOT_NEEDED = () -> true;

    /** Returns whether the permit is still valid. */
    boolean holds();

    /** Throws {@link GoneException} unless the permit is still valid. */
    default void check() {
        if (!holds()) {
            throw new GoneException();
        }
    }

    /** Signals that a call was skipped because its permit was no longer valid. */
    final class GoneException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Omits the stack trace, because this is an expected outcome. */
        public GoneException() {
            super("the lease has ended", null, false, false);
        }
    }
}
