package io.drover.sim.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTimesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a silence within the period, 100, 170, 50",
        "a silence that only overlaps it, 120, 130, 50",
        "not the silence that ended before it, 160, 165, 5",
        "not the silence that began after it, 100, 110, 10",
        "the silence that still lasts, 160, 170, 35",
        "the wait for the first answer, 20, 105, 80"
    })
    void findsTheLongestSilence(String what, long from, long to, long expected) {
        AnswerTimes times = new AnswerTimes(100);
        LongStream.of(100, 110, 160, 165).forEach(times::add);

        assertThat(times.longestSilence(from, to, 200)).as(what).isEqualTo(Duration.ofNanos(expected));
    }

    @Test
    void refusesAPeriodThatItHasForgotten() {
        AnswerTimes times = new AnswerTimes(6);
        LongStream.rangeClosed(1, 7).forEach(times::add);

        assertThat(times.between(4, 9)).containsExactly(4, 5, 6, 7);
        assertThatIllegalArgumentException().isThrownBy(() -> times.longestSilence(3, 9, 9));
    }
}
