package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.ClusterSettings;
import io.drover.proto.v1.Setting;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "100MiB", "100MB", "1234567 B", "1.5GiB"})
    void whatIsShownCanBeSetAgain(String bandwidth) {
        ClusterSettings settings = SettingNames.with(
                ClusterSettings.DEFAULTS,
                Map.of("migrationBandwidth", bandwidth, "lease.duration", "7500ms", "failover.failback", "none"));
        Map<String, String> shown =
                SettingNames.of(settings).stream().collect(Collectors.toMap(Setting::getName, Setting::getValue));
        assertThat(SettingNames.with(ClusterSettings.DEFAULTS, shown)).isEqualTo(settings);
    }

    @ParameterizedTest
    @CsvSource({
        "lease.duration, 365d, 1h",
        "lease.duration, 1s, 2s",
        "lease.renewEvery, 1ms, 10ms",
        "lease.pauseBefore, 3s, 2s500ms",
        "lease.killTime, 2h, 1h"
    })
    void everyLengthOfTimeHasLimitsThatAreNamed(String name, String value, String nearest) {
        assertThatThrownBy(() -> SettingNames.with(ClusterSettings.DEFAULTS, Map.of(name, value)))
                .hasMessageStartingWith(name + ": " + value)
                .hasMessageContaining("the nearest value is " + nearest + " (");
    }

    @Test
    void noLengthOfTimeIsBeyondTenYears() {
        assertThatThrownBy(() ->
                        SettingNames.with(ClusterSettings.DEFAULTS, Map.of("failover.restartWindow", "999999999d")))
                .hasMessageStartingWith("failover.restartWindow: '999999999d' is too long (expected: at most 3660d)");
    }

    @Test
    void aSettingThatDoesNotFitAnotherOneChangesNeither() {
        assertThatThrownBy(() -> SettingNames.with(ClusterSettings.DEFAULTS, Map.of("lease.renewEvery", "2s")))
                .hasMessageStartingWith("lease.duration: 3s500ms is out of range; the nearest value is 8s");
    }
}
