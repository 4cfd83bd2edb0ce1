package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.ReplicationState;
import io.drover.sim.hyperv.host.ReplicaServer.Accepts;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter prepares a primary for a planned failover, and cancels that. */
@Tag("integration")
class FailoverPreparationsTest extends PlannedFailoverFixture {
    private static final String REVERT = "RevertFailover";

    @BeforeEach
    void stopTheGuest() {
        replicate(Accepts.KERBEROS);
        turnOff(one);
    }

    private int progress(long attempt) {
        return one.calls().prepareFailover(GUID, attempt);
    }

    private void cancel() {
        whileTimePasses(() -> one.calls().cancelPreparation(GUID));
    }

    @Test
    void onlyTheEndOfTheJobCompletesAPreparation() {
        assertThat(progress(1)).isZero();
        pass(1);
        assertThat(progress(1)).isEqualTo(50);
        assertThat(one.calls().read(GUID).state()).isEqualTo(ReplicationState.IN_TRANSITION);
        assertThat(two.lacking()).isPositive();

        pass(1);
        assertThat(progress(1)).isEqualTo(100);
        pass(400);

        assertThat(progress(1)).as("after Hyper-V has dropped the job").isEqualTo(100);
        assertThat(one.calls().read(GUID).isPrepared()).isTrue();
        assertThat(two.lacking()).isZero();
        assertThat(one.session.calls(REQUEST)).isOne();
        assertFails(Kind.REFUSED, "32775", () -> start(one));
    }

    @Test
    void theJobOfAnUnansweredRequestIsFoundAndNoEarlierOne() {
        prepare(one, 1);
        cancel();
        start(one);
        turnOff(one);

        one.loseAnswer(REQUEST, () -> progress(2));

        assertThat(progress(2)).isZero();
        pass(3);
        assertThat(progress(2)).isEqualTo(100);
        assertThat(two.lacking()).isZero();
    }

    @Test
    void aRequestThatNeverArrivedIsRepeated() {
        site.during(one.session, "HV1", Misbehaviour.CONNECTIONS_RESET, REQUEST);
        assertFails(Kind.UNREACHABLE, "cannot prepare", () -> progress(1));

        prepare(one, 1);

        assertThat(two.lacking()).isZero();
    }

    @Test
    void anotherProcessOrAttemptDoesNotTrustThePreparedState() {
        prepare(one, 1);

        assertFails(Kind.REFUSED, "already prepared", () -> progress(2));
        one.restartAgent();
        assertFails(Kind.REFUSED, "already prepared", () -> progress(1));
    }

    @Test
    void aHostThatLostPowerDuringTheJobIsPreparedWithoutHavingSentItsChanges() throws IOException {
        assertThat(progress(1)).isZero();
        site.hosts.powerOff("HV1");
        site.hosts.powerOn("HV1");
        pass(5);

        assertThat(pair()).isEqualTo("1/4 2/3");
        assertThat(two.lacking()).isPositive();
        assertFails(Kind.REFUSED, "no longer knows the job", () -> progress(1));
    }

    @Test
    void aCancelledAttemptIsNotPreparedAgain() {
        prepare(one, 1);
        cancel();

        assertFails(Kind.REFUSED, "is not prepared", () -> progress(1));
        assertThat(pair()).isEqualTo("1/3 2/3");
    }

    @Test
    void aPreparationFailsWithoutTheReplicasHost() throws IOException {
        assertThat(progress(1)).isZero();
        site.hosts.powerOff("HV2");
        pass(3);

        assertFails(Kind.REFUSED, "connection with the Replica server", () -> progress(1));
        cancel();
        start(one);
    }

    @Test
    void aBacklogProlongsThePreparation() throws IOException {
        start(one);
        site.hosts.powerOff("HV2");
        pass(120);
        site.hosts.powerOn("HV2");
        whileTimePasses(() -> one.adapter.turnOff(TwoHosts.VM, () -> true));

        assertThat(progress(1)).isZero();
        pass(3);
        assertThat(progress(1)).isLessThan(100);
        pass(10);
        assertThat(progress(1)).isEqualTo(100);
        assertThat(two.lacking()).isZero();
    }

    @Test
    void onlyAReplicatingPrimaryThatIsOffIsPrepared() {
        assertFails(Kind.REFUSED, "expected: primary", () -> two.calls().prepareFailover(GUID, 1));
        one.replication().setState(9);
        assertFails(Kind.REFUSED, "expected: replicating", () -> progress(1));
        one.replication().setState(3);
        start(one);
        assertFails(Kind.REFUSED, "not off", () -> progress(1));

        assertThat(one.session.calls(REQUEST)).isZero();
    }

    @Test
    void aLastingRejectionEndsTheAttempt() {
        for (Kind kind : new Kind[] {Kind.FAILED, Kind.FAILED, Kind.REFUSED}) {
            one.host.nextFailures().answer(REQUEST, 32775);
            assertFails(kind, "32775", () -> progress(1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPreparationIsCancelledByTheCallThatTheHostAccepts(boolean needsRevert) {
        one.set(Misbehaviour.CANCEL_NEEDS_REVERT, needsRevert);
        prepare(one, 1);
        one.restartAgent();

        cancel();
        cancel();
        start(one);

        assertThat(pair()).isEqualTo("1/3 2/3");
        assertThat(one.session.calls(REQUEST)).isOne();
        assertThat(one.session.calls(REVERT)).isEqualTo(needsRevert ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {REQUEST, REVERT})
    void anUnansweredCancellationIsAwaitedAndNotFollowedByAnotherCall(String method) {
        one.set(Misbehaviour.CANCEL_NEEDS_REVERT, method.equals(REVERT));
        prepare(one, 1);
        one.loseAnswer(method, () -> one.calls().cancelPreparation(GUID));
        assertThat(one.session.calls(REVERT)).isEqualTo(method.equals(REVERT) ? 1 : 0);
        one.restartAgent();

        assertFails(Kind.FAILED, "has not finished", () -> one.calls().cancelPreparation(GUID));
        pass(3);
        one.calls().cancelPreparation(GUID);

        assertThat(pair()).isEqualTo("1/3 2/3");
        assertThat(one.session.calls(REQUEST) + one.session.calls(REVERT)).isZero();
    }

    @Test
    void aPreparationThatHangsIsTerminated() {
        one.replication().stall(Duration.ZERO);
        assertThat(progress(1)).isZero();
        pass(600);
        assertThat(progress(1)).isEqualTo(50);

        cancel();

        start(one);
        assertThat(pair()).isEqualTo("1/3 2/3");
    }

    @Test
    void aCancellationThatBothCallsRefuseFails() {
        prepare(one, 1);
        one.host.nextFailures().answer(REQUEST, 32775);

        assertFails(Kind.FAILED, "cannot cancel", this::cancel);
        assertThat(pair()).isEqualTo("1/4 2/3");
    }

    @Test
    void aCopyThatIsNoLongerPreparedIsNotReverted() {
        prepare(one, 1);
        one.host.nextFailures().answer(REQUEST, 32775);
        one.session.around(REQUEST, () -> {}, () -> one.replication().setState(3));

        cancel();

        assertThat(one.session.calls(REVERT)).isZero();
    }

    @Test
    void aReplicaThatWasFailedOverIsNeverReverted() {
        prepare(one, 1);
        failOver(two);

        assertFails(Kind.REFUSED, "expected: primary", () -> two.calls().cancelPreparation(GUID));

        assertThat(two.session.calls(REQUEST) + two.session.calls(REVERT)).isZero();
    }
}
