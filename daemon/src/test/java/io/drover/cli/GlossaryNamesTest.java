package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.cli.command.RootCommand;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmSpec;
import io.drover.shell.Surroundings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Commands take the glossary's words, and still take the released ones. */
class GlossaryNamesTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "web-ui, page",
        "web-ui logout bob, page logout bob",
        "vm migrate a, -y vm move a",
        "rolling-update start, maintenance start",
        "failover suspend --for 1h, disarm --for 1h",
        "failover resume, arm",
        "host test-failover hv1 hv2, host rehearse hv1 hv2",
        "vm add a --protection migration-only --adopt, vm add a --care moved --take-over"
    })
    void aReleasedNameRunsTheSameCommand(String line, String released) {
        assertThat(command(released)).isInstanceOf(command(line).getClass());
    }

    private static Object command(String line) {
        CommandLine root = new CommandLine(new RootCommand(Surroundings.ofProcess()));
        String[] words = CommandTree.withTodaysNames(root, line.split(" ", -1));
        List<CommandLine> path = CommandTree.of(root, words).parseArgs(words).asCommandLineList();
        return path.getLast().getCommand();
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
