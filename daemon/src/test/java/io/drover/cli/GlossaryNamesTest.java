package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands take the glossary's words, and settings also take the names that JSON has. */
class GlossaryNamesTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"page", "vm move a", "maintenance start", "disarm", "arm", "host rehearse a b", "vm add a --care moved"
    })
    void aNameFromBeforeTheGlossaryIsAUsageError(String line) {
        assertThat(new Run(home).drover(line.split(" ", -1)).exit()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"protection, migration only", "Protection, MigrationOnly", "care, migration-only", "care, moved"})
    void aProtectionLevelHasEitherName(String setting, String value) {
        assertThat(VmSpec.SETTINGS.parse(Map.of(setting, value))).isEqualTo(Map.of("care", ProtectionLevel.MOVED));
    }

    @Test
    void programsStillGetTheReleasedNames() {
        assertThat(VmSpec.SETTINGS.named("protection").choices()).containsExactly("watched", "moved", "protected");
        assertThat(VmSpec.SETTINGS.named("protection").format(ProtectionLevel.MOVED))
                .isEqualTo("moved");
        assertThat(ClusterSettings.SETTINGS.named("lease.toleratedInterruption").name())
                .isEqualTo("lease.blip");
    }

    @ParameterizedTest
    @CsvSource({"vm lst, list", "vm save, stop", "node pause, drain", "update, rolling-update", "web-ui logns, logins"})
    void aMistypedCommandListsTheRightOnes(String line, String listed) {
        assertThat(new Run(home).drover(line.split(" ", -1)).err())
                .containsPattern("choose one of [a-z, -]*\\b" + listed + "\\b")
                .doesNotContain("disarm", "rehearse");
    }
}
