package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.ScenarioReader;
import io.drover.sim.shell.Defect;
import io.drover.sim.shell.Defects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Guards that are left out are missed. These are the ones that few histories find; the whole table is {@code drover-sim
 * fuzz --defect all}.
 */
@Tag("release")
@Execution(ExecutionMode.CONCURRENT)
class DefectsTest {
    private static final long SEEDS = 100;

    @ParameterizedTest
    @EnumSource(
            value = Defect.class,
            names = {
                "REVOCATION_NOT_ON_DISK",
                "REVOCATION_IGNORED",
                "VOTERS_COUNT_UNTOLD",
                "VOTERS_CHANGE_AT_ONCE",
                "COUNT_BY_OLD_VOTERS",
                "LEASE_BY_ONE_VOTER",
                "START_WITHOUT_LEASE",
                "NO_GUARD",
                "STARTED_BY_ITSELF_AFTER_BOOT",
                "SUSPECTED_IS_FENCED",
                "TAKEN_BEFORE_PROOF",
                "TRUST_ACKNOWLEDGED_OFF",
                "NO_VERSION_CHECK_BY_COORDINATOR",
                "NO_EPOCH_CHECK",
                "ADDED_VM_IS_TAKEN_TO_BE_OFF",
                "NAMESAKE_PASSES_FOR_NODE",
                "REMOVED_NODE_BEGINS_AT_ONE",
                "UNREADABLE_IS_ABSENT",
                "PAIR_TAKEN_WITH_ONE_GONE",
                "SOURCE_RESUMES_BY_ITSELF",
                "TAKE_BACK_BEFORE_COMMIT",
                "HOLD_MARK_FORGOTTEN"
            })
    void aSafeguardThatIsLeftOutIsMissed(Defect defect) {
        DefectHunt hunt = new DefectHunt(defect, OptionalInt.empty(), Optional.empty());
        assertThat(hunt.search(1, SEEDS).found())
                .as(defect + " in " + SEEDS + " histories of " + hunt.profile())
                .isPresent();
    }

    /** Random histories hardly reach this, because the watchdog process renews the lease for a frozen agent. */
    @Test
    void aTurnOffThatDoesNotReadTheGuestAgainIsFound() throws IOException {
        Path file =
                Path.of("src/test/resources/scenarios/fencing/thawed-agent-reads-its-guests-before-a-turn-off.yaml");
        Scenario scenario = ScenarioReader.read(Files.readString(file), file);

        assertThat(new Play(scenario, new Defects(Set.of(Defect.TURN_OFF_UNREAD)), 0).run())
                .isNotEmpty();
    }
}
