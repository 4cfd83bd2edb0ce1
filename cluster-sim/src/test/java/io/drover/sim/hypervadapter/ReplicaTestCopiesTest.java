package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.GuestState;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The adapter runs a test copy without a network, and removes only its own. */
@Tag("integration")
class ReplicaTestCopiesTest extends ReplicaFixture {
    private final List<String> announced = new CopyOnWriteArrayList<>();

    private void run() {
        replicas.runTestCopy(GUID);
    }

    private void awaitHeartbeat() {
        whileTimePasses(() -> await().atMost(LIMIT).until(() -> replicas.runTestCopy(GUID)));
    }

    private void remove() {
        replicas.removeTestCopies((act, grounds) -> announced.add(act));
    }

    private HostedVm testCopy() {
        return EstateFixture.management(adapter).survey(false).vms().stream()
                .filter(vm -> !vm.hypervisorId().equals(GUID))
                .findFirst()
                .orElseThrow();
    }

    private Vm testByHand() {
        return new OtherHands(hv2, copy).copyTo(hv2, OtherHands.Copy.TEST_REPLICA, "D:\\test");
    }

    @Test
    void aCopyRunsDisconnectedAndTheNextAgentRemovesIt() {
        replica.perform(EmulatedReplication.Action.CONNECT);

        awaitHeartbeat();

        assertThat(testCopy())
                .returns(GuestState.RUNNING, HostedVm::state)
                .returns(true, HostedVm::isReplica)
                .returns(List.of(), HostedVm::networks);
        assertThat(StartActions.of(session, testCopy().hypervisorId())).isEqualTo(AutomaticAction.NOTHING);
        assertThat(EstateFixture.surveyed(adapter))
                .returns(GuestState.OFF, HostedVm::state)
                .returns(List.of(EmulatedHosts.SWITCH), HostedVm::networks);

        restartAgent();
        whileTimePasses(this::remove);
        assertThat(hv2.vms()).containsExactly(copy);
        assertThat(announced).hasSize(1);

        restartAgent();
        long calls = site.hosts.calls("HV2");
        remove();
        assertThat(site.hosts.calls("HV2")).isEqualTo(calls);
    }

    @Test
    void aCopyThatStaysConnectedIsNotStarted() {
        replica.perform(EmulatedReplication.Action.CONNECT);
        site.during(session, "HV2", Misbehaviour.ACCEPT_AND_IGNORE_WRITES, "ModifyResourceSettings");

        whileTimePasses(() -> assertFails(Kind.FAILED, "cannot disconnect", this::run));

        assertThat(testCopy().state()).isEqualTo(GuestState.OFF);
    }

    @Test
    void aRunningCopyWithoutAHeartbeatDoesNotPass() {
        site.hosts.misbehave("HV2", Misbehaviour.HEARTBEAT_LOST, true);
        whileTimePasses(this::run);
        site.hosts.advance(Duration.ofSeconds(10));

        assertThat(replicas.runTestCopy(GUID)).isFalse();
        assertThat(testCopy().state()).isEqualTo(GuestState.RUNNING);
    }

    @Test
    void lostAnswersOnlyDelayATest() {
        loseAnswer("TestReplicaSystem", this::run);
        awaitHeartbeat();
        whileTimePasses(() -> loseAnswer("DestroySystem", this::remove));
        site.hosts.advance(Duration.ofSeconds(1));
        remove();

        assertThat(session.calls("TestReplicaSystem")).isOne();
        assertThat(hv2.vms()).containsExactly(copy);
    }

    @Test
    void aCopyThatNoAgentHasSeenIsRemovedMuchLater() {
        loseAnswer("TestReplicaSystem", this::run);
        restartAgent();
        assertFails(Kind.TIMEOUT, "may still be creating", this::remove);
        site.hosts.advance(Duration.ofMinutes(6));
        assertThat(hv2.vms()).hasSize(2);

        whileTimePasses(this::remove);

        assertThat(hv2.vms()).containsExactly(copy);
    }

    @Test
    void aPersonsCopyIsLeftAloneAfterARequestThatHadNoEffect() {
        loseAnswer("TestReplicaSystem", this::run);
        hv2.restartService();
        site.hosts.advance(Duration.ofMinutes(3));
        Vm foreign = testByHand();
        restartAgent();

        remove();
        assertFails(Kind.REFUSED, "not known to be Drover's", this::run);
        remove();

        assertThat(hv2.vms()).containsExactly(copy, foreign);
        assertThat(announced).isEmpty();
    }

    @Test
    void aRejectedRequestClaimsNoCopy() {
        hv2.nextFailures().answer("TestReplicaSystem", 32775);
        assertFails(Kind.REFUSED, "32775", this::run);
        Vm foreign = testByHand();

        remove();

        assertThat(hv2.vms()).containsExactly(copy, foreign);
    }

    @Test
    void aRemovalThatHadNoEffectIsRepeated() {
        whileTimePasses(this::run);
        site.hosts.misbehave("HV2", Misbehaviour.REMOVAL_SUCCEEDS_FALSELY, true);

        whileTimePasses(() -> assertFails(Kind.FAILED, "still lists it", this::remove));
        whileTimePasses(this::remove);

        assertThat(hv2.vms()).containsExactly(copy);
    }
}
