package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.CopyReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OtherCopy.State;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StoragePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The VM runs on hv1, and hv2 has a copy of it. */
class KeepRequestsTest {
    private static final VmId DB = new VmId("db");
    private static final NodeId HV1 = new NodeId("hv1");
    private static final NodeId HV2 = new NodeId("hv2");

    private final ClusterModel cluster = ClusterModel.of(3);

    @BeforeEach
    void run() {
        cluster.settings(cluster.settings().upToDate()).running("db", "hv1", 1).ticks(25);
    }

    private void reports(NodeId host, GuestState state, ReplicationRole role) {
        cluster.host(host)
                .offers(HostAbilities.UNKNOWN
                        .withComputer(host.value())
                        .withCopies(Set.of(DB))
                        .withCopyReports(Map.of(DB, new CopyReport(state, host + ".vmcx", role))));
        cluster.ticks(5);
    }

    private Optional<State> stateOn(NodeId host) {
        return cluster.vm("db").copyOn(host).map(OtherCopy::state);
    }

    private List<Fault> conflicts() {
        return Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty()).problems().stream()
                .filter(problem -> problem.kind() == FaultKind.CONFLICTING_COPY)
                .toList();
    }

    private static Request keep(NodeId host) {
        return new Request.KeepVm(Requests.ADMIN, DB, host);
    }

    @Test
    void aHostThatReportsLongAfterItHasJoinedGetsTimeToFindItsCopy() {
        reports(HV2, GuestState.OFF, ReplicationRole.PROMOTED);
        cluster.settings(
                cluster.settings().withFailover(cluster.settings().failover().suspended(Optional.empty(), "")));
        cluster.host(HV2).offers(HostAbilities.UNKNOWN).inContact(false).restartAgent();
        cluster.ticks(30);

        cluster.host(HV2).inContact(true);
        cluster.ticks(5);
        assertThat(stateOn(HV2)).contains(State.CONFLICTING);

        cluster.ticks(20);
        assertThat(stateOn(HV2)).isEmpty();
    }

    @Test
    void aTestRestoreIsNoProblemAndCannotBeKept() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.NONE);
        cluster.newCoordinator().ticks(5);

        assertThat(stateOn(HV2)).contains(State.TEST);
        assertThat(conflicts()).isEmpty();
        assertThat(cluster.refused(keep(HV2)).why()).contains("no conflicting copy");
    }

    @Test
    void aConflictNamesBothHostsAndRulesOutStartAndFailover() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);

        assertThat(conflicts()).flatExtracting(Fault::nodes).containsExactly(HV1, HV2);
        assertThat(cluster.refused(new Request.RestartVm(Requests.ADMIN, DB)).why())
                .contains("conflicting copy on hv2");
        assertThat(cluster.refused(new Request.StartVm(Requests.ADMIN, DB)).why())
                .contains("conflicting copy on hv2");
        assertThat(Validation.of(cluster.view()).failovers().get(DB).obstacle().map(Obstacle::kind))
                .contains(ObstacleKind.CONFLICTING_COPY);
    }

    @Test
    void aMoveDoesNotStopAVmThatCouldNotStartAgain() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);

        var _ = cluster.ask(
                new Request.MigrateVm(Requests.ADMIN, DB, Optional.empty(), MoveKind.RESTART, StoragePlan.NONE));
        cluster.ticks(10);

        assertThat(cluster.host(HV1).isExecuting(DB)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"SAVE", "SHUT_DOWN"})
    void aDrainDoesNotStopAVmThatCouldNotStartAgain(Immovable immovable) {
        cluster.put(cluster.vm("db").withSpec(Specs.fixed(cluster.vm("db").spec())));
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        Request.Drain drain = Requests.drain("hv1", immovable);

        assertThat(((Verdict.Planned) cluster.ask(Requests.as(Requests.DRY_RUN, drain)))
                        .plan()
                        .blocked())
                .extracting(Obstacle::kind)
                .containsExactly(ObstacleKind.CONFLICTING_COPY);
        assertThat(cluster.ask(drain)).isInstanceOf(Verdict.Accepted.class);
        cluster.ticks(20);

        assertThat(cluster.host(HV1).isExecuting(DB)).isTrue();
        assertThat(cluster.view().operations().values()).singleElement().satisfies(operation -> {
            assertThat(operation.state()).isEqualTo(OperationState.FAILED);
            assertThat(operation.step(DB).orElseThrow().message()).contains("conflicting copy on hv2");
        });
    }

    @Test
    void keepingAReplicaMakesItTheVmWithoutProtection() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);

        assertThat(((Verdict.Planned) cluster.ask(new Request.KeepVm(Requests.DRY_RUN, DB, HV2))).effects())
                .anyMatch(text -> text.contains("hv1, which is still running"));
        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");
        assertThat(cluster.ask(keep(HV2))).isInstanceOf(Verdict.Accepted.class);

        assertThat(cluster.nodeOf("db")).isEqualTo("hv2");
        assertThat(cluster.vm("db").spec().definition()).isEqualTo("hv2.vmcx");
        assertThat(cluster.vm("db").spec().protectionLevel()).isEqualTo(ProtectionLevel.MOVED);
        assertThat(stateOn(HV1)).contains(State.REJECTED);
        assertThat(stateOn(HV2)).isEmpty();
    }

    @Test
    void aRejectedCopyIsAProblemUntilItIsOff() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);

        assertThat(cluster.ask(keep(HV1))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.ticks(3).vm("db").isBlockedByCopy()).isFalse();
        assertThat(conflicts()).hasSize(1);

        reports(HV2, GuestState.OFF, ReplicationRole.PROMOTED);
        assertThat(conflicts()).isEmpty();
    }

    @Test
    void aHostThatIsDeadOrHasNoCopyCannotBeChosen() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        cluster.host(HV2).powerOff();
        cluster.newCoordinator().ticks(40);

        assertThat(cluster.refused(keep(HV2)).why()).contains("not reporting");
        assertThat(cluster.refused(keep(new NodeId("hv3"))).why()).contains("no copy");
        assertThat(stateOn(HV2)).contains(State.CONFLICTING);
    }

    @Test
    void cancellingTheFailoverOrDeletingTheCopyEndsTheConflict() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        reports(HV2, GuestState.OFF, ReplicationRole.STANDBY);
        assertThat(stateOn(HV2)).contains(State.IDLE);

        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        cluster.host(HV2).offers(HostAbilities.UNKNOWN);
        assertThat(cluster.ticks(25).vm("db").otherCopies()).isEmpty();
    }

    @Test
    void theRecordFollowsReversedReplication() {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        reports(HV2, GuestState.RUNNING, ReplicationRole.PRIMARY);
        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");

        reports(HV1, GuestState.OFF, ReplicationRole.STANDBY);

        assertThat(cluster.nodeOf("db")).isEqualTo("hv2");
        assertThat(conflicts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hv1, hv2", "hv2, hv1"})
    void aCopyThatTheOriginalHasOutlivedBlocksNothingButStillNeedsAChoice(String kept, String rejected) {
        reports(HV2, GuestState.RUNNING, ReplicationRole.PROMOTED);
        reports(HV2, GuestState.OFF, ReplicationRole.PROMOTED);

        assertThat(cluster.ticks(5).vm("db").isBlockedByCopy()).isFalse();
        assertThat(conflicts()).hasSize(1);
        assertThat(cluster.ask(keep(new NodeId(kept)))).isInstanceOf(Verdict.Accepted.class);
        assertThat(stateOn(new NodeId(rejected))).contains(State.REJECTED);
    }
}
