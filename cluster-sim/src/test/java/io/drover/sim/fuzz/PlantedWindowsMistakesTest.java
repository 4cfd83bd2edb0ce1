package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.scenario.WindowsRule;
import io.drover.sim.scenario.WindowsRuleTrial;
import io.drover.sim.scenario.WindowsRuleTrial.Beside;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule that blocks a drain or a reboot in a Windows cluster is missed when it is left out. */
@Tag("release")
class PlantedWindowsMistakesTest {
    private static final String KINDS = "model.windows.ConcernKind";
    private static final String STORAGE = "engine.windows.StorageConcerns";
    private static final String TURN = "engine.coordinator.view.WindowsTurn";
    private static final String TRUTH = "broken promise";

    @TempDir
    private Path folder;

    static Stream<Arguments> mistakes() {
        return Stream.of(
                drainAllowed("STORAGE_INACCESSIBLE", WindowsRule.READ_ONLY_POOL),
                drainAllowed("REDUNDANCY_LOST", WindowsRule.REPAIR),
                drainAllowed("REDUNDANCY_REDUCED", WindowsRule.DISKS_OF_A_PAUSED_NODE),
                drainAllowed("DISKS_LEFT_IN_MAINTENANCE", WindowsRule.DISK_LEFT_IN_MAINTENANCE),
                rebootAllowed("STORAGE_INACCESSIBLE(BLOCKS, ", WindowsRule.INACCESSIBLE_DISK),
                rebootAllowed("REDUNDANCY_REDUCED(BLOCKS, ", WindowsRule.REPAIR),
                rebootAllowed("POOL_DISK_LOST(WARNS, ", WindowsRule.LOST_DISK),
                rebootAllowed("DISKS_LEFT_IN_MAINTENANCE(BLOCKS, ", WindowsRule.DISK_LEFT_IN_MAINTENANCE),
                rebootAllowed("NEEDED_WITNESS_FAILED(WARNS, ", WindowsRule.WITNESS_OF_TWO),
                rebootAllowed("QUORUM_FORCED(WARNS, ", WindowsRule.FORCED_QUORUM),
                rebootAllowed("VOLUME_WITHOUT_ACCESS(WARNS, ", WindowsRule.VOLUME_WITHOUT_ACCESS),
                rebootAllowed("NETWORK_FAULT(WARNS, ", WindowsRule.PARTITIONED_NETWORK),
                rebootAllowed("NODE_PAUSED(WARNS, ", WindowsRule.PAUSED_NODE),
                rebootAllowed("NODE_OUT(WARNS, ", WindowsRule.QUARANTINED_NODE),
                Arguments.of(
                        new PlantedMistake(
                                "a repair beside healthy virtual disks passes for routine",
                                "model.windows.PartState",
                                "VIRTUAL_DISK_DEGRADED || this == REPAIR_RUNNING || this == REPAIR_WAITING",
                                "VIRTUAL_DISK_DEGRADED"),
                        "update " + WindowsRule.UNANNOUNCED_REPAIR,
                        TRUTH),
                Arguments.of(
                        new PlantedMistake(
                                "unknown storage passes for good",
                                KINDS,
                                "NEEDED_SIGNAL_UNKNOWN(UNCHECKED, UNCHECKED",
                                "NEEDED_SIGNAL_UNKNOWN(UNCHECKED, NONE"),
                        "update " + WindowsRule.STORAGE_REFUSED,
                        TRUTH),
                Arguments.of(
                        new PlantedMistake(
                                "a host waits for the disks that its own drain has taken out",
                                STORAGE,
                                "absent.size() == 1 &&",
                                "false &&"),
                        "file drain-takes-the-disks-out",
                        "updated: []"),
                Arguments.of(
                        new PlantedMistake(
                                "an update does not wait for its last repair",
                                TURN,
                                "stage.equals(Optional.of(RollingUpdate.Stage.RETURNING))",
                                "false"),
                        "file last-repair-is-awaited",
                        TRUTH),
                Arguments.of(
                        new PlantedMistake(
                                "a reading from before the command permits the reboot",
                                "engine.coordinator.view.ReadingOrders",
                                "run.current() + \" \" + point",
                                "run.current() + \" \""),
                        "file slow-storage-query-misses-no-repair",
                        "updated: [node1"));
    }

    private static Arguments drainAllowed(String kind, WindowsRule rule) {
        return Arguments.of(
                new PlantedMistake(kind + " allows a drain", KINDS, kind + "(BLOCKS", kind + "(WARNS"),
                "drain " + rule,
                "the drain is accepted");
    }

    /** Ground truth must find these, and not only the scenario's expectation. */
    private static Arguments rebootAllowed(String start, WindowsRule rule) {
        return Arguments.of(
                new PlantedMistake(rule + " allows a reboot", KINDS, start + "BLOCKS", start + "NONE"),
                "update " + rule,
                TRUTH);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aMistakeInTheRulesIsFound(PlantedMistake mistake, String scenario, String finding) throws Exception {
        assertThat(mistake.run(folder, Trial.class, scenario).orElse("")).contains(finding);
    }

    /** Takes the kind of a scenario and its name, and returns all that is wrong. */
    public static final class Trial implements Function<String, Optional<String>> {
        @Override
        public Optional<String> apply(String scenario) {
            String[] words = scenario.split(" ", -1);
            List<String> wrong = switch (words[0]) {
                case "drain" -> new WindowsRuleTrial(WindowsRule.valueOf(words[1])).statusAndDrain();
                case "update" -> new WindowsRuleTrial(WindowsRule.valueOf(words[1])).update(Beside.NOTHING);
                default -> WindowsRuleTrial.ofFile(words[1]);
            };
            return Optional.of(String.join("\n", wrong));
        }
    }
}
