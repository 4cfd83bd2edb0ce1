package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import io.drover.cli.output.Quantities;
import io.drover.model.problem.ObstacleKind;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.ConfirmNodeDeadRequest;
import io.drover.proto.v1.FailOverReplicasRequest;
import io.drover.proto.v1.GetQuorumRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HostScript;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.Obstacle;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.ReplicaTest;
import io.drover.proto.v1.StepState;
import io.drover.proto.v1.TestReplicasRequest;
import io.drover.proto.v1.WatchOperationResponse;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ReplicaCommandTest {
    private static final ReplicaRecovery DC = replica("dc1")
            .setStartAction("nothing")
            .setSafeUntil(ago(95))
            .setLastTest(ReplicaTest.newBuilder().setAt(ago(3600)).setPassed(true))
            .build();
    private static final ReplicaRecovery WEB =
            replica("web1").addWarnings("its replica has no network").build();
    private static final ReplicaRecovery TOO_LARGE = WEB.toBuilder()
            .setVm("sql1")
            .addObstacles(Obstacle.newBuilder()
                    .setKind("no_memory")
                    .setWhy("hv2 lacks memory")
                    .setRemedy("stop other VMs"))
            .build();
    private static final ReplicaRecovery UNREPLICATED = replica("tmp1")
            .clearTarget()
            .clearCopyAge()
            .addObstacles(Obstacle.newBuilder().setKind("no_replica").setWhy("it has no replica"))
            .build();

    private final GetStatusResponse.Builder status =
            GetStatusResponse.newBuilder().setAt(ago(0));
    private FakeCluster cluster;
    private Run run;

    private static ReplicaRecovery.Builder replica(String vm) {
        return ReplicaRecovery.newBuilder()
                .setVm(vm)
                .setSource("hv1")
                .setTarget("hv2")
                .setMemory(1L << 30)
                .setCopyAge(Quantities.toProto(Duration.ofSeconds(65)))
                .setStartAction("start_if_running");
    }

    private static Timestamp ago(int seconds) {
        return Timestamp.newBuilder()
                .setSeconds(Samples.NOON.getEpochSecond() - seconds)
                .build();
    }

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        status.addNodesBuilder().setName("hv1").getDrainBuilder().setPossible(true);
        for (ReplicaRecovery each : List.of(DC, WEB, TOO_LARGE)) {
            status.addVmsBuilder().setName(each.getVm()).setReplicaRecovery(each);
        }
        cluster = new FakeCluster().status(status.build());
        run = new Run(home).agents(cluster.address());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Run.Result drover(int exit, String line) {
        Run.Result result = run.drover(line.split(" "));
        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exit);
        return result;
    }

    private List<FailOverReplicasRequest> failovers() {
        return cluster.requests(FailOverReplicasRequest.class).stream()
                .filter(request -> !request.getContext().getDryRun())
                .toList();
    }

    @Test
    void thePreviewShowsLossesObstaclesAndEachWarningOnce() throws IOException {
        cluster.replicas(DC, WEB, TOO_LARGE, UNREPLICATED);

        Golden.assertOutput(
                "replica-failover.txt",
                drover(3, "replica failover --node hv1 --dry-run").out());
        assertThat(failovers()).isEmpty();
    }

    private void loseQuorum() {
        cluster.status(status.setHealth(ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR)
                .setKnownAt(ago(50))
                .addProblems("hv2 has no contact with hv1")
                .build());
    }

    @Test
    void withoutQuorumThePreviewStillShowsTheLoss() {
        loseQuorum();

        Run.Result result = drover(4, "replica failover dc1 --dry-run");

        assertThat(result.err())
                .contains("dc1", "(1 min 35 s ago)", "drover quorum force")
                .doesNotContain("web1");
    }

    @Test
    void withoutQuorumAListSaysHowOldItIs() {
        loseQuorum();

        Run.Result result = drover(0, "vm list");

        assertThat(result.out()).contains("dc1", "web1", "sql1");
        assertThat(result.err()).contains("of 50 s ago");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vm list",
                "node list",
                "vm show dc1",
                "replica reversal",
                "node confirm-dead hv1 --reason off -y"
            })
    void anAgentThatKnowsNothingDoesNotAnswerThatThereIsNothing(String command) {
        cluster.status(GetStatusResponse.newBuilder()
                .setHealth(ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR)
                .build());

        assertThat(drover(4, command).out()).isEmpty();
    }

    @Test
    void theReversalPrintsEachHostsScriptInOrder() {
        assertThat(drover(0, "replica reversal").out()).contains("no VM waits");
        status.getVmsBuilder(0).getReplicationBuilder().addFindingsBuilder().setKind("not_reversed");
        cluster.status(status.build());
        assertThat(drover(3, "replica reversal").err()).contains("there is no script for dc1");

        status.addNodesBuilder()
                .addReversal(HostScript.newBuilder().setHost("hv1").addLines("first"))
                .addReversal(HostScript.newBuilder().setHost("hv2").addLines("second"));
        cluster.status(status.build());

        assertThat(drover(0, "replica reversal").out().lines())
                .containsSubsequence("# On hv1:", "first", "# On hv2:", "second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-y", "dc1 --node hv1 -y", "dc9 -y", "--node hv1"})
    void anUnclearOrUnconfirmedFailoverIsNotSent(String arguments) {
        drover(2, "replica failover " + arguments);

        assertThat(failovers()).isEmpty();
    }

    @Test
    void aPlainYesDoesNotConfirmAFailover() {
        cluster.replicas(DC);
        run.atTerminal("y");

        assertThat(drover(1, "replica failover dc1").err()).containsSubsequence("writes after", "type failover");
        assertThat(failovers()).isEmpty();
    }

    @Test
    void onlyTheVmsThatWereConfirmedFailOver() {
        cluster.replicas(DC, WEB, TOO_LARGE);
        run.atTerminal("failover");

        assertThat(drover(1, "replica failover --node hv1 --reason fire").err()).contains("left out: sql1");
        assertThat(failovers()).singleElement().satisfies(request -> {
            assertThat(request.getVmsList()).containsExactly("dc1", "web1");
            assertThat(request.getNode()).isEmpty();
            assertThat(request.getContext().getReason()).isEqualTo("fire");
        });
    }

    private void hostIsNotConfirmedOff() {
        cluster.replicas(DC.toBuilder()
                .addObstacles(Obstacle.newBuilder()
                        .setKind(ObstacleKind.NOT_CONFIRMED_OFF.label())
                        .setWhy("it may run"))
                .build());
    }

    @Test
    void yesAloneConfirmsNoHostDead() {
        hostIsNotConfirmedOff();

        drover(3, "replica failover --node hv1 --yes --reason unplugged");

        assertThat(cluster.requests(ConfirmNodeDeadRequest.class)).isEmpty();
        assertThat(failovers()).isEmpty();
    }

    @Test
    void oneCommandConfirmsTheHostDeadAndFailsOver() {
        hostIsNotConfirmedOff();
        cluster.replicas(DC);

        assertThat(drover(0, "replica failover --node hv1 --yes --confirm-dead --reason unplugged")
                        .err())
                .contains("confirm that this node is powered off");

        assertThat(cluster.requests(ConfirmNodeDeadRequest.class))
                .filteredOn(request -> !request.getContext().getDryRun())
                .hasSize(1);
        assertThat(failovers()).hasSize(1);
    }

    @Test
    void aPreviewThatHasChangedIsShownAnew() {
        cluster.replicas(DC).replicas(DC.toBuilder().setTarget("hv3").build());
        run.atTerminal("failover");

        assertThat(drover(1, "replica failover dc1").err())
                .containsSubsequence("hv2", "has changed since the preview", "hv3");
        assertThat(failovers()).isEmpty();
    }

    @Test
    void aHostsVmsWithoutAReplicaAreListedButAreNoFailure() throws IOException {
        cluster.replicas(DC, UNREPLICATED);

        String json = drover(0, "replica failover --node hv1 -y -o json").out();

        assertThat(new ObjectMapper()
                        .readTree(json)
                        .at("/replicas/1/obstacles/0/kind")
                        .asString())
                .isEqualTo("no_replica");
        assertThat(failovers()).extracting(FailOverReplicasRequest::getNode).containsExactly("hv1");
    }

    @Test
    void nothingIsSentIfEveryVmIsBlocked() {
        cluster.replicas(TOO_LARGE);

        assertThat(drover(3, "replica failover sql1 -y").out()).contains("stop other VMs");
        assertThat(failovers()).isEmpty();
    }

    @Test
    void withoutACoordinatorTheErrorLeadsThroughForcingQuorum() {
        cluster.status(GetStatusResponse.newBuilder()
                        .setHealth(ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR)
                        .build())
                .atNext(GetQuorumRequest.class);
        for (int attempt = 0; attempt < 20; attempt++) {
            cluster.refuse(
                    Status.UNAVAILABLE, ProblemKind.PROBLEM_KIND_NO_COORDINATOR, "no coordinator", "hv1 is away");
        }

        assertThat(drover(4, "replica failover dc1 -y --timeout 3s").err())
                .containsSubsequence("hv1 is away", "off", "drover quorum force", "again");
    }

    @Test
    void withoutAMajorityOfVotersTheErrorLeadsThroughForcingQuorum() {
        status.getQuorumBuilder().setSpare(-1);
        cluster.status(status.build()).replicas(TOO_LARGE);

        assertThat(drover(4, "replica failover --node hv1 -y").err()).contains("drover quorum force");
    }

    @Test
    void aFailedTestIsReportedAndNotCalledARestart() {
        OperationRecord test = OperationRecord.newBuilder()
                .setId("1-1")
                .setKind(OperationKind.OPERATION_KIND_REPLICA_TEST)
                .setState(OperationState.OPERATION_STATE_FAILED)
                .addSteps(OperationStep.newBuilder()
                        .setVm("dc1")
                        .setKind(MoveKind.MOVE_KIND_RESTART)
                        .setSource("hv1")
                        .setTarget("hv2")
                        .setState(StepState.STEP_STATE_FAILED)
                        .setMessage("no heartbeat"))
                .build();
        cluster.replicas(DC)
                .operation(test)
                .pictures(WatchOperationResponse.newBuilder().setOperation(test).build());

        Run.Result result = drover(1, "replica test dc* --wait");

        assertThat(result.out()).containsPattern("dc1 +Failed +hv2 +no heartbeat");
        assertThat(result.err()).contains("replica test failed").doesNotContainIgnoringCase("restart");
        assertThat(cluster.requests(TestReplicasRequest.class).get(1).getVmsList())
                .containsExactly("dc1");
    }

    @Test
    void validateAndVmShowSayWhatCouldBeRecovered() throws IOException {
        assertThat(drover(0, "validate").out())
                .contains("if hv1 is lost, 2 of 3 VMs", "not enough memory for all")
                .containsPattern("dc1 +yes +hv2 +1 GiB +1 min 5 s ago +passed")
                .containsPattern("sql1 +no .* never");
        assertThat(drover(0, "validate dc1 web1").out()).contains("they fit together");
        assertThat(drover(0, "vm show dc1").out()).contains("from its replica on hv2", "(1 min 35 s ago)", "stays off");

        JsonNode host =
                new ObjectMapper().readTree(drover(0, "validate -o json").out()).at("/replicaRecovery/0");
        assertThat(host.get("fitTogether").asBoolean()).isFalse();
        assertThat(host.get("vms")).hasSize(3);
    }

    @Test
    void confirmingThatAHostIsOffNamesTheNextCommand() {
        status.getNodesBuilder(0).addVms("dc1");
        cluster.status(status.build());

        assertThat(drover(0, "node confirm-dead hv1 --reason fire -y").err())
                .contains("drover replica failover --node hv1");
    }
}
