package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.event.Grounds;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides how long a guest may take to shut down. The request is repeated, and each answer tells whether the guest has
 * used its disks. No call is pending in between, so the guest can be paused or turned off at any time.
 *
 * <pre>
 * NONE            to ASKED    with the first request
 * ASKED, OVERDUE  to WAITING  when a request is answered, and the guest is still in memory
 * WAITING         to OVERDUE  when its time is used up, and it is turned off instead of saved
 * any             to NONE     when the VM is stopped, changes owners or is to run again
 * </pre>
 */
final class ShutdownWait {
    /** How long the first call waits for the guest. Most small guests are off by then. */
    static final Duration FIRST_CALL = Duration.ofSeconds(5);

    private static final Duration ASK_EVERY = Duration.ofSeconds(10);

    /** After a longer gap the guest may have been paused, so that idle disks mean nothing. */
    private static final Duration LONGEST_GAP = ASK_EVERY.multipliedBy(4);

    private enum State {
        NONE,
        ASKED,
        WAITING,
        OVERDUE
    }

    /**
     * What the guest's host allows at this moment.
     *
     * @param hasRegistrations whether a saved state is among a VM's files
     */
    record Host(ClusterSettings settings, boolean isLeaving, boolean hasRegistrations, Instant now) {}

    private State state = State.NONE;
    private boolean isAccepted;
    private boolean hasSaveFailed;
    private OptionalLong diskRequests = OptionalLong.empty();
    private Instant askedAt = Instant.MIN;
    private Instant answeredAt = Instant.MIN;
    private Instant activeAt = Instant.MIN;

    /** Why the guest is stopped. A new reason gives it the whole timeout again. */
    private record Order(Optional<OperationId> operation, boolean isHostLeaving) {}

    private Order order = new Order(Optional.empty(), false);
    private Instant orderedAt = Instant.MIN;

    /** Notes that the first request is sent. Its time counts only if it is answered. */
    void asks(VmRecord record, boolean isHostLeaving, Instant now) {
        if (!hasAnswer()) {
            state = State.ASKED;
            askedAt = now;
            order = orderOf(record, isHostLeaving);
            orderedAt = now;
        }
    }

    private static Order orderOf(VmRecord record, boolean isHostLeaving) {
        return new Order(record.stopRequest().map(StopRequest::operation), isHostLeaving);
    }

    /** Notes a request whose answer this agent will never see. */
    void mayHaveAccepted() {
        isAccepted = true;
    }

    void answered(ShutdownProgress progress, Instant now) {
        if (state == State.NONE) {
            return;
        }
        boolean isIdle = hasAnswer()
                && now.isBefore(answeredAt.plus(LONGEST_GAP))
                && diskRequests.isPresent()
                && diskRequests.equals(progress.diskRequests());
        if (!isIdle) {
            activeAt = hasAnswer() ? now : askedAt;
        }
        state = State.WAITING;
        isAccepted |= progress.isAccepted();
        diskRequests = progress.diskRequests();
        answeredAt = now;
    }

    /** Notes why a guest is stopped that has not shut down at the first request. */
    void observe(VmRecord record, boolean isHostLeaving, Instant now) {
        Order latest = orderOf(record, isHostLeaving);
        if (hasAnswer() && !latest.equals(order)) {
            order = latest;
            orderedAt = now;
        }
    }

    /**
     * Returns whether the guest's time is up only because its host's power is about to go, so that a save can take the
     * place of a turn-off.
     */
    boolean isToBeSaved(VmRecord record, Host host) {
        return state == State.WAITING
                && !hasSaveFailed
                && maySave(record, host)
                && !host.now().isBefore(orderedAt.plus(host.settings().shutdownTimeout()));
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
        hasSaveFailed = hasAnswer();
    }

    /**
     * Returns what to do about a guest that has not shut down at the first request.
     *
     * @param isBusy whether a backup or the like keeps it from being saved now
     */
    Answer decide(VmRecord record, Host host, boolean isBusy) {
        Instant now = host.now();
        Duration timeout = host.settings().shutdownTimeout();
        if (isToBeSaved(record, host)) {
            return isBusy ? askAgain(Instant.MAX, Instant.MAX, now) : Answer.of(GuestCall.of(GuestCall.Kind.SAVE));
        }
        boolean canWait = host.settings().extendsShutdowns()
                && (host.isLeaving()
                        ? !host.hasRegistrations()
                        : record.stopRequest().map(StopRequest::isExtensible).orElse(true));
        // A guest that cannot be saved gains nothing by a turn-off before its host's.
        boolean isExtended = isAccepted && (canWait || (hasSaveFailed && host.isLeaving()));
        Instant limit = isExtended ? askedAt.plus(ClusterSettings.LONGEST_SHUTDOWN) : orderedAt.plus(timeout);
        Instant idleLimit = isExtended ? activeAt.plus(timeout) : limit;
        // Only an answer shows that the disks are still idle.
        if (!now.isBefore(limit) || !answeredAt.isBefore(idleLimit)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF, Grounds.SHUTDOWN_OVERDUE));
        }
        return askAgain(idleLimit, limit, now);
    }

    private Answer askAgain(Instant idleLimit, Instant limit, Instant now) {
        Instant askAt = TimeOrder.earlier(answeredAt.plus(ASK_EVERY), idleLimit);
        return now.isBefore(askAt)
                ? Answer.waitFor(Wait.Reason.SHUTDOWN, TimeOrder.earlier(askAt, limit))
                : Answer.of(GuestCall.of(GuestCall.Kind.SHUT_DOWN));
    }

    /** Notes that the guest is turned off, because it has used up its time. */
    void turnsOff() {
        state = State.OVERDUE;
    }

    void end() {
        state = State.NONE;
        isAccepted = false;
        hasSaveFailed = false;
    }

    boolean isBegun() {
        return state != State.NONE;
    }

    /** Returns whether the guest was still in memory when a request was answered. */
    boolean hasAnswer() {
        return state == State.WAITING || state == State.OVERDUE;
    }

    /** Returns whether the guest has accepted the request, and still has time. */
    boolean isUnderWay() {
        return state == State.WAITING && isAccepted;
    }

    /** Returns whether the guest has used up its time, and is turned off. */
    boolean isOverdue() {
        return state == State.OVERDUE;
    }
}
