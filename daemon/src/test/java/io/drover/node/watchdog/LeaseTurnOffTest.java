package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.node.watchdog.FakeGuests.State;
import io.drover.node.watchdog.LeaseTurnOff.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The lease has ended at 11 s, and each test begins then. */
class LeaseTurnOffTest extends WatchdogFixture {
    private LeaseTurnOff turnOff;

    @BeforeEach
    void endLease() {
        file.write(deadlines);
        until(11);
        turnOff = LeaseTurnOff.ofWatchdog(loop, file, guests, log);
    }

    private void send(VmId vm) {
        var _ = request(vm);
    }

    private CompletableFuture<Outcome> request(VmId vm) {
        return turnOff.ifRunning(vm, () -> true).toCompletableFuture();
    }

    private Set<VmId> noted() {
        return file.turnOffs().among(List.of(ONE, TWO));
    }

    @Test
    void aRunningGuestIsNotedBeforeItsProcessIsEnded() {
        guests.beforeKill = () -> assertThat(noted()).containsExactly(ONE);

        assertThat(request(ONE)).isCompletedWithValue(Outcome.SENT);

        assertThat(guests.deeds).containsExactly("kill one");
    }

    @Test
    void theHypervisorIsAskedOnlyIfTheProcessCannotBeEnded() {
        guests.mayEndProcesses = false;

        assertThat(request(ONE)).isCompletedWithValue(Outcome.SENT);

        assertThat(guests.deeds).containsExactly("turn off one");
    }

    @Test
    void aGuestThatHasPausedOrGoneMeanwhileIsLeftAlone() {
        guests.states.put(ONE, State.HELD);
        guests.states.remove(TWO);

        assertThat(request(ONE)).isCompletedWithValue(Outcome.NOT_RUNNING);
        assertThat(request(TWO)).isCompletedWithValue(Outcome.NOT_RUNNING);

        assertThat(guests.deeds).isEmpty();
        assertThat(noted()).isEmpty();
    }

    @Test
    void nothingIsSentUnderAValidLease() {
        file.write(deadlines(20, 21, 26));

        assertThat(request(ONE)).isCompletedWithValue(Outcome.WITHDRAWN);
        assertThat(turnOff.forItsDisks(TWO)).isCompletedWithValue(Outcome.WITHDRAWN);

        assertThat(guests.deeds).isEmpty();
        assertThat(log.texts()).isEmpty();
    }

    @Test
    void theLeaseIsCheckedAgainImmediatelyBeforeTheRequest() {
        guests.beforeKill = () -> file.write(deadlines(20, 21, 26));

        assertThat(request(ONE)).isCompletedWithValue(Outcome.WITHDRAWN);

        assertThat(guests.deeds).isEmpty();
    }

    @Test
    void guestsShareOneListing() {
        IntStream.range(0, 50).forEach(number -> guests.states.put(new VmId("vm" + number), State.RUNS));
        List<VmId> all = List.copyOf(guests.states.keySet());

        loop.execute(() -> all.forEach(this::send));

        assertThat(guests.states).isEmpty();
        assertThat(guests.listings).isOne();
    }

    @Test
    void aGuestThatCannotBeReadIsTurnedOffWithinTheKillTimeUnlessItsPauseHasAnswered() {
        guests.areUnknown = true;
        CompletableFuture<Outcome> one = request(ONE);
        CompletableFuture<Outcome> two = turnOff.ifRunning(TWO, () -> false).toCompletableFuture();

        until(11.4);

        assertThat(one).isCompletedWithValue(Outcome.SENT);
        assertThat(two).isCompletedWithValue(Outcome.WITHDRAWN);
        assertThat(log.texts()).singleElement().asString().contains("vm one", "not confirmed to be paused");
    }

    @Test
    void aProcessThatHangsDuringTheReadReadsAgainButOnlyOnce() {
        guests.states.put(ONE, State.HANGS);
        CompletableFuture<Outcome> first = request(ONE);
        loop.suspend(Duration.ofSeconds(5));
        loop.pass(Duration.ofMillis(400));
        assertThat(first).isCompletedWithValue(Outcome.WITHDRAWN);

        CompletableFuture<Outcome> second = request(ONE);
        loop.suspend(Duration.ofSeconds(5));
        loop.pass(Duration.ofMillis(400));

        assertThat(second).isCompletedWithValue(Outcome.SENT);
    }

    @Test
    void theAgentLeavesAGuestThatCannotBeReadToAWorkingWatchdog() {
        turnOff = LeaseTurnOff.ofAgent(new NodeId("hv1"), loop, file, guests, log);
        guests.areUnknown = true;
        CompletableFuture<Outcome> guarded = request(ONE);
        file.setBeat(at(11.1), "1");
        until(11.4);
        assertThat(guarded).isCompletedWithValue(Outcome.WITHDRAWN);

        CompletableFuture<Outcome> alone = request(ONE);
        until(11.8);

        assertThat(alone).isCompletedWithValue(Outcome.SENT);
    }

    @Test
    void aNoteOutlastsTheRequestBySecondsAndOneWithoutAnAnswerByMinutes() {
        send(ONE);
        guests.mayEndProcesses = false;
        guests.turnOffAnswer = CompletableFuture.failedStage(
                new HypervisorException(HypervisorException.Kind.UNREACHABLE, "no answer", ""));
        assertThat(request(TWO)).isCompletedExceptionally();
        guests.turnOffAnswer = CompletableFuture.completedStage(false);
        send(TWO);

        List.of(ONE, TWO).forEach(vm -> file.turnOffs().removeIfOver(vm, at(15)));
        assertThat(noted()).containsExactlyInAnyOrder(ONE, TWO);
        List.of(ONE, TWO).forEach(vm -> file.turnOffs().removeIfOver(vm, at(18)));
        assertThat(noted()).containsExactly(TWO);
        file.turnOffs().removeIfOver(TWO, at(620));
        assertThat(noted()).isEmpty();
    }

    @Test
    void theNotesOfBothProcessesAndOfPausedGuestsAreKeptApart() {
        file.noteHeld(ONE);
        file.turnOffs().note(ONE, LeaseTurnOff.Caller.GUARD, at(600));
        file.turnOffs().note(ONE, LeaseTurnOff.Caller.AGENT, at(12));

        file.turnOffs().removeIfOver(ONE, at(20));
        assertThat(file.keepHeld(List.of(ONE))).containsExactly(ONE);
        assertThat(file.keepHeld(List.of())).isEmpty();

        assertThat(noted()).containsExactly(ONE);
    }
}
