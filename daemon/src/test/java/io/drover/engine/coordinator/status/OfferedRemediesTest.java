package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.ActionRequests;
import io.drover.engine.coordinator.requests.Offers;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.VmFaults;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.platform.messages.RemedyText;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A status offers an action only where it helps, and says one thing about how a lost host comes back. */
class OfferedRemediesTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private static Diagnosis status(ClusterModel cluster) {
        return Diagnosis.of(cluster.view(), Validation.NONE, vm -> Optional.empty());
    }

    private static String toDo(ClusterModel cluster) {
        Diagnosis status = status(cluster);
        return Stream.concat(status.problems().stream(), status.news().stream())
                .map(fault -> fault.text() + ": " + RemedyText.of(fault.toDo()))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aHostThatWasResumedWithoutItsVmsOffersTheFailbackUntilTheyAreBack() {
        ClusterModel cluster = ClusterModel.of(3).running("SQL --old", "hv1", 4).ticks(25);
        cluster.end(cluster.begin(Requests.drain("hv1")));
        assertThat(status(cluster).nodeRemedies()).isEmpty();
        cluster.end(cluster.begin(Requests.resume("hv1", FailbackMode.POLICY)));

        assertThat(status(cluster).nodeRemedies().getOrDefault(HV1, Remedy.NONE).actions())
                .containsExactly(Action.failBack(HV1));

        OperationId failback =
                cluster.begin(ActionRequests.of(Action.failBack(HV1)).orElseThrow());
        assertThat(status(cluster).nodeRemedies()).as("while it runs").isEmpty();
        cluster.end(failback);
        assertThat(cluster.nodeOf("SQL --old")).isEqualTo("hv1");
        assertThat(status(cluster).nodeRemedies()).isEmpty();
    }

    @Test
    void aRefusedActionGivesWayToWhatHasToComeFirst() {
        ClusterModel cluster = ClusterModel.of(3).running("db", "hv1", 4).ticks(25);
        cluster.begin(new Request.StopCluster(Requests.ADMIN, Optional.empty()));

        Fault offered = new Offers(cluster.view()).of(VmFaults.vmKept(new VmId("db"), HV1));

        assertThat(offered.toDo().actions()).containsExactly(Action.of(ActionKind.START_CLUSTER));
    }

    @Test
    void noFailoverIsOfferedToReplicasInError() {
        ReplicaPairModel pair = new ReplicaPairModel(3);
        pair.cluster.host(HV1).powerOff();
        pair.cluster.ticks(60);
        assertThat(toDo(pair.cluster)).contains("a decision is needed", "drover replica failover db");

        Stream.of("app", "db").forEach(vm -> pair.replicaIs(vm, replica -> replica.withState(ReplicationState.ERROR)));
        pair.cluster.ticks(3);

        assertThat(toDo(pair.cluster))
                .contains("start the host")
                .doesNotContain("a decision is needed", "replica failover");
    }

    @Test
    void noFailoverIsOfferedForLaterToAHostWithoutRoom() {
        ReplicaPairModel pair = new ReplicaPairModel(3);
        pair.cluster.running(ReplicaPairModel.local("large", 14), "hv2");
        pair.cluster.host(HV1).powerOff();
        pair.cluster.ticks(60);

        assertThat(toDo(pair.cluster)).contains("Start the host").doesNotContain("replica failover");

        pair.cluster.end(pair.cluster.begin(Requests.stop("large")));
        assertThat(toDo(pair.cluster.ticks(3))).contains("drover replica failover db");
        pair.cluster.ask(Requests.confirmDead("hv1", false));
        pair.failOver("db");
    }

    @Test
    void aConfirmationIsOfferedForLaterUntilItIsGiven() {
        ClusterModel cluster = ClusterModel.of(3)
                .running(ReplicaPairModel.local("db", 4), "hv1")
                .ticks(25);
        Remedy confirmation = FaultRemedies.confirmDead("switch it off, then", HV1);
        assertThat(new Offers(cluster.view()).of(confirmation)).isEqualTo(confirmation);

        cluster.host(HV1).powerOff();
        cluster.ticks(60).ask(Requests.confirmDead("hv1", false));

        assertThat(new Offers(cluster.view()).of(confirmation)).isEqualTo(Remedy.NONE);
    }

    @Test
    void noUpdateIsOfferedThatWouldBeRefused() {
        ClusterModel cluster = ClusterModel.of(3).ticks(25);
        cluster.begin(new Request.StopCluster(Requests.ADMIN, Optional.empty()));

        Fault missed = Fault.of(FaultKind.UPDATE_MISSED, HV1, "hv1 has missed an update");

        assertThat(missed.toDo().actions()).contains(Action.of(ActionKind.START_UPDATE));
        assertThat(new Offers(cluster.view()).of(missed).toDo().actions())
                .containsExactly(Action.of(ActionKind.DISMISS_UPDATE, HV1));
    }

    @ParameterizedTest
    @EnumSource(names = {"START", "NOTHING"})
    void afterAForcedQuorumThereIsOneWayToStartTheLostHost(StartAction ofDb) {
        ReplicaPairModel pair = new ReplicaPairModel(2);
        ClusterModel cluster = pair.cluster;
        pair.primaryIs("db", primary -> primary.withStartAction(ofDb));
        cluster.ticks(5).host(HV1).powerOff();
        cluster.ticks(200).ask(new Request.ForceQuorum(Requests.ADMIN, new TreeSet<>(List.of(HV1, new NodeId("hv2")))));
        cluster.ticks(60);
        pair.failOver("app", "db");
        cluster.ticks(20);
        pair.promote("app", "db");
        cluster.ticks(20);
        pair.survey("app", "db");
        cluster.ticks(60);

        String disconnected = "disconnect that host";
        String connected = "can reach this";
        assertThat(toDo(cluster))
                .contains("the quorum is", ofDb == StartAction.START ? disconnected : connected)
                .doesNotContain("it rejoins by itself", ofDb == StartAction.START ? connected : disconnected);
    }
}
