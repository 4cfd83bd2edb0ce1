package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.text.Words;
import io.drover.sim.world.FileFaults;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One failover, with a fault at its file operations in turn. */
class FileFaultsTest {
    @ParameterizedTest
    @EnumSource(names = {"AGENT_CRASH", "HOST_CRASH"})
    @Tag("search")
    void aVmSurvivesACrashBeforeEveryOperation(FileFaults.Kind kind) {
        int operations = 0;
        while (hasStruck(failOver(kind, operations), kind)) {
            operations++;
        }
        assertThat(operations).isGreaterThan(50);
    }

    @ParameterizedTest
    @EnumSource
    void aVmSurvivesEachKindOfFault(FileFaults.Kind kind) {
        assertThat(hasStruck(failOver(kind, 20), kind)).isTrue();
    }

    @Test
    void aStalledTaskContinuesWithoutRepeatingAnOperation() {
        assertThat(changes(failOver(FileFaults.Kind.STALL, 30)))
                .isNotEmpty()
                .isEqualTo(changes(failOver(FileFaults.Kind.STALL, 10_000)));
    }

    @Test
    void aMemoryFileThatALivingHostHoldsIsCopied() {
        String text = """
                nodes: {count: 3}
                registrations: true
                atomicSwitchOver: true
                vms: [{name: db, owner: node3}]
                timeline: [{at: 3s, network: {node: node3, up: false}}]
                until: 90s
                expect: {vms: {db: {node: [node1, node2], state: running}}}
                """;

        Result result = Play.play(ScenarioReader.read(text, Path.of("held.yaml")), 2_000);

        assertThat(result.broken()).isEmpty();
        assertThat(changes(result))
                .filteredOn(line -> line.endsWith(".vmrs"))
                .singleElement()
                .asString()
                .contains("copy");
    }

    private static List<String> changes(Result result) {
        return result.journal().stream()
                .filter(line -> line.matches(".* on the share: (copy|write|rename) .*"))
                .map(line -> line.substring(line.indexOf(' ')))
                .toList();
    }

    private static boolean hasStruck(Result result, FileFaults.Kind kind) {
        return result.journal().stream().anyMatch(line -> line.contains(" meets " + kind));
    }

    private static Result failOver(FileFaults.Kind kind, int operations) {
        String text = """
                nodes: {count: 5}
                registrations: true
                atomicSwitchOver: true
                settings: {lease.duration: 3500ms}
                vms: [{name: db, owner: node5, possibleOwners: [node3, node4, node5]}]
                timeline:
                  - {at: 2s, files: {vm: db, action: checkpoint}}
                  - {at: 3s, power: {node: node5, on: false}, fileFault: {vm: db, kind: %s, after: %d, for: 2s}}
                until: 33s
                expect: {vms: {db: {state: running}}}
                """.formatted(Words.of(kind), operations);
        Result result = Play.play(ScenarioReader.read(text, Path.of("failover.yaml")), 2_000);
        assertThat(result.broken())
                .as("%s after %d operations", kind, operations)
                .isEmpty();
        return result;
    }
}
