package io.drover.qemu.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import io.drover.model.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
            mce: [Hardware Error]: CPU 0: Machine Check: 0 Bank 5: bea0000000000108 | critical | ''
            mce: [Hardware Error]: CPU 0: Machine Check: 0 Bank 5: 9c20400000000135 | ''   | ''
            XFS (sdb1): Filesystem has been shut down due to log error (0x2).   | ''       | critical
            BTRFS info (device sda3: state EA): forced readonly                 | ''       | critical
            md/raid1:md0: Disk failure on sdb1, disabling device.               | ''       | warning
            I/O error, dev nvme0c1n1, sector 8 op 0x0:(READ)                    | ''       | ''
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

    @Test
    void aStickAndOneOfSeveralPathsAreNotTheHostsDisks() throws IOException {
        write("sys/class/block/sdb/removable", "1");
        write("sys/class/block/sdc/holders/dm-2/dm/uuid", "mpath-3600508b4000");
        write("sys/class/block/sdd/holders/dm-3/dm/uuid", "LVM-aB3");

        assertThat(with("I/O error, dev sdb, sector 8\nI/O error, dev sdc, sector 8")
                        .disks())
                .isEmpty();
        assertThat(with("usb 2-1: USB disconnect, device number 3\nEXT4-fs (sde1): Remounting filesystem read-only")
                        .disks())
                .isEmpty();
        assertThat(levels(with("I/O error, dev sdd, sector 8").disks())).isEqualTo("warning");
    }

    /** The real program reads a file as if it were this host's log. */
    @Test
    @Tag("extended")
    @EnabledOnOs(OS.LINUX)
    void dmesgGivesWhatIsRecentWhateverItsLevelAndTheUptime() throws IOException {
        long uptime = (long)
                Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ", -1)[0]);
        write("log", "<6>[" + uptime + ".000000] [Hardware Error]: event severity: fatal");

        KernelRecords real = new KernelRecords(root, () -> KernelRecords.dmesg("--file=" + root.resolve("log")));

        assertThat(levels(real.hardware())).isEqualTo("critical");
    }
}
