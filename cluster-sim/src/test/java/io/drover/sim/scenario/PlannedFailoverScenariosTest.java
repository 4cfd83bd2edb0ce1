package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.VmId;
import io.drover.model.operation.StepState;
import io.drover.model.vm.PlannedFailover;
import io.drover.sim.world.Ensemble;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the operator is told in the scenarios about planned failovers. */
class PlannedFailoverScenariosTest {
    private static final VmId DB = new VmId("db");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        migrate-needs-no-setting  | REVERSED     | DONE      | without losing data, and replicates to node1
        reversal-fails-halfway    | REVERSED     | DONE      | replicates to node1
        reversal-would-be-refused | NOT_BEGUN    | FAILED    | without a restart: node1 accepts no replication
        last-changes-stall        | CANCELLED    | FAILED    | made no progress
        target-loses-power-early  | CANCELLED    | FAILED    | stays on node1
        cancelled                 | CANCELLED    | CANCELLED | its move was cancelled
        reversal-is-refused-later | NOT_REVERSED | FAILED    | was not reversed: node1 accepts no replication
        """)
    void theRecordAndTheStepSayHowItEnded(String name, PlannedFailover.Stage stage, StepState state, String text) {
        Path file = Path.of("src/test/resources/scenarios/planned-failovers", name + ".yaml");
        Play play = new Play(ScenarioFiles.read(file, warning -> {}), 0);
        assertThat(play.run()).isEmpty();
        Ensemble records = play.cluster().world().ensemble();

        assertThat(records.truth(RecordKey.of(DB)).flatMap(vm -> vm.replica().planned()))
                .map(PlannedFailover::stage)
                .contains(stage);
        assertThat(records.truth(RecordKind.OPERATIONS).stream().flatMap(operation -> operation.step(DB).stream()))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.state()).isEqualTo(state);
                    assertThat(step.message()).contains(text);
                });
    }
}
