package io.drover.engine.agent;

/** Whether a start keeps the start order, and passes the {@link CopyCheck}. Only the coordinator knows, and its word holds for one try. */
final class StartGate {
    private enum State {
        /** A VM with dependencies has to ask before it starts. */
        CLOSED,
        /** A start is due, and the node's reports ask for the coordinator's word. */
        WAITING,
        /** The word has come. The reports go on asking until the start is considered again. */
        ANSWERED,
        /** The coordinator has given its word, or has assigned the VM. */
        OPEN
    }

    private State state = State.CLOSED;

    /** Returns whether a VM with dependencies may start. If not, it waits. */
    boolean pass() {
        if (state == State.CLOSED) {
            state = State.WAITING;
        }
        return isCleared();
    }

    /** Notes the coordinator's word. One that nobody waits for answers an earlier start. */
    void clear() {
        if (state == State.WAITING) {
            state = State.ANSWERED;
        }
    }

    /** Withdraws the question before the next duty is chosen, because that may not be a start. */
    void reconsider(boolean isAssignedHere) {
        state = isAssignedHere || isCleared() ? State.OPEN : State.CLOSED;
    }

    /** Ends the word for a start that has come about, or has to wait. */
    void close() {
        state = isAsking() ? State.WAITING : State.CLOSED;
    }

    boolean isAsking() {
        return state == State.WAITING || state == State.ANSWERED;
    }

    private boolean isCleared() {
        return state == State.ANSWERED || state == State.OPEN;
    }
}
