package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.coordinator.requests.Eviction;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.operations.StoppedRoles;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.Obstacle;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.Immovable;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A drain stops a role that cannot leave only if the role permits that, and then owes it a start. */
class StoppedRolesTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;

    @BeforeEach
    void pin() {
        windows.possibleOwners("r1", "HV1");
        windows.monitorAll();
    }

    private void permit() {
        cluster.ask(Requests.set("r1", "stopForMaintenance", "true"));
        cluster.ticks(2);
    }

    private Plan preview(Immovable immovable) {
        return ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, Requests.drain("hv1", immovable)))).plan();
    }

    private List<PowerOrder> orders() {
        return StoppedRoles.orders(cluster.view(), HV1);
    }

    private OperationId beginStop() {
        permit();
        OperationId drain = cluster.begin(Requests.drain("hv1", Immovable.SHUT_DOWN));
        windows.obey("hv1", "");
        windows.node("HV1", WindowsNodeState.DRAIN_FAILED);
        cluster.until(() -> !orders().isEmpty(), Duration.ofMinutes(1));
        return drain;
    }

    private void stop() {
        OperationId drain = beginStop();
        windows.role("r1", "HV1", RoleState.OFFLINE);
        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
    }

    @Test
    void aPreviewGivesTheCommandThatPermitsTheStopAndThenListsTheRole() {
        assertThat(preview(Immovable.SHUT_DOWN).blocked())
                .singleElement()
                .extracting(obstacle -> RemedyText.of(obstacle.remedy()))
                .asString()
                .contains("drover vm set r1 stopForMaintenance=true");

        permit();

        assertThat(preview(Immovable.FAIL).blocked()).hasSize(1);
        assertThat(preview(Immovable.SHUT_DOWN).blocked()).isEmpty();
        assertThat(preview(Immovable.SHUT_DOWN).notes())
                .anyMatch(note -> note.startsWith("r1 is shut down until hv1 is resumed"));
    }

    @Test
    void noRoleIsStoppedWhileAnAgentOfTheReleaseBeforeCouldCoordinate() {
        permit();
        cluster.host("hv3").runsVersion("0.8.0-SNAPSHOT");
        cluster.ticks(2);

        assertThat(preview(Immovable.SAVE).blocked())
                .singleElement()
                .extracting(Obstacle::why)
                .asString()
                .contains("the agent of hv3 is too old");
    }

    @Test
    void aRoleThatStopsAfterItsDrainHasFailedComesBackWithTheResume() {
        OperationId drain = beginStop();
        cluster.until(() -> cluster.operation(drain).state().isFinal(), Duration.ofMinutes(15));
        assertThat(cluster.operation(drain).message()).contains("r1 (it has not shut down)");

        windows.role("r1", "HV1", RoleState.OFFLINE);
        cluster.newCoordinator().ticks(30);
        assertThat(orders()).isEmpty();

        cluster.begin(Requests.resume("hv1", FailbackMode.NONE));
        cluster.ticks(3);
        assertThat(orders()).containsExactly(new PowerOrder(drain, "r1 group", PowerOrder.Change.START));
    }

    @Test
    void aRoleThatAPersonStartsAndStopsMeanwhileStaysOff() {
        stop();

        windows.role("r1", "HV1", RoleState.ONLINE);
        cluster.ticks(3);
        windows.role("r1", "HV1", RoleState.OFFLINE);
        cluster.begin(Requests.resume("hv1", FailbackMode.NONE));
        cluster.ticks(3);

        assertThat(cluster.node("hv1").stoppedRoles()).isEmpty();
    }

    @Test
    void aRoleThatDoesNotComeBackIsAProblemAndKeepsItsHostInDrover() {
        stop();
        cluster.begin(Requests.resume("hv1", FailbackMode.NONE));
        windows.obey("hv1", "");
        windows.node("HV1", WindowsNodeState.UP);
        cluster.until(() -> FaultMessages.problems(windows.status()).findAny().isPresent(), Duration.ofMinutes(4));

        assertThat(FaultMessages.problems(windows.status()))
                .extracting(Fault::text)
                .anyMatch(text -> text.contains("Start-ClusterGroup 'r1 group'"));
        assertThat(Eviction.of(cluster.view(), HV1, Eviction.Host.LEAVING).refusal())
                .hasValueSatisfying(refusal -> assertThat(refusal.why()).contains("has stopped r1"));
    }
}
