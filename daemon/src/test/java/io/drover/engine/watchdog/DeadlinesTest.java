package io.drover.engine.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines.Duty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is due at which moment. The clock may begin anywhere, so it may also overflow between two deadlines. */
class DeadlinesTest {
    @ParameterizedTest
    @ValueSource(longs = {0, -15, Long.MAX_VALUE - 5, Long.MAX_VALUE - 15, Long.MAX_VALUE - 25})
    void eachDutyBeginsAtItsDeadline(long begin) {
        Deadlines deadlines = new Deadlines(1, begin + 10, begin + 20, begin + 30);

        assertThat(deadlines.at(begin)).isEqualTo(Duty.NONE);
        assertThat(deadlines.at(begin + 9)).isEqualTo(Duty.NONE);
        assertThat(deadlines.at(begin + 10)).isEqualTo(Duty.HOLD);
        assertThat(deadlines.at(begin + 19)).isEqualTo(Duty.HOLD);
        assertThat(deadlines.at(begin + 20)).isEqualTo(Duty.KILL);
        assertThat(deadlines.at(begin + 29)).isEqualTo(Duty.KILL);
        assertThat(deadlines.at(begin + 30)).isEqualTo(Duty.CLEAR);
    }
}
