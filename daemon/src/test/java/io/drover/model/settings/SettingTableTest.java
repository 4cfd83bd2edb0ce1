package io.drover.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingTableTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "100MiB", "100MB", "1234567 B", "1.5GiB", "10Gbit"})
    void whatIsShownCanBeSetAgain(String bandwidth) {
        ClusterSettings settings = ClusterSettings.UNSTORED.with(
                Map.of("migrationBandwidth", bandwidth, "lease.duration", "7500ms", "failover.failback", "none"));

        assertThat(ClusterSettings.UNSTORED.with(
                        ClusterSettings.SETTINGS.differences(settings, ClusterSettings.UNSTORED)))
                .isEqualTo(settings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        lease.duration         | 365d       | lease.duration: '365d' is out of range (expected: 1ms to 1h)
        lease.renewEvery       | 1ms        | lease.renewEvery: '1ms' is out of range (expected: 10ms to 1m)
        migrationsPerNode      | 0          | migrationsPerNode: '0' is out of range (expected: 1 to 100)
        failover.suspectAfter  | 100ms      | failover.suspectAfter: '100ms' is out of range (expected: at least 500ms)
        failover.restartWindow | 999999999d | failover.restartWindow: '999999999d' is too long (expected: at most 3660d)
        placement.preempt      | maybe      | placement.preempt: 'maybe' is neither true nor false (expected: true or false)
        lease.renewEvery       | 2s         | lease.duration: 3s500ms (expected: at least four times lease.renewEvery, so 8s)
        lease.pauseBefore      | 3s         | lease.pauseBefore: 3s (expected: to leave at least two renewals, so at most 2s500ms)
        """)
    void aWrongValueIsRefusedWithWhatWouldBeRight(String name, String value, String message) {
        assertThatThrownBy(() -> ClusterSettings.UNSTORED.with(Map.of(name, value)))
                .hasMessage(message);
    }

    @Test
    void settingsThatMustFitEachOtherChangeTogether() {
        LeaseTerms lease = ClusterSettings.UNSTORED
                .with(Map.of("lease.renewEvery", "2s", "lease.duration", "10s"))
                .lease();

        assertThat(lease.renewEvery()).hasSeconds(2);
        assertThat(lease.duration()).hasSeconds(10);
    }

    @Test
    void aBlankValueIsTheDefault() {
        ClusterSettings changed = ClusterSettings.UNSTORED.with(Map.of("Placement.Spare-Hosts", "2"));

        assertThat(changed.placement().spareHosts()).isEqualTo(2);
        assertThat(changed.with(Map.of("placement.spareHosts", ""))).isEqualTo(ClusterSettings.UNSTORED);
    }

    @Test
    void everyDefaultIsInItsRange() {
        assertThatCode(() -> {
                    ClusterSettings.SETTINGS.check(ClusterSettings.UNSTORED);
                    VmSpec.SETTINGS.check(VmSpec.of(new VmId("vm1"), 1 << 20));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void theLeaseFollowsFromTheInterruption() {
        assertThat(LeaseTerms.DEFAULTS.toleratedInterruption()).isEqualTo(Duration.ofSeconds(10));
        assertThat(ClusterSettings.UNSTORED.with(Map.of("lease.blip", "")).lease())
                .isEqualTo(LeaseTerms.DEFAULTS);
        assertThat(ClusterSettings.DEFAULTS.with(Map.of("lease.blip", "1.25s")).lease())
                .isEqualTo(LeaseTerms.UNSTORED);
        assertThat(ClusterSettings.DEFAULTS
                        .with(Map.of("lease.blip", "20s", "lease.pauseBefore", "3s"))
                        .lease()
                        .duration())
                .isEqualTo(Duration.ofMillis(24_250));
        assertThat(ClusterSettings.DEFAULTS
                        .with(Map.of("lease.duration", "30s"))
                        .lease()
                        .toleratedInterruption())
                .isEqualTo(Duration.ofMillis(27_750));
    }

    @Test
    void aInterruptionAndALeaseThatDisagreeAreRefused() {
        assertThatThrownBy(() -> ClusterSettings.DEFAULTS.with(Map.of("lease.blip", "5s", "lease.duration", "30s")))
                .hasMessage(
                        "lease.toleratedInterruption: it makes lease.duration 7s250ms (expected: only one of the two)");
    }
}
