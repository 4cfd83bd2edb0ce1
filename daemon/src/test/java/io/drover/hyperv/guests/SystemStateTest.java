package io.drover.hyperv.guests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.GuestState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemStateTest {
    @ParameterizedTest
    @CsvSource({
        "2, '', RUNNING",
        "3, '', OFF",
        "6, '', SAVED",
        "9, '', PAUSED",
        "10, '', RUNNING",
        "4, '', RUNNING",
        "32768, '', PAUSED",
        "32769, '', SAVED",
        "1, Saving, RUNNING",
        "1, OffCritical, OFF",
        "1, PausedCritical, PAUSED",
        "1, '', RUNNING",
        "0, '', RUNNING"
    })
    void whatMayExecuteIsNeverToldAsOff(int enabled, String word, GuestState state) {
        assertThat(SystemState.of(enabled, word)).isEqualTo(state);
    }
}
