package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Knows whether a guest may still act on a shutdown request that was cancelled. A request cannot be taken back, so
 * such a guest is started again when it goes off. The VM's record passes this on to a later agent or another host.
 */
final class CancelledShutdown {
    private Optional<Instant> possibleUntil = Optional.empty();

    void begin(ClusterSettings settings, Instant now) {
        possibleUntil =
                Optional.of(now.plus(TimeOrder.longer(ClusterSettings.LONGEST_SHUTDOWN, settings.shutdownTimeout())));
    }

    /** Only a call that hangs can still reach the new guest. */
    void guestStarted(ClusterSettings settings, Instant now) {
        possibleUntil = possibleUntil.map(until -> TimeOrder.earlier(until, now.plus(settings.shutdownTimeout())));
    }

    /** Learns of a request that another agent has sent. The time counts anew, because the hosts' clocks may differ. */
    void follow(VmRecord record, boolean isPlacedHere, ClusterSettings settings, Instant now) {
        if (isPlacedHere && record.isShutdownPending() && Duties.isToRun(record)) {
            if (possibleUntil.isEmpty()) {
                begin(settings, now);
            }
        } else {
            possibleUntil = possibleUntil.filter(now::isBefore);
        }
    }

    boolean isPossible(Instant now) {
        return possibleUntil.filter(now::isBefore).isPresent();
    }

    /**
     * Returns the write that brings the record of a running guest up to date. A slow shutdown is recorded at once, because it
     * may be cancelled while this host has no agent.
     */
    Answer decide(VmRecord record, boolean isShuttingDown, Instant now) {
        boolean isPending = Duties.isToRun(record) ? isPossible(now) : isShuttingDown || record.isShutdownPending();
        return possibleUntil
                .filter(now::isBefore)
                .map(until -> Answer.notYet(Wait.Reason.SHUTDOWN, until))
                .orElse(Answer.NONE)
                .or(() -> isPending == record.isShutdownPending()
                        ? Answer.NONE
                        : Answer.of(new Duty.Store(record.withShutdownPending(isPending), "")));
    }
}
