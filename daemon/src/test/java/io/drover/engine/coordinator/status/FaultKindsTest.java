package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.scheduling.AffinityRulesFixture;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.VoterPath;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.LegacyMessages;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks which problems the engine finds. */
class FaultKindsTest extends AffinityRulesFixture {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("vm1", "hv3", 4).ticks(2);

    private Diagnosis diagnosis() {
        return Diagnosis.of(cluster.view(), Validation.of(cluster.view()), vm -> Optional.empty());
    }

    private List<String> faults() {
        List<Fault> problems = diagnosis().problems();
        // Commands and agents up to 0.3.0 know a problem only by its sentence.
        assertThat(problems)
                .allSatisfy(fault ->
                        assertThat(LegacyMessages.fault(fault.text()).key()).isEqualTo(fault.key()));
        return problems.stream().map(Fault::key).toList();
    }

    @Test
    void aLostNodeNamesItsCauseItsVmsAndItsRemedy() {
        cluster.host("hv3").powerOff();
        cluster.until(() -> faults().contains("node_down/hv3"), Duration.ofMinutes(1));
        assertThat(diagnosis().problems())
                .extracting(Fault::key, Fault::nodes, Fault::vms, Fault::remedy)
                .containsExactly(
                        tuple("node_down/hv3", List.of(), List.of(new VmId("vm1")), FaultRemedy.CHECK_HOST),
                        tuple("vm_unmonitored/vm1", List.of(new NodeId("hv3")), List.of(), FaultRemedy.EXPLAIN_VM));

        cluster.ticks(30);
        assertThat(diagnosis().problems())
                .extracting(Fault::key, Fault::cause, Fault::vms, Fault::remedy)
                .contains(tuple("node_down/hv3", Cause.HOST_DOWN, List.of(), FaultRemedy.START_HOST));
    }

    @Test
    void lostNodeIsOneFaultFromSilenceToProof() {
        assertThat(faults()).isEmpty();
        cluster.host("hv3").powerOff();
        cluster.until(() -> faults().contains("node_down/hv3"), Duration.ofMinutes(1));
        assertThat(faults()).containsExactlyInAnyOrder("node_down/hv3", "vm_unmonitored/vm1");

        cluster.ticks(30);
        assertThat(faults()).containsExactlyInAnyOrder("quorum_at_risk/", "node_down/hv3");
    }

    @Test
    void aVmThatWaitsOnItsNewHostStillNamesTheOneThatItWentDownWith() {
        VmRecord vm = cluster.view().vms().values().iterator().next();
        Instant now = cluster.view().now();
        VmRecord failedOver = vm.withFailure(VmFailure.failover(now, new NodeId("hv1"), 0));
        VmStates.Condition waits =
                new VmStates.Condition(VmState.OFF, Cause.HELD_UP, "waiting for the file server", true);

        assertThat(VmProblems.of(failedOver, waits, now, cluster.view())
                        .orElseThrow()
                        .nodes())
                .containsExactly(new NodeId("hv3"), new NodeId("hv1"));
    }

    @Test
    void aCrashIsToldForTenMinutesButIsNoProblem() {
        VmRecord vm = cluster.view().vms().values().iterator().next();
        Instant at = cluster.view().now();
        cluster.put(vm.withFailure(VmFailure.failover(at, new NodeId("hv1"), 0)))
                .ticks(2);
        assertThat(news()).singleElement().asString().startsWith("failover/hv1@");

        cluster.put(vm.withFailure(new VmFailure(at, new NodeId("hv3"), "was found not running")))
                .ticks(2);
        assertThat(news()).containsExactly("vm_restarted/vm1");
        assertThat(faults()).isEmpty();

        cluster.until(() -> news().isEmpty(), Duration.ofMinutes(11));
        assertThat(cluster.view().now()).isAfterOrEqualTo(at.plus(Duration.ofMinutes(10)));
    }

    private List<String> news() {
        return diagnosis().news().stream().map(Fault::key).toList();
    }

    @Test
    void theEndOfARollingUpdateRunIsNewsForTenMinutes() {
        RollingUpdate ended = new RollingUpdate(
                1,
                "",
                List.of(),
                RollingUpdate.Stage.WAITING,
                0,
                List.of(new NodeId("hv1")),
                Map.of(),
                false,
                0,
                Optional.empty());
        cluster.ask(new Request.SetRollingUpdate(Requests.ADMIN, ended));

        assertThat(news()).singleElement().asString().startsWith("maintenance_ended/2030-01-01T");
        assertThat(faults()).isEmpty();
        cluster.until(() -> news().isEmpty(), Duration.ofMinutes(11));
    }

    @Test
    void aStoppedClusterIsOneProblemThatWakesNobody() {
        cluster.settings(cluster.settings().upToDate());
        cluster.begin(new Request.StopCluster(Requests.ADMIN, Optional.empty()));
        cluster.ticks(5);
        assertThat(faults()).containsExactly("cluster_stopped/");

        cluster.host("hv3").powerOff();
        cluster.ticks(30);
        assertThat(faults()).containsExactlyInAnyOrder("cluster_stopped/", "quorum_at_risk/", "node_away/hv3");
    }

    @ParameterizedTest
    @EnumSource(names = {"SAVE", "SHUT_DOWN"})
    void aVmThatWaitsForItsDrainedHostWakesNobody(Immovable choice) {
        cluster.settings(cluster.settings().upToDate())
                .running(Specs.fixed(Specs.of("old", 4)), "hv3")
                .ticks(2);
        Operation drain = cluster.end(cluster.begin(Requests.drain("hv3", choice)));
        cluster.host("hv3").powerOff();
        cluster.ticks(30);

        assertThat(drain.message()).isEqualTo("1 of 2 moved; staying: old");
        assertThat(faults()).containsExactlyInAnyOrder("quorum_at_risk/", "node_away/hv3", "vm_kept/old");
    }

    @Test
    void aDrainedNodeThatGoesAwayWakesNobody() {
        cluster.end(cluster.begin(Requests.drain("hv3")));
        cluster.host("hv3").powerOff();

        for (int second = 0; second < 30; second++) {
            assertThat(faults()).doesNotContain("node_down/hv3");
            cluster.tick();
        }
        assertThat(faults()).containsExactlyInAnyOrder("quorum_at_risk/", "node_away/hv3");
    }

    @Test
    void theSpareRoomIsMissedOnlyWhileAllNodesAreUp() {
        with(cluster, PlacementPolicy.DEFAULTS.withSpareHosts(1))
                .running("a", "hv1", 40)
                .running("b", "hv2", 40)
                .ticks(2);
        assertThat(faults()).isEmpty();

        cluster.running("c", "hv3", 30).ticks(2);
        assertThat(faults()).containsExactly("no_spare_room/", "vm_unsafe/a", "vm_unsafe/b", "vm_unsafe/c");

        cluster.ask(Requests.drain("hv3"));
        assertThat(faults()).doesNotContain("no_spare_room/");
    }

    @Test
    void theQuorumNamesARackThatItWouldNotSurvive() {
        Rack left = new Rack("left", "", List.of(new NodeId("hv1"), new NodeId("hv2")), 0, 0);
        with(cluster, PlacementPolicy.DEFAULTS.withRacks(Racks.of(List.of(left))));
        assertThat(QuorumView.of(cluster.view()).text()).endsWith("the loss of rack left stops the cluster");

        with(
                cluster,
                PlacementPolicy.DEFAULTS.withRacks(Racks.of(List.of(left.withNodes(List.of(new NodeId("hv1")))))));
        assertThat(QuorumView.of(cluster.view()).text()).doesNotContain("rack");
    }

    @Test
    void quorumIsLostAndForced() {
        cluster.host("hv2").powerOff();
        cluster.host("hv3").powerOff();
        cluster.ticks(30);
        assertThat(faults()).contains("no_quorum/");

        cluster.ask(new Request.ForceQuorum(new Request.Context("admin", "fire", false, ""), NodeId.setOf(List.of())));
        cluster.ticks(2);
        assertThat(faults()).contains("quorum_forced/");
    }

    @Test
    void fencingWaitsAfterTheCoordinatorWasCutOff() {
        cluster.host("hv2").cut(true);
        cluster.host("hv3").cut(true);
        cluster.ticks(10).host("hv2").cut(false);
        cluster.ticks(2);

        assertThat(faults()).contains("fencing_on_hold/");
    }

    @Test
    void nodesInTrouble() {
        cluster.host("hv4", 64).ticks(10);
        for (int i = 0; i < 3; i++) {
            cluster.host("hv1").powerOff();
            cluster.ticks(15).host("hv1").powerOn();
            cluster.ticks(15);
        }
        cluster.host("hv2").health(HealthLevel.WARNING);
        cluster.unreadable("vms/vm1").ticks(1).end(cluster.begin(Requests.drain("hv3")));

        assertThat(faults())
                .containsExactlyInAnyOrder(
                        "node_quarantined/hv1", "node_unhealthy/hv2", "drain_failed/hv3", "unreadable_record/vms/vm1");
    }

    @Test
    void vmsAndRulesInTrouble() {
        with(cluster.running("vm2", "hv3", 4), apart("vm1", "vm2"))
                .put(VmRecord.added(Specs.of("huge", 4000), DesiredState.RUNNING))
                .put(VmRecord.added(Specs.of("bad", 4), DesiredState.RUNNING).withFailed(true));

        assertThat(faults()).containsExactlyInAnyOrder("rule_broken/SEPARATE-vm1-vm2", "vm_down/huge", "vm_down/bad");
    }

    @Test
    void nodeThatIsTooOld() {
        cluster.host("hv2").runsVersion("0.1.0");
        cluster.ticks(1);

        assertThat(faults()).containsExactly("node_too_old/hv2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the clock of node hv1 is 2h behind that of most voters | clock_skew/hv1
            the cluster is disarmed (node hv1 is down): all is off | disarmed/
            there is no coordinator: this is what is stored        | no_coordinator/
            VM SQL Server 01 is failed: it is off: really          | vm_down/SQL Server 01
            the moon is 3 days late                                | other/the moon is
            42                                                     | other/
            """)
    void sentencesOfOlderCoordinators(String sentence, String key) {
        assertThat(LegacyMessages.fault(sentence).key()).isEqualTo(key);
    }

    @Test
    void textIsOneShortLine() {
        assertThat(Fault.of(FaultKind.OTHER, "", "a\r\nb\u001b" + "c".repeat(900))
                        .line())
                .startsWith("a  b c")
                .hasSize(500);
    }

    @Test
    void aBrokenWayIsAProblemWhileBothEndsAreHeard() {
        cluster.host("hv1").reachesNot(new VoterPath(new NodeId("hv2"), "10.0.1.2:7443"));
        cluster.ticks(1);
        assertThat(faults()).containsExactly("path_broken/hv1 to hv2 at 10.0.1.2:7443");

        cluster.host("hv2").powerOff();
        cluster.ticks(10);

        assertThat(faults()).noneMatch(fault -> fault.startsWith("path_broken"));
    }

    @Test
    void aTargetThatItsSenderDoesNotReachIsAProblem() {
        cluster.host("hv1").cannotNotify(Map.of("oncall", "554 closed"));
        cluster.ticks(1);
        assertThat(ClusterProblems.ofAlerts(cluster.view()))
                .extracting(Fault::key, Fault::text)
                .containsExactly(tuple("alerts_undelivered/oncall", "hv1 cannot deliver alerts to oncall: 554 closed"));

        cluster.host("hv1").cannotNotify(Map.of());
        cluster.ticks(1);
        assertThat(faults()).isEmpty();
    }

    @Test
    void aColdStartNeedsOneDomainControllerOutsideTheCluster() {
        cluster.running("DC01", "hv1", 2).running("corp-dc02", "hv2", 2).running("dc030", "hv2", 2);
        cluster.host("hv1").logsInAt("dc01.corp.example", "dc02.corp.example", "dc03.corp.example");
        cluster.ticks(2);
        assertThat(faults()).isEmpty();

        cluster.host("hv1").logsInAt("dc01.corp.example", "dc02.corp.example");
        cluster.ticks(1);

        assertThat(faults()).containsExactly("no_cold_start/");
    }

    @Test
    void spareRoomThatADrainHasTakenIsToldButNoProblem() {
        cluster.settings(cluster.settings().with(Map.of("placement.spareHosts", "1")))
                .running("big1", "hv1", 40)
                .running("big2", "hv2", 40)
                .ticks(2);
        assertThat(StatusResponses.of(cluster.view(), key -> Optional.empty()).getAdviceList())
                .noneMatch(advice -> advice.contains("spare capacity"));

        cluster.end(cluster.begin(Requests.drain("hv3")));

        assertThat(StatusResponses.of(cluster.view(), key -> Optional.empty()).getAdviceList())
                .anyMatch(advice -> advice.contains("the spare capacity is in use"));
        assertThat(faults()).doesNotContain("no_spare_room/");
    }

    @Test
    void settingsOfAnEarlierReleaseAreAdvisedAgainstButNoProblem() {
        assertThat(StatusResponses.of(cluster.view(), key -> Optional.empty()).getAdviceList())
                .satisfiesExactly(
                        lease -> assertThat(lease).contains("more than 1s250ms", "lease.toleratedInterruption=10s"),
                        faults -> assertThat(faults).contains("fatal hardware error", "health.emptyOnFault=true"));
        assertThat(faults()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hv1 hv2 hv1, 5, true", "hv1 hv2, 5, false", "hv1 hv1 hv1, 5, false", "hv1 hv2 hv1, 61, false"})
    void aGuestUnderWhichSeveralHostsHaveFailedIsNamedButIsNoProblem(String hosts, int minutesAgo, boolean isNamed) {
        Instant at = cluster.now().minus(Duration.ofMinutes(minutesAgo));
        for (String host : hosts.split(" ", -1)) {
            cluster.put(cluster.vm("vm1").withFailure(VmFailure.failover(at, new NodeId(host), 0)));
        }

        assertThat(VmStates.of(cluster.vm("vm1"), cluster.view()).message().contains("hv1, hv2, hv1"))
                .isEqualTo(isNamed);
        assertThat(FailureHistory.suspiciousHostFailures(cluster.vm("vm1"), cluster.view()))
                .hasSize(isNamed ? 3 : 0);
        assertThat(faults()).isEmpty();
    }

    @Test
    void eachFailoverOfAHostIsNewsOfItsOwnAndOutdatesACrash() {
        cluster.settings(cluster.settings().upToDate());
        cluster.put(cluster.vm("vm1").withFailure(new VmFailure(cluster.now(), new NodeId("hv3"), "crashed")));
        cluster.ticks(2).host("hv3").powerOff();
        cluster.ticks(40);
        List<String> first = news();
        assertThat(first).singleElement().asString().startsWith("failover/hv3@");

        cluster.host("hv3").powerOn();
        cluster.ticks(15).running("vm2", "hv3", 4).ticks(2).host("hv3").powerOff();
        cluster.ticks(40);

        assertThat(news()).doesNotContainAnyElementsOf(first);
        assertThat(diagnosis().news())
                .map(Fault::text)
                .singleElement()
                .asString()
                .startsWith("hv3 is down: 1 VM restarted; ")
                .endsWith(": vm2");
    }
}
