package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Skipping idle time changes no result. */
class SkippingTest {
    private static final int ONE_IN = 37;

    /** Without skips the dice fall differently, which the races among the regressions would feel. */
    static List<Path> shortScenarios() throws IOException {
        return ScenariosTest.scenarios().stream()
                .filter(file -> !file.getParent().endsWith("regressions"))
                .filter(file -> read(file).until().compareTo(Duration.ofMinutes(30)) <= 0)
                .toList();
    }

    /** Returns a sample of the shortest. A new scenario does not change which others are chosen. */
    static Stream<Path> someScenarios() throws IOException {
        return shortScenarios().stream()
                .filter(file -> file.getFileName().toString().hashCode() % ONE_IN == 0)
                .filter(file -> read(file).until().compareTo(Duration.ofMinutes(5)) <= 0);
    }

    @ParameterizedTest
    @MethodSource("someScenarios")
    @Tag("extended")
    void someScenariosEndTheSameWithoutSkips(Path file) {
        aScenarioEndsTheSameWithoutSkips(file);
    }

    /** Long, because it plays hundreds of scenarios through every idle second. */
    @ParameterizedTest
    @MethodSource("shortScenarios")
    @Tag("campaign")
    @Execution(ExecutionMode.CONCURRENT)
    void aScenarioEndsTheSameWithoutSkips(Path file) {
        Result slow = playWithoutSkips(read(file));

        assertThat(slow.broken()).isEmpty();
        assertThat(endOf(slow)).isEqualTo(endOf(Play.play(read(file), 0)));
    }

    private static List<String> endOf(Result result) {
        return result.vms().entrySet().stream()
                .map(vm -> vm.getKey() + " " + vm.getValue().state() + ", restarts "
                        + vm.getValue().restarts())
                .toList();
    }

    @Test
    void aFailoverRightAfterASkipTakesNoLonger() {
        Scenario scenario = ScenarioReader.read("""
                nodes: {count: 3}
                registrations: true
                settings: {lease.toleratedInterruption: 10s}
                vms: [{name: vm1, owner: node1}, {name: vm2, owner: node2}, {name: vm3, owner: node3}]
                timeline: [{at: 5m, power: {node: node2, on: false}}]
                until: 7m
                """, Path.of("quiet.yaml"));

        assertThat(longestOutage(Play.play(scenario, 0)))
                .isCloseTo(longestOutage(playWithoutSkips(scenario)), Duration.ofSeconds(2));
    }

    private static Duration longestOutage(Result result) {
        return result.vms().values().stream()
                .map(Result.OfVm::longestOutage)
                .max(Duration::compareTo)
                .orElseThrow();
    }

    private static Result playWithoutSkips(Scenario scenario) {
        Play play = new Play(scenario, 0);
        play.cluster().leaps(false);
        return play.play();
    }

    private static Scenario read(Path file) {
        return ScenarioFiles.read(file, warning -> {});
    }
}
