package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.HealthLevel;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Windows failover cluster empties and resumes its node along with Drover. The tests play that cluster by hand. */
class WindowsDrainsTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private final ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4);
    private Optional<WindowsOrder> obeyed = Optional.empty();
    private String refusal = "";
    private WindowsNodeState partner = WindowsNodeState.UP;

    private void windowsSays(WindowsNodeState state, String... roles) {
        List<WindowsCluster.Role> own = Stream.of(roles)
                .map(role -> new WindowsCluster.Role(role, role, "HV1", RoleState.ONLINE))
                .toList();
        report(new WindowsCluster(
                "HV1",
                "WIN",
                List.of(new WindowsCluster.Node("hv1", state), new WindowsCluster.Node("hv2", partner)),
                own,
                List.of(),
                List.of(),
                ""));
    }

    private void report(WindowsCluster windows) {
        cluster.host("hv1").windows(new WindowsMembership(windows, obeyed, refusal));
        cluster.ticks(2);
    }

    private Optional<WindowsOrder> order() {
        return WindowsDrains.order(cluster.view(), HV1);
    }

    private OperationId drainUntilOrdered() {
        OperationId drain = cluster.begin(Requests.drain("hv1"));
        cluster.until(() -> order().isPresent(), Duration.ofSeconds(5));
        obeyed = order();
        assertThat(obeyed).contains(WindowsOrder.drain(drain));
        return drain;
    }

    @Test
    void theRolesLeaveFirstAndTheDrainEndsWhenAllHaveLeft() {
        windowsSays(WindowsNodeState.UP, "role");
        assertThat(order()).isEmpty();
        OperationId drain = drainUntilOrdered();
        windowsSays(WindowsNodeState.DRAINING, "role");

        cluster.ticks(600);
        assertThat(cluster.operation(drain).steps())
                .singleElement()
                .satisfies(step ->
                        assertThat(step.message()).isEqualTo("waiting for the Windows cluster to move its roles"));

        assertThat(cluster.operation(drain).state()).isEqualTo(OperationState.RUNNING);
        windowsSays(WindowsNodeState.DRAINED);

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(order()).isEmpty();
    }

    @Test
    void aWindowsDrainThatHangsDoesNotKeepDroversVmsUntilTheDeadline() {
        windowsSays(WindowsNodeState.DRAINING, "role");

        OperationId drain = cluster.begin(Requests.drainWithin("hv1", Duration.ofMinutes(2)));

        assertThat(cluster.ticks(50).host("hv1").guest("vm1")).isPresent();
        assertThat(cluster.ticks(30).host("hv1").guest("vm1")).isEmpty();
        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.FAILED);
    }

    @Test
    void aLaterCoordinatorResumesTheNodeOnceWithTheFailbackThatIsAskedFor() {
        windowsSays(WindowsNodeState.UP, "role");
        OperationId drain = drainUntilOrdered();
        windowsSays(WindowsNodeState.DRAINED);
        cluster.end(drain);
        cluster.newCoordinator().ticks(5);

        OperationId resume = cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE));
        cluster.tick();
        assertThat(order()).as("vm1 returns first").isEmpty();
        cluster.ticks(20);

        assertThat(cluster.operation(resume).state()).isEqualTo(OperationState.RUNNING);
        obeyed = order();
        assertThat(obeyed).contains(new WindowsOrder(drain, Optional.of(FailbackMode.IMMEDIATE)));
        windowsSays(WindowsNodeState.UP, "role");
        assertThat(cluster.end(resume).state()).isEqualTo(OperationState.COMPLETED);
        windowsSays(WindowsNodeState.PAUSED, "role");
        assertThat(order()).as("this pause is somebody else's").isEmpty();
    }

    @Test
    void aNodeThatAPersonHadPausedIsDrainedAndNotResumed() {
        windowsSays(WindowsNodeState.PAUSED, "role");
        OperationId drain = drainUntilOrdered();
        windowsSays(WindowsNodeState.DRAINED);
        cluster.end(drain);

        OperationId resume = cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE));

        assertThat(cluster.end(resume).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(order()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "UP, access denied, refused (access denied); run: Suspend-ClusterNode -Name HV1 -Drain",
        "DRAIN_FAILED, '', Get-ClusterNode HV1 | Get-ClusterGroup"
    })
    void aDrainThatItDoesNotCarryOutFailsWithTheCmdlet(WindowsNodeState state, String answer, String why) {
        windowsSays(WindowsNodeState.UP);
        OperationId drain = drainUntilOrdered();

        refusal = answer;
        windowsSays(state);

        Operation ended = cluster.end(drain);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.message()).contains(why);
    }

    @ParameterizedTest
    @CsvSource({"false, FAILED", "true, COMPLETED"})
    void itsSilenceIsNoProofThatTheNodeIsEmpty(boolean leavesOthers, OperationState end) {
        report(WindowsCluster.unknown("HV1", "error 1753"));

        OperationId drain = cluster.begin(new Request.Drain(
                Requests.ADMIN,
                HV1,
                Optional.empty(),
                Optional.empty(),
                new DrainPolicy(false, leavesOthers, Immovable.FAIL)));

        assertThat(cluster.ticks(20).operation(drain).state()).isEqualTo(OperationState.RUNNING);
        assertThat(order()).isEmpty();
        assertThat(cluster.end(drain).state()).isEqualTo(end);
    }

    @Test
    void anUpdateWaitsOutARefusalUntilItsDeadlineAndStopsNoVmMeanwhile() {
        cluster.settings(cluster.settings().upToDate());
        cluster.ask(Requests.set("vm1", "possibleOwners", "hv1"));
        windowsSays(WindowsNodeState.UP);
        OperationId drain = cluster.begin(new Request.Drain(
                        Requests.ADMIN,
                        HV1,
                        Optional.empty(),
                        Optional.of(Duration.ofMinutes(5)),
                        DrainPolicy.DEFAULT.withImmovable(Immovable.SHUT_DOWN))
                .forUpdate());
        refuse();

        cluster.ticks(240);
        assertThat(cluster.operation(drain).state()).isEqualTo(OperationState.RUNNING);
        assertThat(cluster.host("hv1").guest("vm1")).contains(GuestState.RUNNING);
        assertThat(WindowsDrains.refusal(cluster.view(), HV1))
                .contains("its Windows cluster refuses to pause it: degraded");

        assertThat(cluster.end(drain).message()).contains("refused (degraded)", "Suspend-ClusterNode");
    }

    @Test
    void anEvacuationWaitsOutARefusal() {
        windowsSays(WindowsNodeState.UP, "role");
        OperationId evacuation = cluster.begin(Requests.evacuate("hv1"));
        refuse("role");
        assertThat(cluster.ticks(300).operation(evacuation).state()).isEqualTo(OperationState.RUNNING);

        refusal = "";
        windowsSays(WindowsNodeState.DRAINED);

        assertThat(cluster.end(evacuation).state()).isEqualTo(OperationState.COMPLETED);
    }

    @Test
    void aRefusedResumeKeepsItsFailback() {
        windowsSays(WindowsNodeState.UP, "role");
        OperationId drain = drainUntilOrdered();
        windowsSays(WindowsNodeState.DRAINED);
        cluster.end(drain);
        OperationId resume = cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE));
        obeyed = Optional.of(new WindowsOrder(drain, Optional.of(FailbackMode.IMMEDIATE)));
        refusal = "busy";
        windowsSays(WindowsNodeState.DRAINED);

        assertThat(cluster.end(resume).state()).isEqualTo(OperationState.FAILED);
        assertThat(order()).isEqualTo(obeyed);
    }

    private void refuse(String... roles) {
        cluster.until(() -> order().isPresent(), Duration.ofSeconds(5));
        obeyed = order();
        refusal = "degraded";
        windowsSays(WindowsNodeState.UP, roles);
    }

    @Test
    void theLastNodeOfAWindowsClusterIsNotPausedForItsHealth() {
        cluster.end(cluster.begin(Requests.migrateTo("vm1", "hv2")));
        partner = WindowsNodeState.DOWN;
        windowsSays(WindowsNodeState.UP, "role");

        cluster.host("hv1").health(HealthLevel.CRITICAL);
        cluster.ticks(120);

        assertThat(cluster.node("hv1").windowsPause()).isEmpty();
    }

    @Test
    void failingHealthEmptiesANodeThatHasOnlyRolesUntilItIsWellAgain() {
        cluster.end(cluster.begin(Requests.migrateTo("vm1", "hv2")));
        windowsSays(WindowsNodeState.UP, "role");

        cluster.host("hv1").health(HealthLevel.CRITICAL);
        cluster.until(() -> order().isPresent(), Duration.ofMinutes(2));
        obeyed = order();
        assertThat(obeyed.orElseThrow().failback()).isEmpty();
        windowsSays(WindowsNodeState.DRAINED);
        cluster.quiet();
        assertThat(order()).isEmpty();

        cluster.host("hv1").health(HealthLevel.HEALTHY);
        cluster.until(() -> order().isPresent(), Duration.ofMinutes(20));

        assertThat(order().orElseThrow().failback()).contains(FailbackMode.POLICY);
    }
}
