package io.drover.engine.agent;

import io.drover.model.settings.ReadySign;
import io.drover.model.vm.VmSpec;
import java.time.Instant;

/** When a guest that this node has started is ready for the VMs that start after it. */
final class WarmUp {
    /** {@link Instant#MAX} during a start. A guest that this process has not started counts as ready. */
    private Instant readyAt = Instant.MIN;

    private Instant signAwaitedUntil = Instant.MIN;

    void starts() {
        readyAt = Instant.MAX;
    }

    /** Notes that the guest runs. Its {@code readyAfter} and {@code readyWhen} count from the first such poll. */
    void guestRuns(VmSpec spec, boolean isBeating, Instant now) {
        if (readyAt.equals(Instant.MAX)) {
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
        return now.isBefore(readyAt) || awaitsSign(now);
    }
}
