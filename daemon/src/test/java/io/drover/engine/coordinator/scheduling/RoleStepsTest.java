package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.WindowsModel;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.scheduling.operations.RoleOrders;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.status.Advice;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.HealthLevel;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.Obstacle;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Operations list the roles of a Windows cluster, wait for them, and ask for single ones where they have to. */
class RoleStepsTest {
    private final WindowsModel windows = new WindowsModel(3);
    private final ClusterModel cluster = windows.cluster;

    private List<RoleOrder> orders(String host) {
        return RoleOrders.of(cluster.view(), new NodeId(host));
    }

    private RoleOrder awaitOrder(String host) {
        cluster.until(() -> !orders(host).isEmpty(), Duration.ofMinutes(2));
        assertThat(orders(host)).hasSize(1);
        return orders(host).get(0);
    }

    private OperationStep onlyRole(OperationId id) {
        assertThat(cluster.operation(id).roles()).hasSize(1);
        return cluster.operation(id).roles().get(0).step();
    }

    private Plan preview(Request.Drain drain) {
        return ((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, drain))).plan();
    }

    private OperationId beginDrain() {
        OperationId drain = cluster.begin(Requests.drain("hv1"));
        windows.obey("hv1", "");
        windows.node("HV1", WindowsNodeState.DRAINING);
        cluster.ticks(2);
        return drain;
    }

    private void drain() {
        OperationId drain = beginDrain();
        windows.role("r1", "HV2", RoleState.ONLINE);
        windows.node("HV1", WindowsNodeState.DRAINED);
        cluster.end(drain);
        cluster.ticks(2);
    }

    private OperationId resume(FailbackMode mode) {
        OperationId resume = cluster.begin(Requests.resume("hv1", mode));
        windows.obey("hv1", "");
        windows.node("HV1", WindowsNodeState.UP);
        cluster.ticks(3);
        return resume;
    }

    @Test
    void aDrainListsARoleFollowsItAndAsksForNoMove() {
        assertThat(preview(Requests.drain("hv1")).roles())
                .extracting(move -> move.step().group(), Plan.RoleMove::target)
                .containsExactly(tuple("r1 group", Optional.empty()));
        OperationId drain = beginDrain();
        assertThat(onlyRole(drain).state()).isEqualTo(StepState.WAITING);

        windows.role("r1", "HV1", RoleState.PENDING);
        cluster.newCoordinator().ticks(30);
        assertThat(onlyRole(drain).state()).isEqualTo(StepState.RUNNING);
        assertThat(orders("hv1")).isEmpty();

        windows.role("r1", "HV3", RoleState.ONLINE);
        windows.node("HV1", WindowsNodeState.DRAINED);
        assertThat(cluster.end(drain).message()).isEqualTo("1 of 1 moved");
        assertThat(onlyRole(drain).target()).contains(new NodeId("hv3"));
    }

    @Test
    void aPreviewSaysWhichRoleWindowsWouldSaveAndLeavesAnUnreadKindOpen() {
        windows.signals(read -> read.drainMove(DrainMove.SAVE));
        Plan saving = preview(Requests.drain("hv1"));
        assertThat(saving.roles()).extracting(Plan.RoleMove::kind).containsExactly(Optional.of(MoveKind.QUICK));
        assertThat(saving.notes()).anyMatch(note -> note.startsWith("Windows saves or stops r1"));

        windows.signals(read -> read.drainMove(DrainMove.UNKNOWN));
        Plan unread = preview(Requests.drain("hv1"));
        assertThat(unread.roles()).extracting(Plan.RoleMove::kind).containsExactly(Optional.empty());
        assertThat(unread.doubts())
                .extracting(Obstacle::why)
                .containsExactly("the settings for its moves have not been read");
    }

    @Test
    void aRoleThatCannotLeaveIsAProblemWhileAllNodesAreUp() {
        windows.possibleOwners("r1", "HV1");
        cluster.ticks(2);
        assertThat(FaultMessages.problems(windows.status()))
                .extracting(Fault::key, Fault::text)
                .containsExactly(tuple(
                        "node_undrainable/hv1",
                        "node hv1 cannot be drained: r1 would stay: HV1 is its only possible owner"));

        windows.role("r1", "HV1", RoleState.OFFLINE);
        cluster.ticks(2);
        assertThat(FaultMessages.problems(windows.status())).isEmpty();
    }

    @Test
    void aFailedDrainNamesTheRoleItsErrorAndTheLog() {
        OperationId drain = beginDrain();

        windows.answer(new RoleAnswer("r1 group", Optional.empty(), RoleAnswer.Course.STAYED, "error 21024"));
        windows.node("HV1", WindowsNodeState.DRAIN_FAILED);

        Operation ended = cluster.end(drain);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.message())
                .contains("r1 (its live migration failed: error 21024)", "Get-WinEvent -ComputerName HV1")
                .doesNotContain("Suspend-ClusterNode");
    }

    @Test
    void aRoleWithOneOwnerIsBlockedInThePreviewAndNamedInTheResult() {
        windows.possibleOwners("r1", "HV1");
        cluster.ticks(2);
        assertThat(preview(Requests.drain("hv1")).blocked())
                .extracting(obstacle -> obstacle.vm().orElseThrow().value(), Obstacle::why)
                .containsExactly(tuple("r1", "HV1 is its only possible owner"));

        OperationId drain = beginDrain();
        windows.node("HV1", WindowsNodeState.DRAIN_FAILED);

        assertThat(cluster.end(drain).message()).contains("r1 (HV1 is its only possible owner)");
    }

    @Test
    void aRoleThatGoesDownWithItsHostDoesNotCountAsMoved() {
        windows.awaitSettledCoordinator();
        OperationId drain = beginDrain();

        windows.node("HV1", WindowsNodeState.DOWN);
        windows.role("r1", "HV2", RoleState.ONLINE);

        assertThat(cluster.end(drain).message()).contains("it went down with hv1");
        assertThat(onlyRole(drain).state()).isEqualTo(StepState.CANCELLED);
    }

    @Test
    void aResumeWaitsForItsRoleAndAsksForItIfWindowsLeavesItAway() {
        drain();
        OperationId resume = resume(FailbackMode.IMMEDIATE);
        assertThat(orders("hv2")).as("Windows goes first").isEmpty();

        assertThat(awaitOrder("hv2").node()).isEqualTo("HV1");
        assertThat(cluster.operation(resume).state()).isEqualTo(OperationState.RUNNING);

        windows.role("r1", "HV1", RoleState.ONLINE);
        assertThat(cluster.end(resume).message()).isEqualTo("1 of 1 moved");
    }

    @Test
    void aLaterFailbackNeedsNoPauseAndIsRefusedOnceTheRoleIsHome() {
        drain();
        cluster.end(resume(FailbackMode.NONE));
        assertThat(RemedyText.of(Advice.of(cluster.view()))).anyMatch(text -> text.contains("drover node resume hv1"));

        OperationId later = cluster.begin(Requests.resume("hv1", FailbackMode.IMMEDIATE));
        awaitOrder("hv2");
        windows.role("r1", "HV1", RoleState.ONLINE);

        assertThat(cluster.end(later).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(RemedyText.of(Advice.of(cluster.ticks(2).view())))
                .noneMatch(text -> text.contains("drover node resume"));
        assertThat(cluster.refused(Requests.resume("hv1", FailbackMode.IMMEDIATE))
                        .why())
                .isEqualTo("it is not paused");
    }

    @Test
    void anEvacuationMovesOneRoleAtATimeAndGoesOnAskingForThePause() {
        windows.role("second", "HV1", RoleState.ONLINE);
        windows.role("stopped", "HV1", RoleState.OFFLINE);
        cluster.host("hv1").health(HealthLevel.CRITICAL);
        cluster.until(() -> !cluster.operations().isEmpty(), Duration.ofMinutes(2));
        OperationId evacuation = cluster.operations().firstKey();
        windows.obey("hv1", "degraded");

        RoleOrder first = awaitOrder("hv1");
        assertThat(awaitOrderAfterAnElection()).isEqualTo(first);
        windows.role("r1", first.node(), RoleState.ONLINE);
        cluster.ticks(2);
        windows.role("second", awaitOrder("hv1").node(), RoleState.ONLINE);

        assertThat(cluster.end(evacuation).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.operation(evacuation).message()).contains("2 of 3 moved", "stopped (it does not run");
        assertThat(cluster.ticks(200).operations()).hasSize(1);
        assertThat(WindowsDrains.order(cluster.view(), new NodeId("hv1"))).contains(WindowsOrder.drain(evacuation));
    }

    private RoleOrder awaitOrderAfterAnElection() {
        cluster.newCoordinator().ticks(20);
        return awaitOrder("hv1");
    }

    @Test
    void aPersonsDrainThatIsRefusedMovesNoRole() {
        OperationId drain = cluster.begin(Requests.drain("hv1"));
        windows.obey("hv1", "degraded");

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.FAILED);
        assertThat(onlyRole(drain).attempts()).isZero();
    }

    @Test
    void aRefusedMigrationFailsWithTheErrorAndTheCmdlet() {
        OperationId move = cluster.begin(Requests.migrateTo("R1", "hv3"));

        for (int i = 0; i < cluster.settings().attemptsPerStep(); i++) {
            windows.answer(
                    new RoleAnswer("r1 group", Optional.of(awaitOrder("hv1")), RoleAnswer.Course.REFUSED, "denied"));
            cluster.ticks(2);
        }

        assertThat(cluster.end(move).message()).isEqualTo("Windows refused its live migration to HV3: denied");
        assertThat(RemedyText.of(onlyRole(move).remedy()))
                .isEqualTo("Move-ClusterVirtualMachineRole -Name 'r1 group' -Node HV3 -MigrationType Live");
    }

    @Test
    void aCancelledMigrationIsNoLongerOrderedAndDoesNotClaimThatTheRoleStays() {
        OperationId move = cluster.begin(Requests.migrate("r1"));
        awaitOrder("hv1");
        assertThat(cluster.refused(Requests.cancel("r1")).why()).contains("only its Windows cluster can stop");

        cluster.ask(Requests.cancel(move));

        assertThat(orders("hv1")).isEmpty();
        assertThat(cluster.end(move).state()).isEqualTo(OperationState.CANCELLED);
        assertThat(onlyRole(move).message()).isEqualTo("Windows may still move it");
    }

    @Test
    void twoRolesWhoseVmsHaveOneNameAreNotToldApartByChance() {
        windows.twin("r1", "HV2");
        cluster.ticks(2);

        assertThat(cluster.refused(Requests.migrate("r1")).why()).contains("r1 group", "r1 twin");
    }

    @Test
    void aRoleIsMigratedOnlyLiveAndOnlyToAnOwnerThatIsUp() {
        windows.possibleOwners("r1", "HV1", "HV2");
        windows.node("HV2", WindowsNodeState.PAUSED);
        windows.role("r3", "HV3", RoleState.OFFLINE);
        cluster.ticks(2);

        assertThat(cluster.refused(Requests.migrate("r1")).why())
                .contains("hv2 is paused in its Windows cluster", "hv3 is not among its possible owners");
        assertThat(cluster.refused(Requests.migrateTo("r2", "hv1", MoveKind.QUICK))
                        .why())
                .contains("only live migrates");
        assertThat(cluster.refused(Requests.migrate("r3")).why()).contains("it is offline");
    }
}
