package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.cli.command.RootCommand;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class HelpSectionsTest {
    @TempDir
    private Path home;

    @Test
    void overviewListsEveryCommandOnceWithInternalCommandsLast() {
        Run run = new Run(home);
        String help = run.drover("--help").out();

        assertThat(commands().getSubcommands().values())
                .map(CommandLine::getCommandSpec)
                .filteredOn(command -> !command.usageMessage().hidden())
                .allSatisfy(command -> assertThat(help).containsOnlyOnce("\n  " + command.name() + " "));
        assertThat(help)
                .containsSubsequence(
                        "Monitoring", "\n  status ", "Setup:", "Internal commands", "\n  guard ", "Examples:");
        assertThat(run.drover().err()).contains("Internal commands");
    }

    @Test
    void commandShowsOnlyItsOwnExamples() {
        Run run = new Run(home);

        assertThat(run.drover("node", "drain", "--help").out())
                .contains("Examples:", "drover node drain hv1 --dry-run")
                .doesNotContain("drover node resume hv1");
        assertThat(run.drover("guard", "--help").out()).doesNotContain("Examples:");
    }

    @Test
    void everyExampleParses() {
        CommandLine root = commands();
        Stream<String> examples = Stream.concat(Stream.of(root), root.getSubcommands().values().stream())
                .flatMap(command -> HelpSections.examples(command.getCommandSpec()).stream());

        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(line ->
                        assertThat(DocumentedCommandsTest.complaint(line)).isEmpty());
    }

    private CommandLine commands() {
        return CommandTree.whole(new RootCommand(new Run(home).surroundings()));
    }
}
