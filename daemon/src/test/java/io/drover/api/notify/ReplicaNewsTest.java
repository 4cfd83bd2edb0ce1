package io.drover.api.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.ReplicaPairModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.PowerCycle;
import io.drover.model.operation.OperationState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed host with replicated VMs is one message that asks for a decision, and the recovery is one more. */
class ReplicaNewsTest {
    private static final NodeId HV1 = new NodeId("hv1");

    private ReplicaPairModel pair = new ReplicaPairModel(3);
    private ClusterModel cluster = pair.cluster;
    private final ToldMessages told = new ToldMessages();

    /** Returns the messages of this time. */
    private List<String> pass(int seconds) {
        int before = told.texts.size();
        for (int i = 0; i < seconds; i += 2) {
            Instant now = cluster.ticks(2).now();
            told.see(pair.status(), now);
        }
        return List.copyOf(told.texts.subList(before, told.texts.size()));
    }

    private List<String> loseHost() {
        cluster.host("hv1").powerOff();
        return pass(60);
    }

    private void loseHostAndConfirm() {
        loseHost();
        cluster.ask(Requests.confirmDead("hv1", true));
        pass(4);
    }

    private List<String> recover(String... vms) {
        pair.failOver(vms);
        assertThat(pass(20)).isEmpty();
        pair.promote(vms);
        assertThat(pass(20)).isEmpty();
        pair.survey(vms);
        return pass(60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadHostAsksOnceForADecision(boolean hasDevice) {
        if (hasDevice) {
            cluster.device("hv1");
        }

        assertThat(loseHost())
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: a decision is needed for 2 VMs\n")
                .contains("do not fail over by themselves", "drover replica failover --node hv1")
                .contains(hasDevice ? "VM db is off" : "may still run it")
                .doesNotContain("waiting", "restarted");
        cluster.ask(Requests.confirmDead("hv1", true));
        assertThat(pass(300)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 900})
    void oneMessageTellsTheRecoveryHoweverLongTheDecisionTook(int seconds) {
        cluster.running(ReplicaPairModel.local("scratch", 1), "hv1").ticks(2);
        loseHostAndConfirm();
        pass(seconds);
        Instant safeUntil = cluster.now().plusSeconds(1).minus(ReplicaPairModel.DATA_AGE);

        assertThat(recover("app", "db"))
                .singleElement()
                .asString()
                .startsWith(
                        "CRITICAL: hv1 is down: 2 VMs recovered from replicas, 1 still down\n  still down: scratch\n")
                .contains("now running on hv2: app, db", "db may have lost the writes after " + safeUntil);
        assertThat(pass(700)).isEmpty();
    }

    @Test
    void aHostThatItsDeviceReportsOffNeedsNoConfirmationAndNoFurtherMessage() {
        cluster.device("hv1");
        loseHost();

        assertThat(recover("app", "db"))
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: 2 VMs recovered from replicas\n");
    }

    /** The survivor of two asks by itself, and has a coordinator again once ZooKeeper is forced. */
    private void loseOneOfTwoAndForceQuorum() {
        pair = new ReplicaPairModel(2);
        cluster = pair.cluster;
        cluster.host(HV1).powerOff();
        NodeId self = new NodeId("hv2");
        Fault question =
                CoordinatorFaults.withReplicasHere(CoordinatorFaults.cutOff(self), self, HV1, List.of(new VmId("db")));
        told.see(List.of(question), cluster.now());
        told.see(List.of(question), cluster.ticks(120).now());
        assertThat(told.texts).singleElement().asString().contains("a decision is needed");

        assertThat(pass(80)).isEmpty();
        cluster.ask(new Request.ForceQuorum(Requests.ADMIN, new TreeSet<>(List.of(HV1, self))));
        assertThat(pass(60)).isEmpty();
        assertThat(cluster.settings().forcedQuorum()).isPresent();
    }

    @Test
    void ofTwoHostsTheForcedQuorumIsToldWithTheRecoveryAndEndsWithTheReturn() {
        loseOneOfTwoAndForceQuorum();

        assertThat(recover("app", "db"))
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: 2 VMs recovered from replicas\n")
                .contains("The quorum is forced");

        List.of("app", "db").forEach(pair::leaveOldCopy);
        cluster.host(HV1).powerOn();
        assertThat(pass(200)).singleElement().asString().contains("OVER: hv1 is down", "OVER: The quorum is forced");
    }

    @Test
    void aForcedQuorumWithoutAFailoverIsToldAfterTenMinutes() {
        loseOneOfTwoAndForceQuorum();

        assertThat(pass(1200)).singleElement().asString().contains("a decision is needed", "The quorum is forced");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldCopyThatIsSavedIsNewsOnlyIfItHasRun(boolean hasRun) {
        loseHostAndConfirm();
        recover("app", "db");
        pair.leaveOldCopy("app");
        pair.leaveOldCopy("db", hasRun ? GuestState.RUNNING : GuestState.SAVED);
        cluster.host(HV1).powerOn();
        pass(8);
        pair.leaveOldCopy("db", GuestState.SAVED);

        assertThat(pass(1400))
                .filteredOn(text -> text.contains("The old copy of db has run, and is now saved"))
                .hasSize(hasRun ? 1 : 0);
    }

    @Test
    void aPartialRecoveryNamesWhatStillNeedsADecision() {
        loseHostAndConfirm();

        assertThat(recover("db"))
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: 1 VM recovered from its replica, 1 in need of a decision\n")
                .doesNotContain("app may have lost");
        assertThat(recover("app")).singleElement().asString().contains("2 VMs recovered from replicas");
    }

    @Test
    void aSlowRecoveryInASuspendedClusterIsStillOneMessage() {
        loseHostAndConfirm();
        cluster.ask(new Request.SuspendFailover(Requests.ADMIN, Optional.empty()));
        pass(30);
        pair.failOver("app", "db");

        assertThat(pass(300)).noneMatch(text -> text.contains("hv1 is down:"));
        pair.promote("app", "db");
        pair.survey("app", "db");
        assertThat(pass(60)).singleElement().asString().contains("2 VMs recovered from replicas");
    }

    @Test
    void highlyAvailableVmsAreCountedApart() {
        cluster.running("web", "hv1", 1).ticks(2);

        assertThat(loseHost())
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: 1 VM restarted, 2 in need of a decision\n");
    }

    @Test
    void aNewCoordinatorTellsTheSameLoss() {
        loseHostAndConfirm();
        recover("app", "db");
        List<String> news = pair.status().getNewsList();

        cluster.newCoordinator().ticks(10);
        assertThat(pair.status().getNewsList())
                .isEqualTo(news)
                .singleElement()
                .asString()
                .contains("the writes after");
    }

    @Test
    void aVmThatCannotRunOnItsLiveHostPointsToItsReplica() {
        cluster.host("hv1").vitals("db", Vitals.STALLED);

        assertThat(pass(60)).singleElement().asString().contains("drover replica failover db");
    }

    @Test
    void aFailoverThatALiveHostHasNotReleasedLosesNothing() {
        cluster.host("hv1").vitals("db", Vitals.STALLED);
        pass(60);
        OperationId failover = pair.failOver("db");
        pass(10);
        assertThat(cluster.step(failover, "db").startedAt()).isPresent();
        cluster.ask(Requests.cancel(failover));

        assertThat(pass(60)).noneMatch(text -> text.contains("recovered") || text.contains("may have lost"));
        assertThat(pair.status().getNewsList()).isEmpty();
    }

    private OperationId shutDownForPlannedFailover() {
        OperationId move = pair.failOverAsPlanned("db");
        pass(2);
        pair.obey();
        pass(10);
        assertThat(cluster.vm("db").phase()).isInstanceOf(Phase.Stopped.class);
        return move;
    }

    @Test
    void aSlowPlannedFailoverIsShownButNotTold() {
        OperationId move = shutDownForPlannedFailover();
        for (int call = 0; call < 8; call++) {
            pass(40);
            assertThat(pair.status().getProblemsList())
                    .hasSize(cluster.host("hv2").isExecuting(new VmId("db")) ? 0 : 1)
                    .allMatch(problem -> problem.contains("VM db") && problem.contains("has yet to start"));
            assertThat(pair.status().getNewsList()).isEmpty();
            pair.obey();
        }

        assertThat(cluster.view().operations().get(move).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.host("hv2").isExecuting(new VmId("db"))).isTrue();
        assertThat(told.texts).isEmpty();
    }

    @Test
    void aPlannedFailoverThatLosesItsSourceAsksForADecision() {
        shutDownForPlannedFailover();

        assertThat(loseHost())
                .singleElement()
                .asString()
                .startsWith("CRITICAL: hv1 is down: a decision is needed for 2 VMs\n");
    }

    @Test
    void aPlannedFailoverThatGetsNowhereIsTold() {
        shutDownForPlannedFailover();

        cluster.ticks(25 * 60);

        assertThat(pass(20)).anyMatch(text -> text.startsWith("CRITICAL: db is down"));
    }

    @Test
    void aHostThatDroverIsAboutToPowerOnNeedsNoDecision() {
        cluster.host("hv1").powerOff();
        cluster.ticks(60);
        cluster.put(
                cluster.node("hv1").withPowerCycle(Optional.of(new PowerCycle(cluster.now(), PowerCycle.Stage.OFF))));

        assertThat(pair.status().getVmsList()).noneMatch(vm -> vm.getCause().equals(Cause.DECISION_NEEDED.label()));
    }

    @Test
    void aVmWithoutAReplicaIsDownForAsLongAsItsDeviceReportsTheHostOff() {
        cluster.running(ReplicaPairModel.local("cad", 1), "hv3").device("hv3").ticks(2);
        cluster.host("hv3").powerOff();

        assertThat(pass(600))
                .singleElement()
                .asString()
                .contains("VM cad is off")
                .doesNotContain("may still run", "confirm-dead", "unknown", "decision");
    }
}
