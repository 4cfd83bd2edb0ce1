package io.drover.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Watch;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostOutagesTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private static Lapse.Builder lapse(String cause, int fromSecond, int toSecond) {
        return Lapse.newBuilder()
                .setVm("db")
                .setHost("hv2")
                .setCause(cause)
                .setSince(Times.toProto(START.plusSeconds(fromSecond)))
                .setUntil(Times.toProto(START.plusSeconds(toSecond)));
    }

    @ParameterizedTest
    @CsvSource({"paused", "hung", "storage"})
    void aVmThatWasNotWorkingStillGoesDownWithItsHost(String cause) {
        Instant end = START.plusSeconds(900);
        Watch watch = Watch.newBuilder()
                .setSince(Times.toProto(START))
                .setUntil(Times.toProto(end))
                .addLapses(lapse(cause, 100, 200))
                .addLapses(lapse("unseen", 200, 500).setPresumedDown(true))
                .addLapses(lapse("not_started", 500, 520))
                .build();
        Uptimes uptimes = new Uptimes(List.of(watch), Set.of("db"), START, end, ZoneOffset.UTC);

        assertThat(uptimes.hostOutages(10))
                .containsExactly(lapse("host_lost", 200, 520).build());
        assertThat(uptimes.of("db", 10).getOutagesList()).hasSize(1);
    }
}
