package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.vm.ShutdownProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How far the shutdown of a guest has come. Each row is a state, each column an event, and each cell the next state.
 * Results can arrive late or twice, so every state accepts every event. {@link ShutdownWait} decides what to do in each
 * state, and begins anew with {@link NotAsked} when the VM is stopped, changes owners or is to run again.
 *
 * <pre>
 * state     asked    answered  turnedOff  mayHaveAccepted  saveFailed  ordered
 * NotAsked  Asked    NotAsked  NotAsked   NotAsked         NotAsked    NotAsked
 * Asked     Asked    Waiting   Asked      Asked            Asked       Asked
 * Waiting   Waiting  Waiting   Overdue    Waiting          Waiting     Waiting
 * Overdue   Overdue  Waiting   Overdue    Overdue          Overdue     Overdue
 * </pre>
 */
sealed interface StopState {
    /** How often the request to shut down is repeated. */
    Duration ASK_EVERY = Duration.ofSeconds(10);

    /** The longest time between two answers that shows idle disks. In a longer gap the guest may have been paused. */
    Duration LONGEST_GAP = ASK_EVERY.multipliedBy(4);

    /** Why the guest is stopped. A new reason gives the guest the whole timeout again. */
    record Order(Optional<OperationId> operation, boolean isHostLeaving) {}

    /** No request of this agent is under way. The guest may have accepted an earlier request. */
    record NotAsked(boolean isAccepted) implements StopState {}

    /** The first request has been sent, and has no answer yet. */
    record Asked(boolean isAccepted, Order order, Instant askedAt) implements StopState {}

    /**
     * The guest was still in memory when a request was answered.
     *
     * @param orderedAt since when the present order holds
     * @param diskRequests the guest's count of disk requests in the latest answer
     * @param activeAt when the guest may last have used its disks
     */
    record Waiting(
            boolean isAccepted,
            Order order,
            Instant askedAt,
            Instant orderedAt,
            Instant answeredAt,
            OptionalLong diskRequests,
            Instant activeAt,
            boolean hasSaveFailed)
            implements StopState {

        private Waiting after(ShutdownProgress progress, Instant now) {
            boolean isIdle = now.isBefore(answeredAt.plus(LONGEST_GAP))
                    && diskRequests.isPresent()
                    && diskRequests.equals(progress.diskRequests());
            return new Waiting(
                    isAccepted || progress.isAccepted(),
                    order,
                    askedAt,
                    orderedAt,
                    now,
                    progress.diskRequests(),
                    isIdle ? activeAt : now,
                    hasSaveFailed);
        }

        private Waiting accepted() {
            return new Waiting(true, order, askedAt, orderedAt, answeredAt, diskRequests, activeAt, hasSaveFailed);
        }

        private Waiting unsaved() {
            return new Waiting(isAccepted, order, askedAt, orderedAt, answeredAt, diskRequests, activeAt, true);
        }

        private Waiting under(Order latest, Instant now) {
            return latest.equals(order)
                    ? this
                    : new Waiting(isAccepted, latest, askedAt, now, answeredAt, diskRequests, activeAt, hasSaveFailed);
        }
    }

    /** The guest has used up its time, and is being turned off. */
    record Overdue(Waiting expired) implements StopState {}

    /** Returns the state after a request has been sent. The guest's time counts from the first request that is answered. */
    default StopState asked(Order order, Instant now) {
        return switch (this) {
            case NotAsked(boolean isAccepted) -> new Asked(isAccepted, order, now);
            case Asked earlier -> new Asked(earlier.isAccepted(), order, now);
            case Waiting _, Overdue _ -> this;
        };
    }

    /** Returns the state after an answer which says that the guest is still in memory. */
    default StopState answered(ShutdownProgress progress, Instant now) {
        return switch (this) {
            case NotAsked _ -> this;
            case Asked(boolean isAccepted, Order order, Instant askedAt) ->
                new Waiting(
                        isAccepted || progress.isAccepted(),
                        order,
                        askedAt,
                        askedAt,
                        now,
                        progress.diskRequests(),
                        askedAt,
                        false);
            case Waiting waiting -> waiting.after(progress, now);
            case Overdue(Waiting expired) -> expired.after(progress, now);
        };
    }

    /** Returns the state after the call that turns off a guest whose time is up. */
    default StopState turnedOff() {
        return switch (this) {
            case Waiting waiting -> new Overdue(waiting);
            case NotAsked _, Asked _, Overdue _ -> this;
        };
    }

    /** Returns the state after a request whose answer this agent will never see. */
    default StopState mayHaveAccepted() {
        return switch (this) {
            case NotAsked _ -> new NotAsked(true);
            case Asked asked -> new Asked(true, asked.order(), asked.askedAt());
            case Waiting waiting -> waiting.accepted();
            case Overdue(Waiting expired) -> new Overdue(expired.accepted());
        };
    }

    /** Returns the state after a failed attempt to save the guest. */
    default StopState saveFailed() {
        return switch (this) {
            case NotAsked _, Asked _ -> this;
            case Waiting waiting -> waiting.unsaved();
            case Overdue(Waiting expired) -> new Overdue(expired.unsaved());
        };
    }

    /** Returns the state after the VM's record has shown why the guest is stopped. */
    default StopState ordered(Order order, Instant now) {
        return switch (this) {
            case NotAsked _, Asked _ -> this;
            case Waiting waiting -> waiting.under(order, now);
            case Overdue(Waiting expired) -> new Overdue(expired.under(order, now));
        };
    }
}
