package io.drover.engine.agent;

import io.drover.model.settings.ReadySign;
import io.drover.model.vm.VmSpec;
import java.time.Instant;

/** When a guest that this node has started is ready for the VMs that start after it. */
final class WarmUp {
    private StartState state = new StartState.NotStarted();

    void starts() {
        state = state.begun();
    }

    /** Notes that the guest runs. Its {@code readyAfter} and {@code readyWhen} count from the first such poll. */
    void guestRuns(VmSpec spec, boolean isBeating, Instant now) {
        state = state.seenRunning(spec.readyAfter(), now);
        if (spec.readyWhen().equals(ReadySign.NONE)
                || (isBeating && spec.readyWhen().equals(ReadySign.HEARTBEAT))) {
            signSeen();
        }
    }

    void signSeen() {
        state = state.signSeen();
    }

    boolean awaitsSign(Instant now) {
        return now.isBefore(state.signAwaitedUntil());
    }

    boolean isUnderWay(Instant now) {
        return switch (state) {
            case StartState.NotStarted _ -> false;
            case StartState.Starting _ -> true;
            case StartState.Started started -> now.isBefore(started.readyAt()) || awaitsSign(now);
        };
    }
}
