package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.ReplicaServer.Accepts;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The adapter's calls for a planned failover, as far as the reversal. */
@Tag("integration")
class PlannedFailoverCallsTest extends PlannedFailoverFixture {
    @ParameterizedTest
    @EnumSource(names = {"KERBEROS", "CERTIFICATE"})
    void aVmGoesThereAndBackWithAllItsWrites(Accepts authentication) {
        replicate(authentication);

        move(one, two, 1);
        assertThat(pair()).isEqualTo("2/3 1/3");
        move(two, one, 2);

        assertThat(pair()).isEqualTo("1/3 2/3");
        assertThat(site.hosts.truth().hosts(GUID)).containsExactly("HV1", "HV2", "HV1");
        assertThat(one.lacking()).isZero();
        assertThat(announced).containsExactly(Grounds.FAILOVER_WAS_PLANNED, Grounds.FAILOVER_WAS_PLANNED);
    }

    private void move(Side source, Side target, long attempt) {
        whileTimePasses(() -> target.calls().testReverseConnection(GUID));
        turnOff(source);
        assertThat(target.lacking()).isPositive();
        prepare(source, attempt);
        assertThat(target.calls().read(GUID))
                .isEqualTo(new ReplicatedCopy(ReplicationRole.STANDBY, ReplicationState.REPLICATING, true, true));
        failOver(target);
        whileTimePasses(() -> reverse(target));
        start(target);
    }

    @Test
    void theNextPollAndSurveyShowTheNewRolesAndEachCopysOwnFiles() {
        replicate(Accepts.KERBEROS);
        assertThat(one.polled().replicationRole()).isEqualTo(ReplicationRole.PRIMARY);
        assertThat(two.surveyed().role()).isEqualTo(ReplicationRole.STANDBY);

        move(one, two, 1);

        assertThat(one.polled().replicationRole()).isEqualTo(ReplicationRole.STANDBY);
        assertThat(one.polled().definition()).startsWith("D:\\vms\\");
        assertThat(one.surveyed())
                .returns(ReplicationRole.STANDBY, Replication::role)
                .returns("HV2", Replication::peer);
        assertThat(two.polled().replicationRole()).isEqualTo(ReplicationRole.PRIMARY);
        assertThat(two.polled().state()).isEqualTo(GuestState.RUNNING);
        assertThat(two.polled().definition()).startsWith("D:\\replica\\");
        assertThat(two.surveyed())
                .returns(ReplicationRole.PRIMARY, Replication::role)
                .returns(ReplicationState.REPLICATING, Replication::state)
                .returns("HV1", Replication::peer);
        assertThat(two.surveyed().excludedDisks()).isEmpty();
    }

    @Test
    void theCheckNamesAHostThatDoesNotAcceptReplication() {
        replicate(Accepts.KERBEROS);
        Runnable check = () -> whileTimePasses(() -> two.calls().testReverseConnection(GUID));

        one.set(Misbehaviour.REPLICATION_REFUSED, true);
        assertFails(Kind.REFUSED, "not authorized", check);
        one.set(Misbehaviour.REPLICATION_REFUSED, false);
        one.host.replicaServer().accept(Accepts.NONE);
        assertFails(Kind.REFUSED, "cannot replicate to HV1", check);
        assertFails(Kind.REFUSED, "is primary", () -> one.calls().testReverseConnection(GUID));
    }

    @Test
    void theCheckNeedsACertificateOfTheReplicasHost() {
        replicate(Accepts.CERTIFICATE);
        two.host.replicaServer().accept(Accepts.KERBEROS);

        assertFails(Kind.REFUSED, "has no certificate", () -> two.calls().testReverseConnection(GUID));
    }

    @Test
    void replicationThatFailedDuringARebootIsResumed() throws IOException {
        replicate(Accepts.KERBEROS);
        one.set(Misbehaviour.BACKLOG_ENDS_IN_ERROR, true);
        one.calls().resumeReplication(GUID);
        site.hosts.powerOff("HV2");
        pass(40);
        assertThat(one.calls().read(GUID).state()).isEqualTo(ReplicationState.ERROR);
        assertFails(
                Kind.FAILED,
                "cannot resume",
                () -> whileTimePasses(() -> one.calls().resumeReplication(GUID)));

        site.hosts.powerOn("HV2");
        whileTimePasses(() -> one.calls().resumeReplication(GUID));

        assertThat(pair()).isEqualTo("1/3 2/3");
        assertThat(one.session.calls(REQUEST)).isEqualTo(2);
    }

    @Test
    void replicationThatAPersonPausedStaysPaused() {
        replicate(Accepts.KERBEROS);
        one.replication().setState(7);

        one.calls().resumeReplication(GUID);

        assertThat(pair()).isEqualTo("1/7 2/3");
    }

    @Test
    void aTypeThatAppearsLateDelaysTheReversal() {
        replicate(Accepts.KERBEROS);
        two.set(Misbehaviour.PLANNED_TYPE_LATE, true);
        turnOff(one);
        prepare(one, 1);
        assertThat(two.calls().read(GUID).isPlanned()).isFalse();
        pass(10);
        assertThat(two.calls().read(GUID).isPlanned()).isTrue();

        two.replication().perform(EmulatedReplication.Action.FAILOVER);
        assertFails(Kind.FAILED, "has not said", () -> reverse(two));
        pass(10);
        whileTimePasses(() -> reverse(two));

        assertThat(pair()).isEqualTo("2/3 1/3");
    }

    @Test
    void onlyAPlannedFailoverIsReversed() {
        replicate(Accepts.KERBEROS);
        turnOff(one);
        assertFails(Kind.REFUSED, "has not been failed over", () -> reverse(two));

        failOver(two);

        assertFails(Kind.REFUSED, "was not planned", () -> reverse(two));
        assertThat(two.session.calls(REVERSE)).isZero();
        assertThat(announced).isEmpty();
    }

    private void failOverAsPlanned() {
        replicate(Accepts.KERBEROS);
        turnOff(one);
        prepare(one, 1);
        failOver(two);
    }

    @Test
    void nothingIsReversedIfItsAnnouncementFails() {
        failOverAsPlanned();

        assertThatIllegalStateException()
                .isThrownBy(() -> two.calls().reverse(GUID, (act, grounds) -> {
                    throw new IllegalStateException("no permit");
                }));

        assertThat(two.session.calls(REVERSE)).isZero();
    }

    @Test
    void aNewAgentWaitsForAnUnansweredReversal() {
        failOverAsPlanned();
        two.loseAnswer(REVERSE, () -> reverse(two));
        two.restartAgent();

        assertFails(Kind.FAILED, "has not finished", () -> reverse(two));
        pass(5);
        reverse(two);

        assertThat(pair()).isEqualTo("2/3 1/3");
        assertThat(two.session.calls(REVERSE)).isZero();
    }

    @Test
    void aReversalThatFailsHalfwayLeavesAVmThatStartsAndCanBeRepeated() {
        failOverAsPlanned();
        two.set(Misbehaviour.REVERSAL_FAILS_HALFWAY, true);

        assertFails(Kind.FAILED, "closed during the reversal", () -> whileTimePasses(() -> reverse(two)));
        assertThat(pair()).isEqualTo("2/2 2/5");
        start(two);
        two.set(Misbehaviour.REVERSAL_FAILS_HALFWAY, false);
        whileTimePasses(() -> reverse(two));

        assertThat(pair()).isEqualTo("2/3 1/3");
        assertThat(two.lacking()).isZero();
    }

    @Test
    void theGroundTruthReportsAFailoverThatRestsOnTheStateAlone() {
        replicate(Accepts.KERBEROS);
        // Time passes for as long as a call takes, and no cycle may send the last writes meanwhile.
        one.replication().stall(Duration.ZERO);
        turnOff(one);
        assertThat(one.calls().prepareFailover(GUID, 1)).isLessThan(100);
        assertThat(pair()).isEqualTo("1/4 2/3");

        failOver(two);

        assertThat(site.hosts.losses()).singleElement().asString().contains("a planned failover has left behind");
        assertThat(two.lacking()).isPositive();
        expectsLoss = true;
    }

    @Test
    void theGroundTruthReportsAReversalOntoACopyThatHasRunSince() {
        replicate(Accepts.KERBEROS);
        turnOff(one);
        prepare(one, 1);
        failOver(two);
        whileTimePasses(() -> one.calls().cancelPreparation(GUID));
        start(one);
        turnOff(one);

        whileTimePasses(() -> reverse(two));

        assertThat(site.hosts.losses()).singleElement().asString().contains("reversing replication has overwritten");
        expectsLoss = true;
    }
}
