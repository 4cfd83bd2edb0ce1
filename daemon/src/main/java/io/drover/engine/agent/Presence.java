package io.drover.engine.agent;

import io.drover.model.vm.GuestState;

/** How a guest came to this host, or went from it. That tells a copy which was left behind from the only one. */
final class Presence {
    private enum State {
        /** It was here before this process, somebody has started it, or it has never been here. */
        UNKNOWN,
        /** It appeared between two polls, so somebody has moved it here. */
        ARRIVED,
        /** It is here, and its record has had it on its way here. That move may have failed beside somebody's own. */
        RECEIVED,
        /** This node has had it by its record. If another node has the VM now, this is a copy that was left behind. */
        OWN,
        /** It has gone, and the cluster knows that. */
        LEFT,
        /** It has gone, and Drover has not moved it. */
        VANISHED
    }

    private State state = State.UNKNOWN;
    private boolean wentWhileOff;

    /** Only reads with a higher id began after a poll found the guest registered or started. */
    private long appearedAt;

    /** Notes that a poll after the first has found a new guest. */
    void arrived(long lastId) {
        state = State.ARRIVED;
        appearedAt = lastId;
    }

    /** Notes that a poll has found the guest changed. Drover's own calls have changed {@code before} already. */
    void changed(GuestState before, GuestState now, long lastId) {
        if (!before.isInMemory() && now.isInMemory()) {
            state = state == State.ARRIVED ? State.ARRIVED : State.UNKNOWN;
            appearedAt = lastId;
        } else if (before == GuestState.INCOMING && (now == GuestState.RUNNING || now == GuestState.PAUSED)) {
            // Its attempt may be over: a hypervisor can begin a transfer long after the call.
            arrived(lastId);
        } else if (isGone()) {
            state = State.UNKNOWN;
        }
    }

    void went(boolean mayBeByDrover, boolean wasOff) {
        state = mayBeByDrover ? State.LEFT : State.VANISHED;
        wentWhileOff = wasOff;
    }

    boolean wentWhileOff() {
        return wentWhileOff;
    }

    /** Notes that its absence is explained: the cluster is bringing the VM here, or its registration is stale. */
    void explained() {
        if (state == State.VANISHED) {
            state = State.LEFT;
        }
    }

    /**
     * Notes a record that gives the guest to this node. One from before the guest appeared does not count: the VM may
     * have been given up, and brought back.
     *
     * @param request the id of the read or write that produced the record
     */
    void acknowledge(long request) {
        if (request > appearedAt) {
            state = State.OWN;
        }
    }

    /** Like {@link #acknowledge}, for a record that has the guest on its way here. */
    void receive(long request) {
        if (request > appearedAt && state != State.OWN) {
            state = State.RECEIVED;
        }
    }

    /** Returns whether no poll after this id has found the guest newly registered or started. */
    boolean isUnchangedSince(long id) {
        return appearedAt <= id;
    }

    boolean isOwn() {
        return state == State.OWN || isOnlyReceived();
    }

    boolean isOnlyReceived() {
        return state == State.RECEIVED;
    }

    boolean hasArrived() {
        return state == State.ARRIVED;
    }

    boolean hasVanished() {
        return state == State.VANISHED;
    }

    boolean isGone() {
        return state == State.LEFT || state == State.VANISHED;
    }
}
