package io.drover.engine.agent;

import io.drover.model.ReadySign;
import io.drover.model.VmSpec;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

/** When a guest that this node has started is ready for the VMs that start after it. */
final class WarmUp {
    enum State implements CheckedState<State> {
        /** This process has not started it, so it counts as ready. */
        NONE,
        /** Its start is due or under way. */
        STARTING,
        /** It has been seen running. Its {@code readyAfter} and {@code readyWhen} count from then. */
        TIMED;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(STARTING);
                case STARTING -> EnumSet.of(TIMED);
                case TIMED -> EnumSet.of(STARTING);
            };
        }
    }

    private State state = State.NONE;
    private Instant readyAt = Instant.MIN;
    private Instant signAwaitedUntil = Instant.MIN;

    State state() {
        return state;
    }

    void starts() {
        state = state.to(State.STARTING);
    }

    void guestRuns(VmSpec spec, boolean isBeating, Instant now) {
        if (state == State.STARTING) {
            state = state.to(State.TIMED);
            readyAt = now.plus(spec.readyAfter());
            signAwaitedUntil = now.plus(ReadySign.PATIENCE);
        }
        if (spec.readyWhen().equals(ReadySign.NONE)
                || (isBeating && spec.readyWhen().equals(ReadySign.HEARTBEAT))) {
            signSeen();
        }
    }

    void signSeen() {
        signAwaitedUntil = Instant.MIN;
    }

    boolean awaitsSign(Instant now) {
        return now.isBefore(signAwaitedUntil);
    }

    boolean isUnderWay(Instant now) {
        return state == State.STARTING || now.isBefore(readyAt) || awaitsSign(now);
    }
}
