package io.drover.hyperv.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.Vitals;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuietGuestsTest {
    private long now;
    private final QuietGuests guests = new QuietGuests(() -> now);

    @BeforeEach
    void loseTheHeartbeat() {
        assertThat(guests.judge("vm", Vitals.SILENT)).isEqualTo(Vitals.UNKNOWN);
    }

    private Vitals after(int seconds, OptionalLong requests) {
        now += Duration.ofSeconds(seconds).toNanos();
        guests.counted("vm", requests);
        return guests.judge("vm", Vitals.SILENT);
    }

    @Test
    void aGuestIsSilentAfterTwoEqualCountsUntilItWrites() {
        assertThat(after(10, OptionalLong.of(7))).isEqualTo(Vitals.UNKNOWN);
        assertThat(after(10, OptionalLong.of(7))).isEqualTo(Vitals.SILENT);
        assertThat(after(10, OptionalLong.of(8))).isEqualTo(Vitals.UNKNOWN);
    }

    @Test
    void aGuestThatHasWrittenMayRestForTwoMinutes() {
        assertThat(after(10, OptionalLong.of(7))).isEqualTo(Vitals.UNKNOWN);
        assertThat(after(10, OptionalLong.of(8))).isEqualTo(Vitals.UNKNOWN);
        assertThat(after(110, OptionalLong.of(8))).isEqualTo(Vitals.UNKNOWN);
        assertThat(after(10, OptionalLong.of(8))).isEqualTo(Vitals.SILENT);
    }

    @Test
    void withoutCountsNoGuestIsSilent() {
        assertThat(after(10, OptionalLong.empty())).isEqualTo(Vitals.UNKNOWN);
        assertThat(after(30, OptionalLong.empty())).isEqualTo(Vitals.DOUBTFUL);
        assertThat(guests.judge("vm", Vitals.BEATING)).isEqualTo(Vitals.BEATING);
    }
}
