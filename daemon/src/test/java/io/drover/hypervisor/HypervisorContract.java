package io.drover.hypervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * What every hypervisor adapter promises: the live migration tests here, and all the inherited tests. Its guests
 * count, and have 64 MiB that a migration has to send.
 */
public abstract class HypervisorContract extends MigrationRefusalContract {

    private void awaitState(NodeId node, GuestState state) {
        awaitThat("that it is " + state, () -> state(node).equals(Optional.of(state)));
    }

    @Test
    void migratedGuestRunsAtTheTargetOnlyAfterTheWord() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        assertThat(host(A).migration().handOver()).isEqualTo(handOver());
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(64L << 20), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(outcome(told).time()).isPositive();
        assertThat(outcome(told).bytes()).isPositive();
        assertThat(told.wasPaused()).isTrue();
        assertThat(told.steps()).isNotEmpty();
        assertThat(told.steps()).extracting(MoveProgress::percent).isSorted();
        awaitState(B, GuestState.ARRIVED);
        assertThat(state(A)).contains(GuestState.DEPARTED);
        long departed = counter(A, VM);
        assertThat(counter(B, VM)).isIn(0L, departed);

        incoming.resume();
        assertThat(state(B)).contains(GuestState.RUNNING);
        assertRefused(Kind.STORAGE_LOCKED, () -> host(A).control(VM, GuestControl.RESUME));
        awaitCounting(B);
        assertThat(counter(B, VM)).isGreaterThan(departed);
        assertThat(counter(A, VM)).isEqualTo(departed);
        host(A).forget(VM);
        assertThat(host(A).guests()).isEmpty();
        assertThat(told.outcomesTold()).isEqualTo(1);
    }

    @Test
    void migratedGuestRunsAtTheTargetAsSoonAsItHasDeparted() throws Exception {
        onlyWith(LiveMigration.HandOver.ATOMIC);
        started();
        assertThat(host(A).migration().handOver()).isEqualTo(handOver());
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(told.steps()).extracting(MoveProgress::percent).isSorted();
        assertThat(told.outcomesTold()).isEqualTo(1);
        assertThat(host(A).guests()).isEmpty();
        assertThat(state(B)).contains(GuestState.RUNNING);
        awaitCounting(B);
        assertRefused(Kind.REFUSED, incoming::discard);
        restartAgent(A);
        restartAgent(B);
        assertThat(host(A).guests()).isEmpty();
        assertThat(state(B)).contains(GuestState.RUNNING);
    }

    @Test
    void migratedGuestCanComeBack() throws Exception {
        started();
        long before = counter(A, VM);
        move(A, B);
        host(B).control(VM, GuestControl.PAUSE);
        assertThat(state(B)).as("not taken for one that has just arrived").contains(GuestState.PAUSED);
        host(B).control(VM, GuestControl.RESUME);
        move(B, A);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(before);
    }

    @Test
    void cancelLeavesTheGuestRunningAtTheSource() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitCopying(told);
        assertThat(told.steps().get(0).percent()).isLessThan(50);
        assertThat(host(A).guests().get(0).isSending()).isTrue();
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
        assertStillRunning(A);
        incoming.discard();
        assertThat(host(B).guests()).isEmpty();
        assertThat(told.outcomesTold()).isEqualTo(1);
    }

    @Test
    void sendingThatTakesTooLongIsCancelled() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        SendOptions hurried = new SendOptions(SLOW, Duration.ofMillis(30), Duration.ofMillis(300));
        host(A).migration().send(VM, incoming.endpoint(), hurried, told);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertThat(outcome(told).reason()).contains("not converged");
        assertStillRunning(A);
    }

    @Test
    void targetThatDiesLeavesTheGuestRunningAtTheSource() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitCopying(told);
        kill(B, VM);
        assertThat(outcome(told).kind()).isEqualTo("stayed");
        assertStillRunning(A);
        assertRefusedAtAll(incoming::resume);
        assertThat(state(B).filter(state -> state != GuestState.OFF)).isEmpty();
    }

    @Test
    void departedGuestGoesOnAtTheSourceAfterTheTargetIsDiscarded() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        long departed = counter(A, VM);
        incoming.discard();
        assertThat(host(B).guests()).isEmpty();
        host(A).control(VM, GuestControl.RESUME);
        assertThat(state(A)).contains(GuestState.RUNNING);
        awaitCounting(A);
        assertThat(counter(A, VM)).isGreaterThan(departed);
        move(A, B);
    }

    @Test
    void everyStateIsToldRightByANewAgent() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.RUNNING);
        host(A).control(VM, GuestControl.PAUSE);
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.PAUSED);
        host(A).control(VM, GuestControl.RESUME);

        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.INCOMING);
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(0), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        awaitState(B, GuestState.ARRIVED);
        restartAgent(A);
        restartAgent(B);
        assertThat(state(A)).contains(GuestState.DEPARTED);
        assertThat(state(B)).contains(GuestState.ARRIVED);

        host(B).control(VM, GuestControl.RESUME);
        host(B).control(VM, GuestControl.PAUSE);
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.PAUSED);
        host(B).control(VM, GuestControl.RESUME);
        restartAgent(A);
        host(A).forget(VM);
        host(B).stop(VM, Duration.ZERO);
        restartAgent(B);
        assertThat(state(B)).contains(GuestState.OFF);
    }

    @Test
    void sendingOfAnEarlierAgentCanBeAbandoned() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitCopying(told);
        restartAgent(A);
        assertThat(state(A)).contains(GuestState.RUNNING);
        host(A).migration().abandonSending(VM);
        assertThat(host(A).guests().get(0).isSending()).isFalse();
        assertStillRunning(A);
        host(A).migration().abandonSending(VM);
        host(A).migration().abandonSending(new VmId("nobody"));
    }

    @Test
    void pausedGuestArrivesAndRunsAfterTheWord() throws Exception {
        started();
        host(A).control(VM, GuestControl.PAUSE);
        long held = counter(A, VM);
        move(A, B);
        awaitCounting(B);
        assertThat(counter(A, VM)).isIn(0L, held);
    }

    @Test
    void guestThatIsPausedWhileItIsSentDoesNotGoOnHereAndArrives() throws Exception {
        onlyWith(LiveMigration.HandOver.EXPLICIT);
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitCopying(told);
        host(A).control(VM, GuestControl.PAUSE);
        assertThat(state(A)).contains(GuestState.PAUSED);
        long held = counter(A, VM);
        assertRefused(Kind.REFUSED, () -> host(A).control(VM, GuestControl.RESUME));
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(state(A)).contains(GuestState.DEPARTED);
        assertThat(counter(A, VM)).isEqualTo(held);
        awaitState(B, GuestState.ARRIVED);
        incoming.resume();
        awaitCounting(B);
    }

    @Test
    void guestThatIsPausedWhileItIsSentStaysPausedWhenItIsNotSentAfterAll() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        LiveMigration.Outgoing outgoing = host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
        awaitCopying(told);
        host(A).control(VM, GuestControl.PAUSE);
        long held = counter(A, VM);
        outgoing.cancel();
        assertThat(outcome(told).kind()).isEqualTo("cancelled");
        assertThat(state(A)).contains(GuestState.PAUSED);
        assertThat(counter(A, VM)).isEqualTo(held);
        host(A).control(VM, GuestControl.RESUME);
        assertStillRunning(A);
    }

    @Test
    void guestThatEndsWhileItIsSentIsNowhereAndNobodyIsToldThatItStayed() throws Exception {
        for (boolean isTurnedOff : new boolean[] {true, false}) {
            started();
            LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
            SendRecord told = new SendRecord();
            host(A).migration().send(VM, incoming.endpoint(), at(SLOW), told);
            awaitCopying(told);
            if (isTurnedOff) {
                host(A).stop(VM, Duration.ZERO);
            } else {
                kill(A, VM);
            }
            // By itself, Hyper-V may still move what has ended; whoever hears of it looks at the target.
            List<String> right =
                    handOver() == LiveMigration.HandOver.ATOMIC ? List.of("unclear", "departed") : List.of("unclear");
            assertThat(outcome(told).kind()).isIn(right);
            assertThat(state(A).filter(state -> state != GuestState.OFF)).isEmpty();
            assertThat(state(B).filter(GuestState::isExecuting)).isEmpty();
            incoming.discard();
            assertThat(told.outcomesTold()).isEqualTo(1);
            if (!isStartedAnywhere()) {
                return;
            }
        }
    }

    @Test
    void wordToRunMayComeBeforeTheStateIsComplete() throws Exception {
        started();
        LiveMigration.Incoming incoming = host(B).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(A).migration().send(VM, incoming.endpoint(), at(2 * SLOW), told);
        incoming.resume();
        assertThat(outcome(told).kind()).isEqualTo("departed");
        assertThat(state(B)).contains(GuestState.RUNNING);
        awaitCounting(B);
    }

    @Test
    void bandwidthLimitIsKept() throws Exception {
        Assumptions.assumeTrue(isBandwidthKept(), "nobody can say how fast this hypervisor sends");
        started();
        long fast = timeOfMove(A, B, 4 * SLOW);
        long slow = timeOfMove(B, A, SLOW);
        assertThat((double) slow / fast).isBetween(2.5, 6.0);
    }

    private void move(NodeId source, NodeId target) throws Exception {
        timeOfMove(source, target, 0);
    }

    private long timeOfMove(NodeId source, NodeId target, long bandwidth) throws Exception {
        LiveMigration.Incoming incoming = host(target).migration().receive(vm(VM));
        SendRecord told = new SendRecord();
        host(source).migration().send(VM, incoming.endpoint(), at(bandwidth), told);
        assertThat(outcome(told).kind()).isEqualTo("departed");
        incoming.resume();
        assertThat(state(target)).contains(GuestState.RUNNING);
        host(source).forget(VM);
        return outcome(told).time().toMillis();
    }

    private static void assertRefusedAtAll(ThrowingRunnable act) {
        assertThat(catchThrowableOfType(HypervisorException.class, act::run)).isNotNull();
    }

    /** The first report may come before the hypervisor has been asked. */
    private void awaitCopying(SendRecord told) {
        awaitThat("progress", () -> told.steps().size() >= 2);
    }
}
