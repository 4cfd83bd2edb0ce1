package io.drover.platform.polling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class PollTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void itEndsAsSoonAsTheConditionHolds() {
        assertThat(Poll.until(() -> checks.incrementAndGet() == 3, LONG, SHORT)).isTrue();
        assertThat(checks).hasValue(3);
    }

    @Test
    void theConditionIsCheckedEvenWithoutAnyTime() {
        assertThat(Poll.until(() -> true, Duration.ZERO, LONG)).isTrue();
        assertThat(Poll.until(() -> false, Duration.ZERO, LONG)).isFalse();
    }

    @Test
    void anInterruptedThreadDoesNotSpin() {
        Thread.currentThread().interrupt();
        boolean holds = Poll.until(() -> checks.incrementAndGet() < 0, LONG, SHORT);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(holds).isFalse();
        assertThat(checks).hasValue(1);
    }

    @Test
    void aStrayWakeUpDoesNotShortenAPause() {
        LockSupport.unpark(Thread.currentThread());
        long begin = System.nanoTime();

        assertThat(Poll.pause(SHORT)).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(SHORT);
    }
}
