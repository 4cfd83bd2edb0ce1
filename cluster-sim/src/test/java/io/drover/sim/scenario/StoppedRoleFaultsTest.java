package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A role that a rolling update stops runs on its host again, whatever happens at any stage of its stop and its return. */
@Execution(ExecutionMode.CONCURRENT)
class StoppedRoleFaultsTest {
    private static final int JOURNAL_LINES = 2_000;

    private static final List<String> STAGES = List.of("role-stopping", "role-off", "role-starting", "role-back");

    private static final List<String> FAULTS = List.of(
            "{at: 2s, process: {node: node1, action: restart}}",
            "{at: 0s, process: [{node: node1, action: restart}, {node: node2, action: restart}, {node: node3, action: restart}]}",
            "{at: 3s, power: {node: node1, on: false}}, {at: 40s, power: {node: node1, on: true}}",
            "{at: 3s, cancelMaintenance: {}}",
            "{at: 3s, resume: {node: node1}}");

    /** Each stage and each fault meets both ways to stop. */
    static Stream<Arguments> cases() {
        return IntStream.range(0, STAGES.size() * FAULTS.size())
                .mapToObj(i -> Arguments.of(
                        STAGES.get(i / FAULTS.size()),
                        FAULTS.get(i % FAULTS.size()),
                        i % 2 == 0 ? "shut-down" : "save"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theRoleComesBack(String stage, String fault, String way, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("scenario.yaml"), """
name: a fault strikes while a role is stopped for an update
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}]
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}, slowShutdown: {vm: gpu, takes: 20s}}
  - {at: 10s, ambush: {when: %s, then: [%s]}}
  - {at: 15s, startMaintenance: {immovable: %s, limit: 4m}}
until: 7m
expect:
  vms: {gpu: {node: node1, state: running}}
  roles: {gpu: online}
""".formatted(stage, fault, way));

        Result result = Play.play(ScenarioFiles.read(file, warning -> {}), JOURNAL_LINES);

        assertThat(result.broken())
                .as(() -> String.join("\n", result.journal()))
                .isEmpty();
        assertThat(result.journal())
                .anyMatch(line -> line.contains("the role gpu is asked to") || line.contains("is saved until"));
    }
}
