package io.drover.engine.agent;

import java.time.Instant;

/** A hypervisor call that is waiting for the answer with this id. */
record PendingCall(long id, GuestCall call, Instant begunAt) {
    Instant timesOutAt() {
        return begunAt.plus(call.timeout());
    }

    /** Describes what the call did, now that it has succeeded. A hypervisor turns off a guest that uses up its time. */
    String outcome(Instant now) {
        boolean isLate = call.kind() == GuestCall.Kind.SHUT_DOWN && !now.isBefore(begunAt.plus(call.grace()));
        return isLate ? "did not shut down in time and is turned off" : call.success();
    }
}
