package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.HealthRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class HardwareRecordsTest {
    private static final String WHEA = "Microsoft-Windows-WHEA-Logger";

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "ja-JP"})
    void eventsAreKnownBySourceAndNumberInAnyLanguage(String language, @TempDir Path folder) throws IOException {
        try (TwoHosts site = new TwoHosts(
                folder, EmulatedHostsSettings.usual(folder).of(2, 0).speaking(language, false))) {
            HealthRecords log = site.hosts.host("HV1").healthRecords();
            log.add(WHEA, 18, Duration.ofDays(1));
            log.add("Microsoft-Windows-Kernel-General", 1, Duration.ZERO);
            IntStream.range(0, 50).forEach(each -> log.add(WHEA, 17, Duration.ZERO));
            IntStream.range(0, 9).forEach(each -> log.add(WHEA, 19, Duration.ZERO));
            assertThat(site.one.inspect(HostAspect.HARDWARE, Set.of()))
                    .as("noise")
                    .isEmpty();
            assertThat(site.one.inspect(HostAspect.DISKS, Set.of())).isEmpty();

            log.add(WHEA, 47, Duration.ZERO);
            log.add(WHEA, 18, Duration.ofMinutes(5));
            log.add("disk", 7, Duration.ZERO);
            log.setDiskHealth(2);
            assertThat(site.one.inspect(HostAspect.HARDWARE, Set.of()))
                    .containsExactly(
                            new HostFinding(
                                    HealthLevel.CRITICAL,
                                    "Windows has logged a fatal hardware error (System log, " + WHEA
                                            + " 18, record 63)"),
                            new HostFinding(
                                    HealthLevel.WARNING,
                                    "Windows has logged many corrected hardware errors (System log, " + WHEA
                                            + " 47, record 62)"));
            assertThat(site.one.inspect(HostAspect.DISKS, Set.of()))
                    .extracting(HostFinding::level)
                    .containsExactly(HealthLevel.WARNING, HealthLevel.CRITICAL);
            assertThat(site.two.inspect(HostAspect.HARDWARE, Set.of())).isEmpty();
        }
    }

    @Test
    void aStormOfOneSignHidesNoOther(@TempDir Path folder) throws IOException {
        try (TwoHosts site =
                new TwoHosts(folder, EmulatedHostsSettings.usual(folder).of(2, 0))) {
            HealthRecords log = site.hosts.host("HV1").healthRecords();
            for (int i = 0; i < 300; i++) {
                log.add("disk", 153, Duration.ZERO);
                log.add("Microsoft-Windows-Time-Service", 129, Duration.ZERO);
                log.add("Microsoft-Windows-Kernel-Boot", 18, Duration.ZERO);
            }
            IntStream.rangeClosed(0, CimQuery.ROWS_MAX).forEach(_ -> log.add(WHEA, 47, Duration.ZERO));
            log.add(WHEA, 18, Duration.ZERO);
            log.add("Ntfs", 55, Duration.ZERO);
            IntStream.range(0, 3).forEach(_ -> log.add("megasas35i", 129, Duration.ZERO));

            assertThat(site.one.inspect(HostAspect.HARDWARE, Set.of()))
                    .extracting(HostFinding::level, HostFinding::isUnanswered)
                    .containsExactly(tuple(HealthLevel.CRITICAL, false), tuple(HealthLevel.WARNING, false));
            assertThat(site.one.inspect(HostAspect.DISKS, Set.of()))
                    .extracting(HostFinding::text)
                    .satisfiesExactly(
                            text -> assertThat(text).contains("disk 153"),
                            text -> assertThat(text).contains("megasas35i 129"),
                            text -> assertThat(text).contains("Ntfs 55"));
        }
    }

    @Test
    void aFatalMemoryErrorIsCriticalAndResetsCountUnderAnyDriversName(@TempDir Path folder) throws IOException {
        try (TwoHosts site =
                new TwoHosts(folder, EmulatedHostsSettings.usual(folder).of(2, 0))) {
            HealthRecords log = site.hosts.host("HV1").healthRecords();
            IntStream.range(0, 5).forEach(each -> log.add("Microsoft-Windows-Time-Service", 129, Duration.ZERO));
            assertThat(site.one.inspect(HostAspect.DISKS, Set.of())).isEmpty();

            IntStream.range(0, 3).forEach(each -> log.add("megasas35i", 129, Duration.ZERO));
            log.add(WHEA, 46, Duration.ZERO);

            assertThat(site.one.inspect(HostAspect.DISKS, Set.of()))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.text()).contains("resets", "megasas35i 129"));
            assertThat(site.one.inspect(HostAspect.HARDWARE, Set.of()))
                    .extracting(HostFinding::level)
                    .containsExactly(HealthLevel.CRITICAL);
        }
    }
}
