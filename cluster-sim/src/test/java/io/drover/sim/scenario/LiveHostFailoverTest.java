package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.world.ReplicaSide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disturbs the failover of a VM whose host is up. The simulator's invariants judge every step. */
class LiveHostFailoverTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "process: {node: node1, action: restart}",
                "process: {node: node2, action: restart}",
                "reboot: {node: node1}",
                "power: {node: node1, on: false}",
                "network: {node: node1, up: false}"
            })
    void exactlyOneCopyRunsInTheEnd(String trouble, @TempDir Path folder) throws IOException {
        int seed = 0;
        // With few failures, the volume returns at about the time of the request.
        for (int failures : new int[] {2, 1000}) {
            for (int millis : new int[] {0, 2500}) {
                String text = """
        name: a failover from a live host is disturbed
        seed: %d
        nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
        registrations: true
        faultRates: {callFailure: 0.1}
        faults:
          - {vm: db, startFails: %d, onlyOn: [node1]}
        vms:
          - {name: db, owner: node1, replica: node2, care: moved, startAction: start}
        timeline:
          - {at: 30s, crash: {vm: db}}
          - at: 31s
            ambush:
              when: replica-requested
              then:
                - {at: %dms, %s}
          - {at: 45s, replicaFailover: {vms: [db]}}
        repairAt: 200s
        until: 1000s
        expect:
          vms: {db: {state: running}}
        """.formatted(++seed, failures, millis, trouble);
                Path file = Files.writeString(folder.resolve("scenario.yaml"), text);
                Play play = new Play(ScenarioFiles.read(file, warning -> {}), 0);

                assertThat(play.run()).as(text).isEmpty();
                assertThat(
                                Stream.of("node1", "node2")
                                        .flatMap(host -> play
                                                .cluster()
                                                .world()
                                                .replication()
                                                .side(new VmId("db"), new NodeId(host))
                                                .stream())
                                        .filter(ReplicaSide::isRunning))
                        .as(text)
                        .hasSize(1);
            }
        }
    }
}
