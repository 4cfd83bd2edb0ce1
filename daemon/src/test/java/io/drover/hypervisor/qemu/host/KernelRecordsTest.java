package io.drover.hypervisor.qemu.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.HealthLevel;
import io.drover.model.HostFinding;
import io.drover.model.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelRecordsTest {
    private static final String CONTROLLER = "sys/devices/system/edac/mc/mc0/";

    @TempDir
    Path root;

    private KernelRecords with(String log) {
        return new KernelRecords(root, () -> log);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private static String levels(List<HostFinding> findings) {
        return findings.stream().map(finding -> Words.of(finding.level())).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"0, 5, 60, ''", "0, 500, 60, warning", "0, 500, 8640000, ''", "1, 0, 60, critical"})
    void memoryErrorsCountByKindAndRate(String uncorrected, String corrected, String seconds, String expected)
            throws IOException {
        write(CONTROLLER + "ue_count", uncorrected);
        write(CONTROLLER + "ce_count", corrected);
        write(CONTROLLER + "seconds_since_reset", seconds);

        assertThat(levels(with("").hardware())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {1}[Hardware Error]: event severity: fatal                          | critical | ''
            {2}[Hardware Error]: event severity: corrected                      | ''       | ''
            EXT4-fs (sda2): Remounting filesystem read-only                     | ''       | critical
            XFS (dm-3): Log I/O Error (0x2) detected.  Shutting down filesystem | ''       | critical
            I/O error, dev nvme0n1, sector 8 op 0x0:(READ)                      | ''       | warning
            I/O error, dev loop3, sector 8 op 0x0:(READ)                        | ''       | ''
            I/O error, dev sr0, sector 8 op 0x0:(READ)                          | ''       | ''
            """)
    void linesOfTheLog(String line, String ofHardware, String ofDisks) {
        assertThat(levels(with(line).hardware())).isEqualTo(ofHardware);
        assertThat(levels(with(line).disks())).isEqualTo(ofDisks);
    }

    @ParameterizedTest
    @CsvSource({"0.00, ''", "12.50, warning", "55.00, critical"})
    void pressureIsTheShareOfAMinuteInWhichAllWaited(String share, String expected) throws IOException {
        write(
                "proc/pressure/memory",
                "some avg10=90.00 avg60=90.00 avg300=1.00 total=9\nfull avg10=0.00 avg60=" + share
                        + " avg300=0.00 total=5");

        assertThat(levels(with("").pressure())).isEqualTo(expected);
    }

    @Test
    void aLogThatMayNotBeReadIsToldButIsNoFault() {
        KernelRecords closed = new KernelRecords(root, () -> {
            throw new HypervisorException(HypervisorException.Kind.FAILED, "not permitted", "allow it");
        });

        assertThat(closed.hardware()).containsExactly(new HostFinding(HealthLevel.HEALTHY, "not permitted; allow it"));
        assertThat(closed.pressure()).isEmpty();
    }
}
