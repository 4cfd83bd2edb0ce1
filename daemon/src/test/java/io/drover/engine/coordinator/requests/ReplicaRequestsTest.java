package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.TraitsCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaOrders;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.scheduling.targets.CopyChoices;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Replications;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.engine.coordinator.view.UnheardReplicas;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.ProofKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.CopyReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.platform.messages.RemedyText;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two VMs with local disks run on hv1, and hv2 has their replicas. The larger one, app, starts after db. */
class ReplicaRequestsTest {
    private static final NodeId HV1 = new NodeId("hv1");
    private static final VmSpec DB = local("db", 4);
    private static final VmSpec APP = local("app", 8).withStartAfter(List.of(DB.id()));
    private static final Replication STANDBY = Replication.unknown(ReplicationRole.STANDBY)
            .withState(ReplicationState.REPLICATING)
            .withStartAction(StartAction.START)
            .withDataAge(Optional.of(Duration.ofSeconds(40)));

    private final ClusterModel cluster = ClusterModel.of(3).host("hv2", 16);

    private static VmSpec local(String name, long gib) {
        return Specs.of(name, gib)
                .knownAs(name, "D:\\" + name + ".vmcx")
                .withProtectionLevel(ProtectionLevel.MOVED)
                .withUnleased(true)
                .withTraits(new VmTraits("hv1", 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), 0));
    }

    @BeforeEach
    void run() {
        cluster.settings(cluster.settings().upToDate()).running(DB, "hv1").running(APP, "hv1");
        Replication primary = STANDBY.withRole(ReplicationRole.PRIMARY);
        cluster.host("hv1")
                .offers(HostAbilities.UNKNOWN
                        .withComputer("hv1")
                        .withReplications(Map.of("DB", primary, "APP", primary.withStartAction(StartAction.NOTHING))));
        reportReplicas(STANDBY);
        cluster.ticks(25);
    }

    private void reportReplicas(Replication ofDb, ReplicaResult... results) {
        CopyReport copy = new CopyReport(GuestState.OFF, "R:\\replica.vmcx", ReplicationRole.STANDBY);
        HostAbilities sent = HostAbilities.UNKNOWN
                .withComputer("hv2")
                .withCopies(Set.of(DB.id(), APP.id()))
                .withCopyReports(Map.of(DB.id(), copy, APP.id(), copy))
                .withReplications(Map.of("DB", ofDb, "APP", STANDBY))
                .withReplicaResults(List.of(results));
        cluster.host("hv2").offers(TraitsCodec.fromProto(TraitsCodec.toProto(sent)));
        cluster.ticks(3);
    }

    private void loseHost() {
        cluster.host("hv1").powerOff();
        cluster.ticks(60);
    }

    private void loseHostAndConfirm() {
        loseHost();
        assertThat(cluster.ask(Requests.confirmDead("hv1", true))).isInstanceOf(Verdict.Accepted.class);
        cluster.ticks(2);
    }

    private static Request failover(Request.Context context) {
        return new Request.FailOverReplicas(context, List.of(), Optional.of(HV1), false);
    }

    private List<ReplicaRecovery> preview() {
        return ((Verdict.Planned) cluster.ask(failover(Requests.DRY_RUN)))
                .plan()
                .replicas();
    }

    private List<ObstacleKind> obstacles() {
        return preview().stream()
                .flatMap(each -> each.obstacles().stream())
                .map(Obstacle::kind)
                .toList();
    }

    /** Leaves out the delay of starts, which these hosts never carry out. */
    private List<ReplicaOrder> orders(String host) {
        return ReplicaOrders.due(
                        cluster::view,
                        cluster.view().vms(),
                        cluster.operations().values(),
                        cluster.host(host).report())
                .stream()
                .filter(order -> order.kind() != ReplicaOrder.Kind.DELAY_START)
                .toList();
    }

    @Test
    void aNewCoordinatorPreviewsTheOrderTheLossAndTheOldCopies() {
        loseHostAndConfirm();
        cluster.newCoordinator().ticks(2);

        List<ReplicaRecovery> preview = preview();

        assertThat(preview)
                .allMatch(ReplicaRecovery::isPossible)
                .extracting(each -> each.vm().id())
                .containsExactly(DB.id(), APP.id());
        assertThat(preview.get(0).replica().orElseThrow().safeUntil())
                .contains(cluster.now().minusSeconds(40));
        assertThat(preview.get(0).warnings())
                .singleElement()
                .asString()
                .contains("will start the old copy", "disconnect");
        assertThat(preview.get(1).warnings()).isEmpty();
    }

    @Test
    void anExpiredLeaseIsNotEnoughAndTheAlertNamesTheCommand() {
        loseHost();

        assertThat(cluster.node("hv1").proof()).isEqualTo(ProofKind.LEASE_EXPIRED);
        assertThat(obstacles()).containsOnly(ObstacleKind.NOT_CONFIRMED_OFF);
        assertThat(cluster.refused(failover(Requests.ADMIN)).why()).contains("not confirmed to be off");
        assertThat(Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty())
                        .problems())
                .filteredOn(problem -> problem.kind() == FaultKind.NODE_DOWN)
                .map(fault -> RemedyText.of(fault.toDo()))
                .singleElement()
                .asString()
                .contains("drover replica failover --node hv1");
    }

    @Test
    void aReplicaOnASilentHostIsStillTheTarget() {
        cluster.host("hv2").powerOff();
        cluster.ticks(60);

        assertThat(obstacles()).containsOnly(ObstacleKind.NO_REPLICA);
        assertThat(preview()).extracting(ReplicaRecovery::target).containsOnly(Optional.of(new NodeId("hv2")));
    }

    private void reportCopyOfApp(GuestState state, ReplicationRole role) {
        HostAbilities before =
                cluster.view().node(new NodeId("hv2")).orElseThrow().abilities();
        Map<VmId, CopyReport> copies = new HashMap<>(before.copyReports());
        copies.put(APP.id(), new CopyReport(state, "R:\\replica.vmcx", role));
        cluster.host("hv2").offers(before.withCopyReports(copies));
        cluster.ticks(3);
    }

    @Test
    void aRestoredCopyIsNoTarget() {
        reportCopyOfApp(GuestState.OFF, ReplicationRole.NONE);

        assertThat(preview())
                .extracting(ReplicaRecovery::target)
                .containsExactly(Optional.of(new NodeId("hv2")), Optional.empty());
    }

    @Test
    void aVmWhoseReplicaWasStartedByHandFailsItsStep() {
        loseHostAndConfirm();
        reportCopyOfApp(GuestState.RUNNING, ReplicationRole.PROMOTED);

        OperationId operation = cluster.begin(failover(Requests.ADMIN));

        assertThat(cluster.step(operation, "app").state()).isEqualTo(StepState.FAILED);
    }

    private List<FaultRemedy> remediesAfterFailoverOf(VmSpec vm) {
        cluster.begin(new Request.FailOverReplicas(Requests.ADMIN, List.of(vm.id()), Optional.empty(), false));
        cluster.ticks(2);
        return Diagnosis.of(cluster.view(), Validation.NONE, any -> Optional.empty()).problems().stream()
                .filter(problem -> problem.kind() == FaultKind.NODE_DOWN)
                .map(Fault::remedy)
                .toList();
    }

    @Test
    void theStatusWarnsAgainstStartingAHostWithAnUnpreparedOldCopy() {
        loseHostAndConfirm();

        assertThat(remediesAfterFailoverOf(APP)).containsExactly(FaultRemedy.FAIL_OVER_REPLICAS);
        assertThat(remediesAfterFailoverOf(DB)).containsExactly(FaultRemedy.KEEP_OLD_COPIES_OFF);
    }

    @Test
    void rolesExtendedReplicasAndUnexpectedStatesAreObstacles() {
        loseHostAndConfirm();

        reportReplicas(STANDBY.withIsClusterRole(true));
        assertThat(obstacles()).containsExactly(ObstacleKind.CLUSTER_ROLE);
        reportReplicas(STANDBY.withIsExtended(true).withIsExtendedReplica(true));
        assertThat(obstacles()).containsExactly(ObstacleKind.EXTENDED_REPLICATION);
        for (ReplicationState state : EnumSet.complementOf(EnumSet.of(
                ReplicationState.REPLICATING, ReplicationState.SUSPENDED, ReplicationState.RESYNCHRONIZING))) {
            reportReplicas(STANDBY.withState(state));
            assertThat(obstacles()).as("%s", state).containsExactly(ObstacleKind.REPLICA_NOT_READY);
        }
        assertThat(preview().get(1).warnings()).singleElement().asString().contains("starts after db");
    }

    @Test
    void anUnusualReplicaFailsOverWithAWarning() {
        loseHostAndConfirm();

        Map.of(
                        "paused", STANDBY.withState(ReplicationState.SUSPENDED),
                        "resynchronized", STANDBY.withState(ReplicationState.RESYNCHRONIZING),
                        "extended", STANDBY.withIsExtended(true))
                .forEach((word, replica) -> {
                    reportReplicas(replica);
                    assertThat(obstacles()).isEmpty();
                    assertThat(preview().get(0).warnings()).anyMatch(warning -> warning.contains(word));
                });
    }

    private String adviceForDb() {
        return RemedyText.of(preview().get(0).obstacles().get(0).remedy());
    }

    @ParameterizedTest
    @EnumSource(names = {"INITIAL_PENDING", "INITIAL_IN_PROGRESS", "ERROR", "RESYNC_REQUIRED", "RESYNC_SUSPENDED"})
    void theAdviceNamesNoCommandThatTheStateRulesOut(ReplicationState state) {
        loseHostAndConfirm();

        reportReplicas(STANDBY.withState(state));

        assertThat(adviceForDb()).isNotEmpty().doesNotContain("Start-VMFailover");
    }

    @Test
    void aForgottenTestFailoverIsAWarningAndThenRefusesWithItsRemedy() {
        reportReplicas(STANDBY.withHasTestCopy(true));
        assertThat(new Replications(cluster.view())
                        .of(cluster.vm("db"))
                        .orElseThrow()
                        .findings())
                .extracting(ReplicationAssessment.Finding::kind)
                .contains(ReplicationFindingKind.TEST_FAILOVER);

        loseHostAndConfirm();

        assertThat(obstacles()).containsExactly(ObstacleKind.TEST_FAILOVER);
        assertThat(adviceForDb()).isEqualTo("run on hv2: Get-VM -Id db | Stop-VMFailover");
    }

    @Test
    void aVmThatWorksIsSentToAPlannedFailover() {
        assertThat(obstacles()).containsOnly(ObstacleKind.NOT_CONFIRMED_OFF);
        assertThat(adviceForDb()).endsWith("drover vm migrate db --to hv2 --type restart");
    }

    @Test
    void aPlannedFailoverRefusesAReplicaThatIsTestedPausedOrExtended() {
        Replication sound = STANDBY.withAge(Optional.of(Duration.ofSeconds(10)));
        Replication primary = sound.withRole(ReplicationRole.PRIMARY).withIsReplicaServer(true);
        cluster.host("hv1").offers(HostAbilities.UNKNOWN.withComputer("hv1").withReplications(Map.of("DB", primary)));
        Request move = new Request.MigrateVm(Requests.ADMIN, DB.id(), Optional.of(new NodeId("hv2")), MoveKind.RESTART);

        reportReplicas(sound.withHasTestCopy(true));
        assertThat(cluster.refused(move).toString()).contains("test failover", "Stop-VMFailover");
        reportReplicas(sound.withState(ReplicationState.SUSPENDED));
        assertThat(cluster.refused(move).toString()).contains("paused", "Resume-VMReplication");
        reportReplicas(sound.withIsExtended(true));
        assertThat(cluster.refused(move).why()).contains("extended");
        reportReplicas(sound);
        assertThat(cluster.ask(move)).isInstanceOf(Verdict.Accepted.class);
    }

    private OperationId stopAndFailOver(VmSpec vm) {
        cluster.end(cluster.begin(Requests.stop(vm.id().value())));
        assertThat(preview()).noneMatch(ReplicaRecovery::isPossible);
        OperationId operation =
                cluster.begin(new Request.FailOverReplicas(Requests.ADMIN, List.of(vm.id()), Optional.empty(), false));
        cluster.ticks(10);
        return operation;
    }

    private void oldHostAnswers(ReplicaResult result) {
        HostAbilities before = cluster.view().node(HV1).orElseThrow().abilities();
        cluster.host("hv1").offers(before.withReplicaResults(List.of(result)));
        cluster.ticks(3);
    }

    @Test
    void aLiveHostKeepsItsVmUntilItHasConfirmedForThisOperationThatItIsOff() {
        OperationId operation = stopAndFailOver(APP);
        assertThat(orders("hv1")).containsExactly(ReplicaOrder.confirmOff(APP, operation));

        oldHostAnswers(ReplicaResult.success(ReplicaOrder.confirmOff(APP, new OperationId("0-1"))));
        assertThat(cluster.nodeOf("app")).isEqualTo("hv1");

        oldHostAnswers(ReplicaResult.success(ReplicaOrder.confirmOff(APP, operation)));
        assertThat(orders("hv2")).containsExactly(ReplicaOrder.failOver(APP));
    }

    @Test
    void aFailoverByHandIsAdvisedOnlyOnceTheLiveHostIsGivenUp() {
        OperationId operation = stopAndFailOver(APP);
        assertThat(RemedyText.of(cluster.step(operation, "app").remedy())).isEmpty();
        assertThat(cluster.step(operation, "app").attempts()).isZero();

        cluster.until(() -> cluster.operation(operation).state().isFinal(), Duration.ofMinutes(13));

        assertThat(cluster.step(operation, "app").state()).isEqualTo(StepState.FAILED);
        assertThat(RemedyText.of(cluster.step(operation, "app").remedy())).contains("Start-VMFailover");
    }

    @Test
    void anOldCopyWhoseStartActionCannotBeClearedDoesNotFailOver() {
        OperationId operation = stopAndFailOver(DB);
        assertThat(orders("hv1")).containsExactly(ReplicaOrder.prepare(DB));

        oldHostAnswers(new ReplicaResult(ReplicaOrder.prepare(DB), ReplicaResult.Outcome.FAILED, "no storage"));

        assertThat(cluster.end(operation).state()).isEqualTo(OperationState.FAILED);
        assertThat(RemedyText.of(cluster.step(operation, "db").remedy()))
                .contains("AutomaticStartAction", "Start-VMFailover");
        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");
    }

    @Test
    void theOriginalLosesItsStartActionAfterAFailoverByHand() {
        cluster.host("hv2").offers(withCopyOfDb("hv2", GuestState.RUNNING, ReplicationRole.PROMOTED));
        cluster.ticks(3);
        assertThat(orders("hv1")).as("during the conflict").containsExactly(ReplicaOrder.prepare(DB));

        cluster.ask(new Request.KeepVm(Requests.ADMIN, DB.id(), new NodeId("hv2")));
        cluster.host("hv1").forget("db");
        cluster.host("hv1").offers(withCopyOfDb("hv1", GuestState.OFF, ReplicationRole.PRIMARY));
        cluster.ticks(3);

        assertThat(cluster.vm("db").copyOn(HV1).map(OtherCopy::state)).contains(OtherCopy.State.OUTDATED);
        assertThat(orders("hv1")).as("once it is rejected").containsExactly(ReplicaOrder.prepare(DB));
    }

    private static HostAbilities withCopyOfDb(String host, GuestState state, ReplicationRole role) {
        return HostAbilities.UNKNOWN
                .withComputer(host)
                .withCopies(Set.of(DB.id()))
                .withCopyReports(Map.of(DB.id(), new CopyReport(state, "R:\\" + host + ".vmcx", role)))
                .withReplications(Map.of("DB", STANDBY.withRole(role)));
    }

    @Test
    void aVmThatDoesNotFitWithTheOthersIsLeftOut() {
        cluster.running("other", "hv2", 6);
        loseHostAndConfirm();
        assertThat(obstacles()).containsExactly(ObstacleKind.NO_MEMORY);

        OperationId operation = cluster.begin(failover(Requests.ADMIN));
        cluster.ticks(3);

        assertThat(cluster.step(operation, "app").state()).isEqualTo(StepState.FAILED);
        assertThat(cluster.nodeOf("app")).isEqualTo("hv1");
        assertThat(orders("hv2")).containsExactly(ReplicaOrder.failOver(DB));
    }

    @Test
    void aHostThatRejoinsJustBeforeTheWriteKeepsItsVms() {
        loseHostAndConfirm();
        OperationId operation = cluster.begin(failover(Requests.ADMIN));

        cluster.meanwhile(() -> cluster.joinAgain(HV1)).tick();
        cluster.meanwhile(() -> {});

        assertThat(cluster.end(operation).state()).isEqualTo(OperationState.FAILED);
        assertThat(cluster.nodeOf("db")).isEqualTo("hv1");
        assertThat(orders("hv2")).isEmpty();
    }

    @Test
    void neitherARefusalNorACancellationChangesTheRecordBack() {
        loseHostAndConfirm();
        OperationId operation = cluster.begin(failover(Requests.ADMIN));
        cluster.ticks(2);

        reportReplicas(
                STANDBY,
                new ReplicaResult(ReplicaOrder.failOver(DB), ReplicaResult.Outcome.REFUSED, "it is suspended"));
        cluster.ask(Requests.cancel(operation));

        assertThat(cluster.end(operation).steps())
                .extracting(OperationStep::state)
                .containsExactly(StepState.FAILED, StepState.CANCELLED);
        assertThat(VmStates.of(cluster.vm("db"), cluster.view()).cause()).isEqualTo(Cause.REPLICA_FAILOVER);
        assertThat(cluster.refused(Requests.start("db")).why()).contains("it is suspended");
        assertThat(orders("hv2")).containsExactly(ReplicaOrder.failOver(DB), ReplicaOrder.failOver(APP));
    }

    @Test
    void aHostTestsOneReplicaAtATimeAndTheResultsAreStored() {
        OperationId operation = cluster.begin(
                new Request.FailOverReplicas(Requests.ADMIN, List.of(DB.id(), APP.id()), Optional.empty(), true));
        cluster.ticks(2);
        assertThat(orders("hv2")).containsExactly(ReplicaOrder.test(DB, operation));

        reportReplicas(STANDBY, ReplicaResult.success(ReplicaOrder.test(DB, operation)));
        reportReplicas(
                STANDBY,
                new ReplicaResult(ReplicaOrder.test(APP, operation), ReplicaResult.Outcome.FAILED, "no heartbeat"));

        assertThat(cluster.end(operation).message()).isEqualTo("1 of 2 passed; left: app (no heartbeat)");
        assertThat(Stream.of("db", "app")
                        .map(vm -> cluster.vm(vm)
                                .replica()
                                .lastTest()
                                .orElseThrow()
                                .hasPassed()))
                .containsExactly(true, false);
    }

    @Test
    void aRecoveredVmDoesNotWaitForASilentExtendedReplica() {
        loseHostAndConfirm();
        ClusterView view = cluster.view();
        OtherCopy extended = new OtherCopy(new NodeId("hv3"), OtherCopy.State.IDLE, cluster.now())
                .withClearance(new OtherCopy.Clearance(0, true));
        VmRecord vm = cluster.vm("db");
        vm = vm.withSpec(vm.spec().withPrepareReplica(true))
                .withOtherCopies(List.of(vm.otherCopies().get(0), extended));

        VmRecord recovered =
                CopyChoices.failedOverTo(view, vm, Replicas.of(view, vm).get(0));

        assertThat(recovered.isReplicated()).isTrue();
        assertThat(UnheardReplicas.awaited(view, recovered)).isEmpty();
    }

    @Test
    void preparingAVmReachesBothCopies() {
        cluster.ask(Requests.set("db", "prepareReplica", "true"));

        assertThat(orders("hv1")).isEqualTo(orders("hv2")).containsExactly(ReplicaOrder.prepare(DB));
    }

    @Test
    void preparingAVmNeedsAThirdVoter() {
        ClusterModel pair = ClusterModel.of(2)
                .settings(cluster.settings())
                .running(DB, "hv1")
                .ticks(2);

        assertThat(pair.refused(Requests.set("db", "prepareReplica", "true")).why())
                .contains("needs 3 voters");
    }
}
