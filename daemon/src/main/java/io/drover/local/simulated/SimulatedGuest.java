package io.drover.local.simulated;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmSpec;
import java.time.Instant;

/**
 * A simulated guest as stored in its file.
 *
 * @param counterThen its tick count at {@code sinceMillis}
 * @param sinceMillis when it entered this state, in milliseconds since 1970
 * @param token identifies it to its source during a migration; otherwise empty
 */
record SimulatedGuest(VmSpec spec, GuestState state, long counterThen, long sinceMillis, String token) {
    static final long TICK_MILLIS = 10;

    /** Returns the number of ticks the guest has run. */
    @JsonIgnore
    long counter(Instant now) {
        long ran = state == GuestState.RUNNING ? Math.max(0, now.toEpochMilli() - sinceMillis) / TICK_MILLIS : 0;
        return counterThen + ran;
    }

    /** Returns a copy in another state. */
    SimulatedGuest in(GuestState next, Instant now) {
        return new SimulatedGuest(spec, next, counter(now), now.toEpochMilli(), token);
    }

    /** Returns an arrived copy with the source's counter. */
    SimulatedGuest arrivedAs(SimulatedGuest source, Instant now) {
        return new SimulatedGuest(spec, GuestState.ARRIVED, source.counter(now), now.toEpochMilli(), token);
    }

    /** Whether it has memory on its host. */
    @JsonIgnore
    boolean hasMemory() {
        return state.isInMemory();
    }

    GuestStatus toStatus(boolean sending) {
        return new GuestStatus(spec.id(), state, hasMemory() ? spec.memory() : 0, sending, "");
    }
}
