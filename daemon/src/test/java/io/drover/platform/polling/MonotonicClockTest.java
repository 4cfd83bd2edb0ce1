package io.drover.platform.polling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MonotonicClockTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final MonotonicClock clock = MonotonicClock.SYSTEM;
    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void itEndsAsSoonAsTheConditionHolds() {
        assertThat(clock.until(() -> checks.incrementAndGet() == 3, LONG, SHORT))
                .isTrue();
        assertThat(checks).hasValue(3);
    }

    @Test
    void theConditionIsCheckedEvenWithoutAnyTime() {
        assertThat(clock.until(() -> true, Duration.ZERO, LONG)).isTrue();
        assertThat(clock.until(() -> false, Duration.ZERO, LONG)).isFalse();
    }

    @Test
    void theConditionIsCheckedOnceMoreWhenTheLimitHasPassed() {
        MonotonicClock skipping = new SkippingClock();

        assertThat(skipping.until(() -> checks.incrementAndGet() < 0, LONG, Duration.ofMinutes(25)))
                .isFalse();

        assertThat(checks).hasValue(4);
    }

    @Test
    void aDeadlineHoldsWhileTheReadingsOverflow() {
        MonotonicClock skipping = new SkippingClock();
        skipping.sleep(Duration.ofNanos(Long.MAX_VALUE));
        Deadline end = skipping.in(LONG);

        skipping.sleep(LONG.minus(SHORT));
        assertThat(end.remaining()).isEqualTo(SHORT);
        assertThat(end.isOver()).isFalse();

        skipping.sleep(LONG);
        assertThat(end.remaining()).isZero();
        assertThat(end.isOver()).isTrue();
    }

    @Test
    void aDeadlineIsCappedButNeverExtended() {
        Deadline end = new SkippingClock().in(LONG);

        assertThat(end.atMost(SHORT).remaining()).isEqualTo(SHORT);
        assertThat(end.atMost(LONG.plus(SHORT)).remaining()).isEqualTo(LONG);
    }

    @Test
    void anInterruptedThreadDoesNotSpin() {
        Thread.currentThread().interrupt();
        boolean holds = clock.until(() -> checks.incrementAndGet() < 0, LONG, SHORT);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(holds).isFalse();
        assertThat(checks).hasValue(1);
    }

    @Test
    void aStrayWakeUpDoesNotShortenASleep() {
        LockSupport.unpark(Thread.currentThread());
        long begin = System.nanoTime();

        assertThat(clock.sleep(SHORT)).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(SHORT);
    }
}
