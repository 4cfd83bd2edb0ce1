package io.drover.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.event.Grounds;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.vm.VmState;
import io.drover.sim.shell.SimCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who waits for a guest that needs 200 s to shut down, and for a migration that outlasts its limit. */
class SlowGuestsTest {
    private final List<Reason> events = new ArrayList<>();

    private SimCluster play(String first, String later, String until) {
        return play("""
                nodes: {count: 3}
                vms:
                  - {name: db, owner: node2, liveMigratable: false}
                  - {name: big, owner: node3}
                timeline:
                  - {at: 1s, slowShutdown: {vm: db, takes: 200s}}
                  - {at: 1s, slowMigration: {vm: big, takes: 32m}}
                  - {at: 20s, %s}
                  - {at: 50s, %s}
                until: %s
                """.formatted(first, later.isEmpty() ? "slowShutdown: {vm: big, takes: 1s}" : later, until));
    }

    private SimCluster play(String scenario) {
        Play play = new Play(ScenarioReader.read(scenario, Path.of("slow.yaml")), 0);
        play.cluster().onEvent((node, event) -> events.add(event));
        assertThat(play.run()).isEmpty();
        return play.cluster();
    }

    private static List<Operation> operations(SimCluster cluster) {
        return List.copyOf(cluster.world().ensemble().truth(RecordKind.OPERATIONS));
    }

    private static VmStates.Condition condition(SimCluster cluster, String vm) {
        ClusterView view = cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .orElseThrow();
        return VmStates.of(Objects.requireNonNull(view.vms().get(new VmId(vm))), view);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop: {vm: db}                                  | ''                      | false | OFF
            stop: {vm: db}                                  | start: {vm: db}         | false | RUNNING
            stop: {vm: db}                                  | process: {node: node2, action: restart} | false | OFF
            restartVm: {vm: db}                             | ''                      | false | RUNNING
            drain: {node: node2, force: true}               | ''                      | false | RUNNING
            drain: {node: node2, immovable: shut-down}      | ''                      | false | OFF
            stopCluster: {}                                 | ''                      | false | OFF
            stop: {vm: db}                                  | hang: {vm: db}          | true  | OFF
            stop: {vm: db}                                  | shutdown: {node: node2} | false | OFF
            config: {shutdownTimeout: 1m}                   | restartVm: {vm: db}     | true  | RUNNING
            drain: {node: node2, force: true, deadline: 3m} | ''                      | true  | RUNNING
            stopCluster: {deadline: 10m}                    | ''                      | true  | OFF
            """)
    void aGuestIsTurnedOffOnlyIfItIsIdleOrNobodyCanWait(String first, String later, boolean isForced, VmState end) {
        SimCluster cluster = play(first, later, "270s");

        assertThat(condition(cluster, "db").state()).isEqualTo(end);
        assertThat(events)
                .filteredOn(event -> event.grounds().equals(Optional.of(Grounds.SHUTDOWN_OVERDUE)))
                .hasSize(isForced ? 1 : 0)
                .allMatch(event -> event.severity() == Severity.WARNING);
        assertThat(operations(cluster))
                .filteredOn(operation -> operation.purpose() == Purpose.REQUEST)
                .noneMatch(operation -> operation.state() == OperationState.FAILED)
                .allMatch(operation -> operation.message().contains("warning: db did not shut down") == isForced);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start: {vm: db}                       | process: {node: node2, action: restart}
            start: {vm: db}                       | migrate: {vm: db, to: node1}
            process: {node: node2, action: kill}  | start: {vm: db}
            """)
    void aGuestThatFinishesACancelledShutdownIsStartedByWhicheverAgentHasIt(String first, String second) {
        SimCluster cluster = play("""
                nodes: {count: 3}
                registrations: true
                atomicSwitchOver: true
                vms: [{name: db, owner: node2}]
                timeline:
                  - {at: 1s, slowShutdown: {vm: db, takes: 200s}}
                  - {at: 20s, stop: {vm: db}}
                  - {at: 50s, %s}
                  - {at: 55s, %s}
                  - {at: 80s, process: {node: node2, action: restart}}
                until: 8m
                """.formatted(first, second));

        assertThat(condition(cluster, "db").state()).isEqualTo(VmState.RUNNING);
        assertThat(cluster.ledger().account(new VmId("db")).restarts()).isOne();

        assertThat(cluster.world().ensemble().truth(RecordKind.VMS))
                .singleElement()
                .matches(vm -> !vm.isShutdownPending() && vm.failures().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"100, COMPLETED", "290, FAILED"})
    void aBrieflySilentTargetCancelsOnlyAMigrationThatIsAboutToSwitchOver(int second, OperationState end) {
        SimCluster cluster = play("""
                nodes: {count: 3}
                atomicSwitchOver: true
                vms: [{name: big, owner: node3}]
                timeline:
                  - {at: 1s, slowMigration: {vm: big, takes: 5m}}
                  - {at: 20s, migrate: {vm: big, to: node2}}
                  - {at: %ds, process: {node: node2, action: freeze}}
                  - {at: %ds, process: {node: node2, action: thaw}}
                until: 6m
                """.formatted(second, second + 4));

        assertThat(operations(cluster).get(0).state()).isEqualTo(end);
        assertThat(cluster.ledger().account(new VmId("big")).restarts()).isZero();
    }

    @Test
    void aGuestThatHangsDuringALongMigrationIsReported() {
        // The check "healthy is true" fails the play otherwise.
        assertThat(condition(play("migrate: {vm: big}", "hang: {vm: big}", "3m"), "big")
                        .state())
                .isEqualTo(VmState.MIGRATING);
    }

    @Test
    void theStatusShowsTheWait() {
        assertThat(condition(play("stop: {vm: db}", "", "60s"), "db").message()).contains("up to 1h");
    }

    @Test
    void aTurnOffEndsTheWaitAtOnce() {
        assertThat(condition(play("stop: {vm: db}", "stop: {vm: db, off: true}", "53s"), "db")
                        .state())
                .isEqualTo(VmState.OFF);
    }

    @Test
    void aSteadyMigrationOutlastsTheDefaultLimit() {
        assertThat(condition(play("migrate: {vm: big}", "", "32m"), "big").message())
                .contains("continues while it makes progress");
    }

    @Test
    void aChangedLimitEndsAMigrationOnceAndIsNamed() {
        SimCluster cluster = play("config: {migrationTimeout: 1m}", "migrate: {vm: big}", "130s");

        assertThat(operations(cluster)).singleElement().satisfies(operation -> {
            assertThat(operation.state()).isEqualTo(OperationState.FAILED);
            assertThat(operation.message()).contains("migrationTimeout of 1m");
        });
    }
}
