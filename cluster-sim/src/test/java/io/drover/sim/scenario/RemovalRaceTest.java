package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An administrator moves a VM back into the folder of a stale registration, around the time of its removal. */
class RemovalRaceTest {
    private static final String FAILOVER = """
            nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
            registrations: true
            vms: [{name: erp, owner: node1, share: data}]
            until: 3m
            expect: {vms: {erp: {node: node2, state: running, restarts: 1}}}
            timeline:
              - {at: 10s, power: {node: node1, on: false}}
              - {at: 50s, power: {node: node1, on: true}}
            """;

    /** Hyper-V cannot be told to drop a removal, so the simulated administrator waits while one is in progress. */
    @ParameterizedTest
    @CsvSource({"-50, 0", "2, 1", "5000, 0"})
    void noCurrentFileIsDeleted(long millisAfterTheCall, int skippedMoves) {
        String call = play("").journal().stream()
                .filter(line -> line.contains("its stale registration is removed"))
                .findFirst()
                .orElseThrow();
        long atMillis =
                Math.round(Double.parseDouble(call.substring(0, call.indexOf('s'))) * 1000) + millisAfterTheCall;

        Result result = play("  - {at: " + atMillis + "ms, files: {vm: erp, action: move-home}}");

        assertThat(result.broken()).isEmpty();
        assertThat(result.refused()).hasSize(skippedMoves);
    }

    private static Result play(String lastStep) {
        return Play.play(ScenarioReader.read(FAILOVER + lastStep, Path.of("race.yaml")), 2_000);
    }
}
