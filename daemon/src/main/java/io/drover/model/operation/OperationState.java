package io.drover.model.operation;

/** The state of an operation. */
public enum OperationState {
    /** Under way. */
    RUNNING,

    /** Everything asked for is done. */
    COMPLETED,

    /** Ended with work remaining. */
    FAILED,

    /** Cancelled on request. */
    CANCELLED;

    /** Returns whether the operation has ended. */
    public boolean isFinal() {
        return this != RUNNING;
    }
}
