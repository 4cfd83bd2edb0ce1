package io.drover.model.operation;

/** The state of one VM's part of an operation. */
public enum StepState {
    /** Not started, or awaiting a retry; the message says what it is waiting for. */
    WAITING,

    /** Under way. */
    RUNNING,

    /** Done. */
    DONE,

    /** Given up. */
    FAILED,

    /** No longer to be done. */
    CANCELLED;

    /** Returns whether the step has ended. */
    public boolean isFinal() {
        return this == DONE || this == FAILED || this == CANCELLED;
    }
}
