package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final VmSpec VM = VmSpec.of(new VmId("vm1"), 1L << 30)
            .withReadyAfter(Duration.ofSeconds(5))
            .withReadyWhen(ReadySign.HEARTBEAT);

    private final WarmUp warmUp = new WarmUp();

    @Test
    void aGuestThatWasFoundRunningIsReady() {
        warmUp.guestRuns(VM, false, NOW);
        assertThat(warmUp.isUnderWay(NOW)).isFalse();
    }

    @Test
    void aStartedGuestNeedsBothItsTimeAndItsSign() {
        warmUp.starts();
        warmUp.guestRuns(VM, false, NOW);
        assertThat(warmUp.isUnderWay(NOW.plusSeconds(5))).isTrue();

        warmUp.guestRuns(VM, true, NOW.plusSeconds(1));
        assertThat(warmUp.isUnderWay(NOW.plusSeconds(4))).isTrue();
        assertThat(warmUp.isUnderWay(NOW.plusSeconds(5))).isFalse();
    }
}
