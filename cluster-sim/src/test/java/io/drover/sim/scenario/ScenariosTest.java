package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.RequestCodec;
import io.drover.config.ConfigException;
import io.drover.model.VmId;
import io.drover.proto.v1.RequestContext;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Order(3)
@Execution(ExecutionMode.CONCURRENT)
class ScenariosTest {
    private static final Path FOLDER = Path.of("src/test/resources/scenarios");

    private static final int JOURNAL_LINES = 2_000;
    private static final Pattern EVENT = Pattern.compile("^\\S+ \\[\\S+] ");

    /** Also what Java prints for durations, lists and records. */
    private static final Pattern INNER_WORD =
            Pattern.compile("incarnation|generation|epoch|claim|adopt|session|PT\\d|] .*\\[");

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyExpectationHoldsAndEventsAreInWordsThatAdministratorsKnow(Path file) {
        Result result = Play.play(ScenarioFiles.read(file, warning -> {}), JOURNAL_LINES);

        assertThat(result.broken()).as(result.name()).isEmpty();
        assertThat(result.refused())
                .as("skipped work on files")
                .noneMatch(answer -> answer.command().startsWith(Act.Administer.class.getSimpleName()));
        assertThat(result.journal())
                .filteredOn(EVENT.asPredicate())
                .isNotEmpty()
                .noneMatch(INNER_WORD.asPredicate());
    }

    static Stream<Path> hypervScenarios() throws IOException {
        return scenarios().stream()
                .filter(file -> ScenarioFiles.read(file, warning -> {}).plan().hasRegistrations());
    }

    /** A scenario's expectations depend on its own settings, but the invariants do not. */
    @ParameterizedTest
    @MethodSource("hypervScenarios")
    @Tag("search")
    void noInvariantBreaksWithTheSettingsOfANewCluster(Path file) {
        Scenario scenario = ScenarioFiles.read(file, warning -> {});
        Play play = new Play(scenario.withPlan(scenario.plan().asNewHypervCluster()), 0);

        assertThat(play.run()).isEmpty();
    }

    @Test
    void theSameSeedGivesTheSameRun() throws IOException {
        Scenario scenario = ScenarioFiles.read(scenarios().get(0), warning -> {});
        assertThat(Play.play(scenario.withSeed(7), 0).fingerprint())
                .isEqualTo(Play.play(scenario.withSeed(7), 0).fingerprint());
    }

    @Test
    void anExpectationThatDoesNotHoldIsSaid(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), """
                name: a VM does not move by itself
                nodes: {count: 3}
                vms:
                  - {name: vm1, memory: 4GiB, owner: node1, state: running}
                until: 30s
                expect:
                  vms: {vm1: {node: [node2]}}
                """);
        Result result = Play.play(ScenarioFiles.read(file, warning -> {}), 0);
        assertThat(result.isGood()).isFalse();
        assertThat(result.broken()).singleElement().asString().contains("vm1", "node1", "node2");
    }

    @Test
    void anUnknownKeyIsRejectedWithItsPlace(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), """
                name: a key that nobody knows
                nodes: {count: 3}
                timelime: []
                """);
        Assertions.assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> ScenarioFiles.read(file, warning -> {}))
                .satisfies(wrong -> assertThat(wrong.problems().toString()).contains("timelime", ":3:1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        windowsCluster: {}, registrations: false                                          | registrations: true
        timeline: [{at: 1s, storageRepair: {for: 1m}}]                                    | there is no Windows cluster
        windowsCluster: {nodes: [node1], roles: [{name: sql, owner: node2}]}              | there is no node 'node2'
        windowsCluster: {roles: [{name: sql, owner: node1, memory: 1TiB}]}                | node1 cannot run the role
        windowsCluster: {roles: [{name: vm1, owner: node1}]}                              | 'vm1' appears twice
        windowsCluster: {}, timeline: [{at: 1s, role: {vm: vm1, failed: true}}]           | there is no VM 'vm1'
        timeline: [{at: 1s, badPatch: {effect: slow}}]                                    | no-migration
        """)
    void aMistakeAboutAWindowsClusterIsExplained(String keys, String explanation) {
        String text = "{nodes: {count: 3}, vms: [{name: vm1}], " + keys + "}";
        Assertions.assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> ScenarioReader.read(text, Path.of("wrong.yaml")))
                .satisfies(wrong -> assertThat(wrong.problems().toString()).contains(explanation));
    }

    @Test
    void namesAndWordsAreReadAsPeopleTypeThem() {
        Scenario scenario = ScenarioReader.read("""
                nodes: {count: 3, memory: 64 G}
                vms: [{name: SQL Server 01, owner: NODE1, liveMigratable: Yes, State: Running}]
                timeline: [{at: 0.5 min, Drain: {node: node1.example.com, to: Node3}}]
                until: 00:02:00
                expect: {vms: {sql server 01: {node: node3, state: Running, migrations: 1}}}
                """, Path.of("typed.yaml"));

        assertThat(Play.play(scenario, 0).broken()).isEmpty();
    }

    /** The steps of rolling updates also play the hosts' updates, so they are no plain calls. */
    @Test
    void aScenarioCanAskForEveryChangeThatAnOperatorCan() {
        Scenario scenario = ScenarioFiles.read(FOLDER.resolve("every-command-1.yaml"), warning -> {});

        assertThat(scenario.timeline().stream()
                        .flatMap(moment -> moment.acts().stream())
                        .filter(Act.Command.class::isInstance)
                        .map(act -> OperatorCall.of((Act.Command) act, RequestContext.getDefaultInstance())
                                .method()
                                .getBareMethodName())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(RequestCodec.methods().stream()
                        .map(MethodDescriptor::getBareMethodName)
                        .filter(name -> !name.endsWith("Maintenance"))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aScenarioThatIsWrittenReadsTheSame(Path file) {
        List<String> written = ScenarioWriter.lines(ScenarioFiles.read(file, warning -> {}));

        assertThat(ScenarioWriter.lines(ScenarioReader.read(String.join("\n", written), file)))
                .isEqualTo(written);
    }

    @Test
    void aNodeThatCannotReportSaysWhyThroughItsRenewals(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("unlisted.yaml"), """
        name: a hypervisor never lists its guests to a new agent
        nodes: {count: 3}
        vms: [{name: vm1, owner: node2}]
        timeline:
          - {at: 20s, listGuests: {node: node2, extent: none}, process: {node: node2, action: restart}}
        until: 60s
        """);

        Result result = Play.play(ScenarioFiles.read(file, warning -> {}), 0);

        assertThat(result.vms().get(new VmId("vm1")).message()).contains("its hypervisor does not list its guests");
    }
}
