package io.drover.node.seat;

import io.drover.engine.coordinator.round.ClockStep;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The time of one coordinator's term: that of most voters, as estimated at its election. It never jumps, so a correction
 * of their clocks ends the term. Runs on the node's loop.
 */
final class CoordinatorClock implements InstantSource {
    /** A smaller difference from the voters' time is left alone. */
    private static final Duration MISTIMED = Duration.ofSeconds(10);

    /** An estimate that has held for this long rests on new answers of all voters. */
    private static final Duration SURE_AFTER = Duration.ofSeconds(10);

    /** How long a correction waits for a failover, because the next coordinator would gather the evidence again. */
    private static final Duration FAILOVER_FIRST = Duration.ofMinutes(1);

    /** How the term's time compares with that of most voters. */
    sealed interface Finding {
        /** The term goes on. */
        record Keep() implements Finding {}

        /** The estimate at the election was poor. The records have the voters' time. */
        record Misjudged(Duration by) implements Finding {}

        /** The voters' clocks were set. The records have the term's time. */
        record Stepped(ClockStep step) implements Finding {}
    }

    private final Loop loop;
    private final Supplier<Duration> estimate;
    private final Duration ahead;
    private final long electedAt;
    private boolean wasRight;
    private OptionalLong differsSince = OptionalLong.empty();

    /** @param estimate how far this node's time is ahead of most voters' */
    CoordinatorClock(Loop loop, Supplier<Duration> estimate) {
        this.loop = loop;
        this.estimate = estimate;
        this.ahead = estimate.get();
        this.electedAt = loop.nanos();
    }

    @Override
    public Instant instant() {
        return loop.instant().minus(ahead);
    }

    /** Compares the times. Call it at least once a second. */
    Finding check(boolean isAnyoneSilent) {
        Duration behind = ahead.minus(estimate.get());
        if (behind.abs().compareTo(MISTIMED) < 0) {
            wasRight |= since(electedAt).compareTo(SURE_AFTER) >= 0;
            differsSince = OptionalLong.empty();
            return new Finding.Keep();
        } else if (!wasRight) {
            return new Finding.Misjudged(behind.abs());
        }
        differsSince = OptionalLong.of(differsSince.orElse(loop.nanos()));
        Duration lasted = since(differsSince.getAsLong());
        return lasted.compareTo(isAnyoneSilent ? FAILOVER_FIRST : SURE_AFTER) < 0
                ? new Finding.Keep()
                : new Finding.Stepped(new ClockStep(behind, lasted.plus(SURE_AFTER)));
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(loop.nanos() - nanos);
    }
}
