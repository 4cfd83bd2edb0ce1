package io.drover.platform.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.drover.model.settings.LeaseTerms;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.VmSpec;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFileTest {
    private static final Backup BACKUP = Backup.newBuilder()
            .setCluster("prod")
            .putSettings("lease.duration", "7s")
            .addVms(VmSpec.newBuilder().setName("Büro PC").setDefinition("\\\\fs\\Büro\\vm1.vmcx"))
            .build();

    @TempDir
    private Path folder;

    private String text() throws IOException {
        BackupFile.write(folder.resolve("first"), BACKUP);
        return Files.readString(folder.resolve("first"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void backupSurvivesACopyThroughWindows(String charset) throws IOException {
        Path copy = Files.writeString(
                folder.resolve("copy"), "\uFEFF" + text().replace("\n", "\r\n"), Charset.forName(charset));

        assertThat(BackupFile.read(copy)).isEqualTo(BACKUP);
    }

    @Test
    void backupThatIsCutOffAnywhereOrIsNewerIsRefused() throws IOException {
        String text = text().strip();
        Path copy = folder.resolve("copy");
        for (int length = 0; length < text.length(); length++) {
            Files.writeString(copy, text.substring(0, length));
            assertThatThrownBy(() -> BackupFile.read(copy)).message().containsAnyOf("does not begin", "cut off");
        }
        Files.writeString(copy, text.replace("format 1", "format 2"));
        assertThatThrownBy(() -> BackupFile.read(copy)).hasMessageContaining("newer Drover");
    }

    @Test
    void largeWrongFileIsRefusedWithoutBeingKept() throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (String beginning : List.of("a log line\n", text())) {
            Path wrong = Files.writeString(folder.resolve("wrong"), beginning + "a log line\n".repeat(1 << 20));
            long before = threads.getCurrentThreadAllocatedBytes();

            assertThatThrownBy(() -> BackupFile.read(wrong)).message().containsAnyOf("does not begin", "damaged");
            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(Files.size(wrong) / 2);
        }
    }

    @Test
    void folderKeepsOnlyChangesAndTheNewest() throws IOException {
        for (int hour = 0; hour < 100; hour++) {
            new BackupFolder(folder)
                    .add(
                            BACKUP.toBuilder().addNodes("node" + hour / 2).build(),
                            Instant.EPOCH.plus(Duration.ofHours(hour)));
        }

        assertThat(folder.toFile().list())
                .hasSize(BackupFolder.KEPT)
                .contains("1970-01-01T040000.backup", "1970-01-05T020000.backup");
    }

    private static Backup with(String release, Map<String, String> settings) {
        return Backup.newBuilder().setRelease(release).putAllSettings(settings).build();
    }

    @Test
    void aSavedLeaseReplacesTheOneWithWhichAHypervClusterStartsButNoOther() {
        Backup initial = with("0.8.0", LeaseTerms.SET_FOR_HYPERV);
        Backup saved = with("0.8.0", Map.of("lease.duration", "32s", "lease.pauseBefore", "1s"));

        assertThat(BackupFile.settingsToRestore(saved, initial, false)).isEqualTo(saved.getSettingsMap());
        assertThat(BackupFile.settingsToRestore(saved, with("0.8.0", Map.of("lease.duration", "20s")), false))
                .isEmpty();
        assertThat(BackupFile.settingsToRestore(initial, initial, false)).isEmpty();
    }

    @Test
    void aBackupOfAnEarlierReleaseDoesNotBringItsDefaultsBack() {
        Backup initial = with("0.8.0", LeaseTerms.SET_FOR_HYPERV);
        Map<String, String> old =
                Map.of("lease.duration", "3500ms", "failover.closeHandles", "false", "placement.spareHosts", "1");

        assertThat(BackupFile.settingsToRestore(with("", old), initial, true))
                .isEqualTo(Map.of("placement.spareHosts", "1"));
        assertThat(BackupFile.settingsToRestore(with("0.8.0", old), initial, true))
                .containsEntry("failover.closeHandles", "false");
    }

    @Test
    void savedSettingsReplaceThoseWithWhichALostDatabaseHasBegunAgain() {
        Backup saved = with("0.8.0", Map.of("lease.duration", "32s", "placement.spareHosts", "1"));
        Backup now = with("0.8.0", Map.of("lease.duration", "20s", "placement.spareHosts", "1"));

        assertThat(BackupFile.settingsToRestore(saved, now, true)).isEqualTo(Map.of("lease.duration", "32s"));
    }
}
