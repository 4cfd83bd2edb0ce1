package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Coordinator;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.model.NodeId;
import io.drover.model.UsualSettings;
import io.drover.model.UsualTerms;
import io.drover.model.node.FencingState;
import io.drover.model.problem.Cause;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicyBuilder;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** VMs of nodes that are proved gone. */
class FailoverTest extends FailoverFixture {

    @Test
    void theVmsOfADeadNodeRunElsewhereAfterTheProofAndNotBefore() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(3);
        cluster.host("hv3").powerOff();
        while (cluster.node("hv3").fencing() != FencingState.FENCED) {
            assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(HV3, 1));
            cluster.tick();
        }
        // Suspected after 2 s, its last promise gone 3.5 s after its last renewal, and the hardest kill.
        assertThat(Duration.between(ClusterModel.START, cluster.now())).isLessThanOrEqualTo(Duration.ofSeconds(11));
        cluster.ticks(2);
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Placed.class);
        assertThat(cluster.host(cluster.nodeOf("vm1")).guest("vm1")).contains(GuestState.RUNNING);
        assertThat(cluster.vm("vm1").generation()).isEqualTo(2);
        assertThat(cluster.told()).contains("vm1 has no owner: hv3 is gone");
    }

    @Test
    void theVotersRevealAHostThatDiedWithTheCoordinatorAtOnce() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(3);
        cluster.host("hv3").powerOff();
        // As long as it takes to notice that the coordinator has gone: its promises have ended.
        cluster.ticks(6);
        cluster.put(cluster.node("hv3").withFencing(FencingState.CLEAR, ""));
        cluster.newCoordinator().ticks(3);
        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.FENCED);
        cluster.ticks(2);
        assertThat(cluster.host(cluster.nodeOf("vm1")).guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void aNodeThatIsCutOffPausesItsVmsAndTurnsThemOffWhenAnotherHasThem() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(3);
        cluster.host("hv3").cut(true);
        cluster.until(() -> !cluster.nodeOf("vm1").equals("hv3"), Duration.ofSeconds(20));
        assertThat(cluster.host("hv3").guest("vm1")).contains(GuestState.PAUSED);
        cluster.ticks(3);
        cluster.host("hv3").cut(false);
        cluster.ticks(5);
        assertThat(cluster.host("hv3").guest("vm1")).contains(GuestState.OFF);
        assertThat(cluster.host(cluster.nodeOf("vm1")).guest("vm1")).contains(GuestState.RUNNING);
        assertThat(cluster.node("hv3").incarnation()).isEqualTo(2);
        assertThat(cluster.node("hv3").departures()).hasSize(1);
    }

    @Test
    void aInterruptionCostsNoRestart() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(3);
        cluster.host("hv3").cut(true);
        cluster.ticks(4);
        cluster.host("hv3").cut(false);
        cluster.ticks(10);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
        assertThat(cluster.host("hv3").guest("vm1")).contains(GuestState.RUNNING);
        assertThat(cluster.vm("vm1").generation()).isEqualTo(1);
    }

    @Test
    void aFencingDeviceSwitchesOffAndItsWordIsTheProof() {
        // Nobody but the device can prove it for the first minute.
        LeaseTerms slowToDie = UsualTerms.killing(Duration.ofMinutes(1));
        ClusterModel cluster = ClusterModel.of(3)
                .settings(UsualSettings.NEWEST.withLease(slowToDie))
                .device("hv3")
                .running("vm1", "hv3", 4)
                .ticks(3);
        cluster.host("hv3").frozen(true);
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, Duration.ofSeconds(10));
        assertThat(cluster.shot()).containsExactly(HV3);
        assertThat(cluster.node("hv3").fencingProof()).contains("says that it has no power");
    }

    @Test
    void aRegistrationLeftElsewhereIsReportedWithItsVm() {
        ClusterModel cluster = ClusterModel.of(2).running("vm1", "hv1", 4).ticks(2);
        assertThat(VmStates.of(cluster.vm("vm1"), cluster.view()).message()).isEmpty();
        cluster.host("hv2").guest("vm1", GuestState.OFF, 4).complains("vm1", "it is stale");
        cluster.ticks(2);
        VmStates.Condition condition = VmStates.of(cluster.vm("vm1"), cluster.view());
        assertThat(condition.state()).isEqualTo(VmState.RUNNING);
        assertThat(condition.message()).isEqualTo("hv2: it is stale");
    }

    @Test
    void aNodeThatComesBackBeforeTheProofKeepsItsVms() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(3);
        cluster.host("hv3").powerOff();
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCING, Duration.ofSeconds(5));
        cluster.host("hv3").powerOn();
        cluster.ticks(20);
        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.CLEAR);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
        assertThat(cluster.host("hv3").guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void aRecoveryHoldsOnlyIfTheNodeIsStillOnRecordAsGone() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        cluster.meanwhile(() -> {
            if (cluster.node("hv3").fencing() == FencingState.FENCED) {
                cluster.host("hv3").powerOn();
            }
        });
        cluster.round();
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(HV3, 1));
        cluster.ticks(5);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(HV3, 2));
    }

    @Test
    void theWriteNamesTheNodeThatItStandsOn() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        Proposal proposal = Coordinator.decide(cluster.view(), ClusterSettings.DEFAULTS).stream()
                .filter(each -> each.puts().get(0) instanceof Proposal.Put.Vm)
                .findFirst()
                .orElseThrow();
        assertThat(proposal.puts()).contains(new Proposal.Put.Unchanged(HV3));
        assertThat(((Proposal.Put.Vm) proposal.puts().get(0)).next().phase()).isInstanceOf(Phase.Assigned.class);
    }

    @Test
    void stoppedVmsStayOffAndNoAutoStartWaitsForAnOperator() {
        ClusterModel cluster = ClusterModel.of(3)
                .running("vm1", "hv3", 4)
                .running(Specs.priority(Specs.of("vm2", 4), Priority.NO_AUTO_START), "hv3")
                .ticks(1);
        cluster.put(cluster.vm("vm1").withDesired(DesiredState.OFF));
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        cluster.ticks(3);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Stopped(Optional.of(HV3)));
        assertThat(cluster.vm("vm2").phase()).isEqualTo(new Phase.Stopped(Optional.of(HV3)));
        assertThat(VmStates.of(cluster.vm("vm2"), cluster.view()).waits()).isTrue();
        assertThat(cluster.told()).contains("vm2 has no owner, and only an operator starts it: hv3 is gone");
    }

    @Test
    void withoutAPlaceItWaitsAndSaysWhy() {
        ClusterModel cluster = ClusterModel.of(3)
                .running(Specs.onlyOn(Specs.of("vm1", 4), "hv3"), "hv3")
                .ticks(1);
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        cluster.ticks(2);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Stopped(Optional.of(HV3)));
        assertThat(VmStates.of(cluster.vm("vm1"), cluster.view()).message())
                .isEqualTo("waiting for a possible owner: hv3 is down");
        cluster.host("hv3").powerOn();
        cluster.ticks(4);
        assertThat(cluster.host("hv3").guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void suspendedTheyStayAndSaySo() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        ClusterSettings settings = cluster.settings();
        cluster.settings(settings.withFailover(settings.failover().suspended(Optional.empty(), "")));
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        cluster.ticks(3);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
        assertThat(VmStates.of(cluster.vm("vm1"), cluster.view()))
                .isEqualTo(new VmStates.Condition(
                        VmState.OFF,
                        Cause.HOST_DOWN,
                        "hv3 is down; automatic failover is suspended, so it is not assigned to another node",
                        true));
    }

    @Test
    void suspendedWhatIsNobodysStartsOnlyWhenAnOperatorAsks() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        cluster.put(VmRecord.added(Specs.of("vm1", 1), DesiredState.RUNNING));
        ClusterSettings settings = cluster.settings();
        cluster.settings(settings.withFailover(settings.failover().suspended(Optional.empty(), "")));
        cluster.ticks(3);
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Stopped.class);
        cluster.ask(Requests.start("vm1"));
        cluster.ticks(3);
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Placed.class);
    }

    @Test
    void hostsThatStartOneAfterTheOtherAreGivenAllAtOnce() {
        ClusterModel cluster = ClusterModel.of(2);
        for (int i = 1; i <= 9; i++) {
            cluster.running(Specs.of("vm" + i, 1), "hv2");
        }
        cluster.host("hv1").slow();
        cluster.ticks(1);
        cluster.host("hv2").powerOff();
        prove(cluster, "hv2");
        cluster.round();
        assertThat(cluster.vms().values()).extracting(VmRecord::phase).containsOnly(new Phase.Assigned(HV1));
        assertThat(VmStates.of(cluster.vm("vm9"), cluster.view()).message())
                .isEqualTo("waiting for a slot: 4 of 4 start slots are in use on hv1");
    }

    @Test
    void aStartThatHangsHoldsItsSlotForAMinuteOnly() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        for (int i = 1; i <= 4; i++) {
            cluster.put(VmRecord.added(Specs.of("vm" + i, 1), DesiredState.RUNNING)
                    .assignedTo(HV1)
                    .claimedBy(HV1, 1));
        }
        ClusterView view = cluster.view();
        assertThat(view.findings().startingSince()).hasSize(4);
        assertThat(new Round(view).busy()).containsExactly(HV1);
        assertThat(new Round(at(view, 59)).busy()).containsExactly(HV1);
        assertThat(new Round(at(view, 60)).busy()).isEmpty();
    }

    private static ClusterView at(ClusterView view, long later) {
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>();
        view.nodes()
                .forEach((id, node) -> nodes.put(
                        id,
                        new NodeView(
                                node.record(),
                                node.live(),
                                node.heard()
                                        .map(heard -> new NodeView.Heard(
                                                heard.report(), view.now().plusSeconds(later))))));
        return new ClusterView(
                view.epoch(),
                view.since(),
                view.now().plusSeconds(later),
                view.settings(),
                nodes,
                view.vms(),
                view.operations(),
                view.voters(),
                view.fencingEvidence(),
                view.findings(),
                view.unreadable());
    }

    @Test
    void aVmThatALastReportStillShowsRunningOnADeadNodeIsNotGivenBackToIt() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        cluster.host("hv3").powerOff();
        prove(cluster, "hv3");
        // The node's last report came a moment ago, and says that it runs there.
        cluster.round();
        assertThat(cluster.nodeOf("vm1")).isNotEqualTo("hv3");
    }

    @Test
    void aNodeThatLeftOwnsNothingUnlessItsVmsWaitForIt() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        cluster.host("hv3").powerOff();
        cluster.put(cluster.node("hv3").withFencing(FencingState.LEFT, ""));
        ClusterSettings settings = cluster.settings();
        cluster.settings(settings.withFailover(FailoverPolicyBuilder.builder(settings.failover())
                .shutdownPolicy(ShutdownPolicy.FREEZE)
                .build()));
        cluster.ticks(3);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");
        cluster.settings(settings);
        cluster.ticks(3);
        assertThat(cluster.nodeOf("vm1")).isNotEqualTo("hv3");
    }

    @Test
    void aPlacedVmCountsAsStartingOnlyWhileItsGuestIsOffAndWanted() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 1).ticks(1);
        VmRecord vm = cluster.vm("vm1");
        assertThat(StartSlots.isStarting(vm, cluster.view())).isFalse();

        cluster.host("hv1").guest("vm1", GuestState.OFF, 1);
        cluster.hear();

        assertThat(StartSlots.isStarting(vm, cluster.view())).isTrue();
        assertThat(StartSlots.isStarting(vm.withDesired(DesiredState.OFF), cluster.view()))
                .isFalse();
    }
}
