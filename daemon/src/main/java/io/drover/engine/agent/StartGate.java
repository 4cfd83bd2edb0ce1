package io.drover.engine.agent;

/**
 * Whether a start keeps the start order, and passes the {@link CopyCheck}. Only the coordinator knows, and its word holds for one try.
 *
 * <pre>
 * CLOSED    to WAITING   when a start needs the word
 * WAITING   to ANSWERED  when it comes
 * ANSWERED  to OPEN      at the next evaluation, as does any state of a VM that is assigned here
 * WAITING   to CLOSED    at the next evaluation, which may ask again
 * OPEN      to CLOSED    when the start has come about or has to wait; ANSWERED then goes back to WAITING
 * </pre>
 */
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

    /** Has the node's reports ask for the coordinator's word. */
    void ask() {
        if (state == State.CLOSED) {
            state = State.WAITING;
        }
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

    boolean isCleared() {
        return state == State.ANSWERED || state == State.OPEN;
    }
}
