package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time service sets wall clocks one minute into each history. */
class ClockStepsTest {
    private static final NodeId NODE1 = new NodeId("node1");

    /** The simulated clocks differ by up to four seconds. */
    private static final Duration SLACK = Duration.ofSeconds(6);

    private SimCluster cluster;

    @ParameterizedTest
    @CsvSource({"3, P1D", "3, -P1D", "3, PT7S", "2, P1D", "2, -P1D", "1, P1D"})
    void aGuestFinishesItsShutdownAndTheClusterStaysHealthy(int nodes, Duration step) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: %d}
                timeline: [{at: 5s, slowShutdown: {vm: sql, takes: 4m}}, {at: 30s, stop: {vm: sql}}]
                until: 6m
                """.formatted(nodes));

        assertThat(operation(view).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(lengthOf(operation(view))).isCloseTo(Duration.ofMinutes(4), SLACK.multipliedBy(2));
        assertThat(view.now()).isCloseTo(wallTime(), within(SLACK.multipliedBy(2)));
        assertThat(problems(view))
                .filteredOn(kind -> nodes == 3 || kind == FaultKind.CLOCK_SKEW)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "-P1D"})
    void aGuestThatTakesTooLongIsTurnedOffOnTime(Duration step) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: 3}
                settings: {shutdownTimeout: 3m}
                timeline: [{at: 5s, slowShutdown: {vm: sql, takes: 20m}}, {at: 30s, stop: {vm: sql}}]
                until: 5m
                """);

        assertThat(lengthOf(operation(view))).isCloseTo(Duration.ofMinutes(3), SLACK);
    }

    @ParameterizedTest
    @CsvSource({"P1D, 9m, false", "-P1D, 9m, false", "P1D, 11m, true", "-P1D, 11m, true"})
    void aSuspensionKeepsItsLength(Duration step, String until, boolean isOver) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: 3}
                timeline: [{at: 20s, disarm: {for: 10m}}, {at: 40s, crash: {vm: sql}}]
                until: %s
                """.formatted(until));

        assertThat(view.settings().failover().isEnabled(view.now())).isEqualTo(isOver);
        assertThat(view.vm(new VmId("sql")).orElseThrow().failures()).hasSize(isOver ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "-P1D"})
    void crashesBeforeDuringAndAfterTheStepHaveTheCorrectedDate(Duration step) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: 3}
                timeline: [{at: 20s, crash: {vm: sql}}, {at: 65s, crash: {vm: sql}}, {at: 150s, crash: {vm: sql}}]
                until: 3m
                """);

        assertThat(view.vm(new VmId("sql")).orElseThrow().failures())
                .hasSize(3)
                .allSatisfy(
                        failure -> assertThat(failure.at()).isBetween(wallTime().minusSeconds(180), wallTime()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "-P1D"})
    void aRollingUpdateGoesOn(Duration step) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: 3}
                timeline: [{at: 1s, updateTimes: {update: 2m, reboot: 1m}}, {at: 20s, startMaintenance: {}}]
                until: 20m
                """);

        assertThat(new RollingUpdateState(view).run().done()).hasSize(3);
        assertThat(problems(view)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"P1D", "-P1D"})
    void aDrainKeepsItsMigration(Duration step) {
        ClusterView view = play(step, _ -> true, """
                nodes: {count: 3}
                timeline:
                  - {at: 5s, slowMigration: {vm: sql, takes: 2m}}
                  - {at: 10s, crash: {vm: sql}}
                  - {at: 40s, drain: {node: node1}}
                until: 4m
                """);

        assertThat(operation(view).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(lengthOf(operation(view))).isCloseTo(Duration.ofMinutes(2), SLACK.multipliedBy(2));
    }

    @Test
    void oneWrongClockIsAProblemAndMovesNothing() {
        ClusterView view = play(Duration.ofDays(1), host -> host.id().equals(NODE1), """
                nodes: {count: 3}
                until: 3m
                """);

        assertThat(problems(view)).containsExactly(FaultKind.CLOCK_SKEW);
        assertThat(view.now()).isCloseTo(wallTime().minus(Duration.ofDays(1)), within(SLACK));
    }

    private ClusterView play(Duration step, Predicate<Machine> isSet, String history) {
        String text = "registrations: true\natomicSwitchOver: true\n"
                + "vms: [{name: sql, owner: node1, share: vms, maxRestarts: 5}]\n" + history;
        Play play = new Play(ScenarioReader.read(text, Path.of("clocks.yaml")), 0);
        cluster = play.cluster();
        cluster.world()
                .kernel()
                .plan(
                        Duration.ofMinutes(1).toNanos(),
                        () -> cluster.world().machines().stream()
                                .filter(isSet)
                                .forEach(host -> host.clock().step(step)));
        assertThat(play.run()).isEmpty();
        return cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
    }

    private Instant wallTime() {
        return cluster.machine(NODE1).clock().wallTime();
    }

    private static Operation operation(ClusterView view) {
        return List.copyOf(view.operations().values()).getLast();
    }

    private static Duration lengthOf(Operation operation) {
        return Duration.between(operation.createdAt(), operation.finishedAt().orElseThrow());
    }

    private static List<FaultKind> problems(ClusterView view) {
        return Diagnosis.of(view, Validation.NONE, _ -> Optional.empty()).problems().stream()
                .map(Fault::kind)
                .toList();
    }
}
