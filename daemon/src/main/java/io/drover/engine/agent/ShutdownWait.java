package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.event.Grounds;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides how long a guest may take to shut down. The request is repeated, and each answer tells whether the guest has
 * used its disks. No call is pending in between, so the guest can be paused or turned off at any time.
 * {@link StopState} has the states and their transitions.
 */
final class ShutdownWait {
    /** How long the first call waits for the guest. Most small guests are off by then. */
    static final Duration FIRST_CALL = Duration.ofSeconds(5);

    /**
     * What the guest's host allows at this moment.
     *
     * @param hasRegistrations whether a saved state is among a VM's files
     */
    record Host(ClusterSettings settings, boolean isLeaving, boolean hasRegistrations, Instant now) {}

    private StopState state = new StopState.NotAsked(false);

    /** Notes that a request to shut down is sent. */
    void asks(VmRecord record, boolean isHostLeaving, Instant now) {
        state = state.asked(orderOf(record, isHostLeaving), now);
    }

    private static StopState.Order orderOf(VmRecord record, boolean isHostLeaving) {
        return new StopState.Order(record.stopRequest().map(StopRequest::operation), isHostLeaving);
    }

    /** Notes a request whose answer this agent will never see. */
    void mayHaveAccepted() {
        state = state.mayHaveAccepted();
    }

    void answered(ShutdownProgress progress, Instant now) {
        state = state.answered(progress, now);
    }

    /** Notes why a guest is stopped that has not shut down at the first request. */
    void observe(VmRecord record, boolean isHostLeaving, Instant now) {
        state = state.ordered(orderOf(record, isHostLeaving), now);
    }

    /**
     * Returns whether the guest's time is up only because its host's power is about to go, so that a save can take the
     * place of a turn-off.
     */
    boolean isToBeSaved(VmRecord record, Host host) {
        return state instanceof StopState.Waiting waiting
                && !waiting.hasSaveFailed()
                && maySave(record, host)
                && !host.now().isBefore(waiting.orderedAt().plus(host.settings().shutdownTimeout()));
    }

    /** Only where a saved state is among the VM's files can another host go on with it. */
    private static boolean maySave(VmRecord record, Host host) {
        Optional<StopRequest> request = record.stopRequest();
        return host.hasRegistrations()
                && request.filter(StopRequest::turnOff).isEmpty()
                && (host.isLeaving()
                        || request.filter(asked -> asked.isUrgent() && !asked.isExtensible())
                                .isPresent());
    }

    void saveFailed() {
        state = state.saveFailed();
    }

    /**
     * Returns what to do about a guest that has not shut down at the first request. Requires {@link #hasAnswer}.
     *
     * @param isBusy whether a backup or the like keeps it from being saved now
     */
    Answer decide(VmRecord record, Host host, boolean isBusy) {
        StopState.Waiting waiting = switch (state) {
            case StopState.Waiting current -> current;
            case StopState.Overdue(StopState.Waiting expired) -> expired;
            case StopState.NotAsked _, StopState.Asked _ ->
                throw new IllegalStateException("no request to shut down has been answered");
        };
        Instant now = host.now();
        Duration timeout = host.settings().shutdownTimeout();
        if (isToBeSaved(record, host)) {
            return isBusy
                    ? askAgain(waiting, Instant.MAX, Instant.MAX, now)
                    : Answer.of(GuestCall.of(GuestCall.Kind.SAVE));
        }
        boolean canWait = host.settings().extendsShutdowns()
                && (host.isLeaving()
                        ? !host.hasRegistrations()
                        : record.stopRequest().map(StopRequest::isExtensible).orElse(true));
        // A guest that cannot be saved gains nothing by a turn-off before its host's.
        boolean isExtended = waiting.isAccepted() && (canWait || (waiting.hasSaveFailed() && host.isLeaving()));
        Instant limit = isExtended
                ? waiting.askedAt().plus(ClusterSettings.LONGEST_SHUTDOWN)
                : waiting.orderedAt().plus(timeout);
        Instant idleLimit = isExtended ? waiting.activeAt().plus(timeout) : limit;
        // Only an answer shows that the disks are still idle.
        if (!now.isBefore(limit) || !waiting.answeredAt().isBefore(idleLimit)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF, Grounds.SHUTDOWN_OVERDUE));
        }
        return askAgain(waiting, idleLimit, limit, now);
    }

    private Answer askAgain(StopState.Waiting waiting, Instant idleLimit, Instant limit, Instant now) {
        Instant askAt = TimeOrder.earlier(waiting.answeredAt().plus(StopState.ASK_EVERY), idleLimit);
        return now.isBefore(askAt)
                ? Answer.waitFor(Wait.Reason.SHUTDOWN, TimeOrder.earlier(askAt, limit))
                : Answer.of(GuestCall.of(GuestCall.Kind.SHUT_DOWN));
    }

    /** Notes that the guest is turned off, because it has used up its time. */
    void turnsOff() {
        state = state.turnedOff();
    }

    void end() {
        state = new StopState.NotAsked(false);
    }

    boolean isBegun() {
        return !(state instanceof StopState.NotAsked);
    }

    /** Returns whether the guest was still in memory when a request was answered. */
    boolean hasAnswer() {
        return state instanceof StopState.Waiting || state instanceof StopState.Overdue;
    }

    /** Returns whether the guest has accepted the request, and still has time. */
    boolean isUnderWay() {
        return state instanceof StopState.Waiting waiting && waiting.isAccepted();
    }

    /** Returns whether the guest has used up its time, and is turned off. */
    boolean isOverdue() {
        return state instanceof StopState.Overdue;
    }
}
