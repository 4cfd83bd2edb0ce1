package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OldCopies;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.StartAction;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.ReplicaSide;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the scenarios about replicas must show beyond their own expectations. */
class ReplicaScenariosTest {
    private static final VmId DB = new VmId("db");

    @ParameterizedTest
    @CsvSource({"test-passes, true", "test-fails, false", "test-is-interrupted, true"})
    void aTestIsRecordedAndLeavesNoCopy(String name, boolean passes) {
        SimCluster cluster = play(read(name));

        assertThat(view(cluster).vm(DB).orElseThrow().replica().lastTest())
                .map(ReplicaRecord.TestResult::hasPassed)
                .contains(passes);
        assertThat(cluster.machine(new NodeId("node2")).hypervisor().replicas().testCopies())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "whole-host, COMPLETED",
        "volume-fails-on-a-live-host, COMPLETED",
        "target-restarts, COMPLETED",
        "old-host-returns-before-the-write, FAILED",
        "unprepared-copy-conflicts, FAILED"
    })
    void theOperationSaysHowTheFailoverEnded(String name, OperationState state) {
        assertThat(view(play(read(name))).operations().values())
                .filteredOn(operation -> operation.kind() == OperationKind.REPLICA_FAILOVER)
                .extracting(Operation::state)
                .containsExactly(state);
    }

    @ParameterizedTest
    @CsvSource({
        "prepared-copy-stays-off, false",
        "delayed-old-copy-stays-off, false",
        "volume-fails-on-a-live-host, false",
        "unprepared-copy-conflicts, true",
        "unprepared-copy-starts-later, false"
    })
    void anOldCopyRunsOnlyInTheVmsPlaceAndTheStatusSaysSo(String name, boolean runs) {
        SimCluster cluster = play(read(name));

        assertThat(cluster.world().replication().side(DB, new NodeId("node1")))
                .map(ReplicaSide::isRunning)
                .contains(runs);
        assertThat(problems(cluster).contains(FaultKind.CONFLICTING_COPY)).isEqualTo(runs);
    }

    /** The host is back at about 65 s, or at 105 s after it was fenced. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {at: 50s, reboot: {node: node1}}                                                              | 150s | dc
            {at: 50s, reboot: {node: node1}}                                                              | 250s | dc sql
            {at: 50s, reboot: {node: node1}}, {at: 2m, process: {node: node1, action: restart}}           | 150s | dc
            {at: 50s, power: {node: node1, on: false}}, {at: 100s, power: {node: node1, on: true}}        | 200s | dc
            {at: 50s, power: {node: node1, on: false}}, {at: 100s, power: {node: node1, on: true}}        | 260s | dc sql
            {at: 50s, power: {node: node1, on: false}}, {at: 100s, power: {node: node1, on: true}}        | 440s | dc sql app
            {at: 50s, reboot: {node: node1}}, {at: 110s, stop: {vm: app}}, {at: 130s, start: {vm: app}}   | 150s | dc app
            """)
    void afterABootEachVmWaitsForItsOwnStartDelay(String timeline, String until, String running) {
        SimCluster cluster = play(ScenarioReader.read("""
                nodes: {count: 3}
                registrations: true
                vms:
                  - {name: dc, owner: node1, replica: node2, care: moved}
                  - {name: sql, owner: node1, replica: node2, care: moved, startDelay: 2m}
                  - {name: app, owner: node1, replica: node2, care: moved, startDelay: 5m}
                timeline: [%s]
                until: %s
                """.formatted(timeline, until), Path.of("order.yaml")));

        assertThat(Stream.of("dc", "sql", "app")
                        .filter(vm -> cluster.world()
                                .replication()
                                .side(new VmId(vm), new NodeId("node1"))
                                .orElseThrow()
                                .isRunning()))
                .containsExactly(running.split(" "));
    }

    @Test
    void aVmThatWaitsForItsStartDelaySaysSoAndIsNoProblem() {
        SimCluster cluster = play(ScenarioReader.read("""
                nodes: {count: 3}
                registrations: true
                vms: [{name: app, owner: node1, replica: node2, care: moved, startDelay: 5m}]
                timeline: [{at: 50s, reboot: {node: node1}}]
                until: 200s
                """, Path.of("delay.yaml")));
        ClusterView view = view(cluster);

        assertThat(new VmStates(view).of(view.vm(new VmId("app")).orElseThrow()))
                .extracting(VmStates.Condition::cause, VmStates.Condition::message)
                .containsExactly(Cause.START_DELAY, "waiting for its automatic start delay");
        assertThat(problems(cluster)).isEmpty();
    }

    @Test
    void theDelayedStartOfAnOldCopyIsCalledOff() {
        assertThat(play(read("delayed-old-copy-stays-off"))
                        .world()
                        .replication()
                        .side(DB, new NodeId("node1")))
                .map(ReplicaSide::isStartedAtBoot)
                .contains(false);
    }

    @Test
    void thePreviewPromisesNothingIfTheSilentNodesHaveAMajority() {
        assertThat(oldCopyBeforeTheFailover("last-host-returns-cut-off")).isEqualTo(StartAction.UNKNOWN);
        assertThat(oldCopyBeforeTheFailover("last-host-without-a-witness-returns-cut-off"))
                .isEqualTo(StartAction.NOTHING);
    }

    private static StartAction oldCopyBeforeTheFailover(String name) {
        Scenario scenario = read(name);
        Play play = new Play(scenario.withUntil(Duration.ofSeconds(290)), 0);
        var _ = play.run();
        ClusterView view = view(play.cluster());
        return OldCopies.atBoot(view, view.vm(DB).orElseThrow());
    }

    @Test
    void aVmThatWaitsForItsReplicaSaysHowToStartIt() {
        ClusterView view = view(play(read("prepared-vm-waits-for-its-replica")));

        assertThat(Diagnosis.of(view, Validation.NONE, vm -> Optional.empty()).problems())
                .filteredOn(problem -> problem.cause() == Cause.POSSIBLE_OLD_COPY)
                .singleElement()
                .satisfies(
                        problem -> assertThat(problem.text()).contains("node2"),
                        problem -> assertThat(problem.toDo().actions())
                                .containsExactly(Action.of(ActionKind.START_VM, "db")));
    }

    @Test
    void theStatusMissesTheReplicaUntilReplicationIsReversed() {
        Scenario scenario = read("reversal");

        assertThat(problems(play(scenario.withUntil(Duration.ofSeconds(179)))))
                .containsExactly(FaultKind.REPLICATION_FAILING);
        assertThat(problems(play(scenario))).isEmpty();
    }

    /** The update ends after about a quarter of an hour. Only the replication of db can be resumed. */
    @Test
    void replicationMayCatchUpAfterARollingUpdateBeforeAnybodyIsNotified() {
        Scenario scenario = read("catching-up-after-an-update");

        assertThat(faults(play(scenario.withUntil(Duration.ofMinutes(20)))))
                .filteredOn(fault -> fault.kind() == FaultKind.REPLICATION_FAILING)
                .extracting(Fault::subject, Fault::isPlanned)
                .containsExactly(tuple("broken", true));
        assertThat(faults(play(scenario)))
                .filteredOn(fault -> fault.kind() == FaultKind.REPLICATION_FAILING)
                .extracting(Fault::subject, Fault::isPlanned)
                .containsExactly(tuple("broken", false));
    }

    private static Scenario read(String name) {
        return ScenarioFiles.read(Path.of("src/test/resources/scenarios/replicas", name + ".yaml"), warning -> {});
    }

    private static SimCluster play(Scenario scenario) {
        Play play = new Play(scenario, 0);
        assertThat(play.run()).isEmpty();
        return play.cluster();
    }

    private static ClusterView view(SimCluster cluster) {
        return cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
    }

    private static List<FaultKind> problems(SimCluster cluster) {
        return faults(cluster).stream().map(Fault::kind).toList();
    }

    private static List<Fault> faults(SimCluster cluster) {
        return Diagnosis.of(view(cluster), Validation.NONE, vm -> Optional.empty())
                .problems();
    }
}
