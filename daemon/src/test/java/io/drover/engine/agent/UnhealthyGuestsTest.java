package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.ReadySign;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnhealthyGuestsTest extends NodeCoreFixture {
    private void isFound(GuestState state, Vitals vitals) {
        world.guests.put(VM, state);
        world.vitals = vitals;
        world.pass(Duration.ofSeconds(2));
    }

    private void orderReset() {
        world.give(new NodeEvent.ToBeReset(List.of(VM)));
        world.pass(Duration.ofSeconds(2));
    }

    @Test
    void aResetCountsAsAFailureAndTheGuestStartsAgain() {
        isRunningHere();
        isFound(GuestState.RUNNING, Vitals.SILENT);
        orderReset();

        assertThat(record().failures())
                .extracting(VmFailure::reason)
                .containsExactly("was found not running: it was unresponsive, and has been reset");
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestThatAnswersAgainIsNotResetThenOrLater() {
        isRunningHere();
        isFound(GuestState.RUNNING, Vitals.BEATING);
        orderReset();
        isFound(GuestState.RUNNING, Vitals.SILENT);

        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aGuestThatWasStoppedForItsDisksGoesOnButNotOneThatAPersonHasPaused() {
        isRunningHere();
        world.pass(Timeouts.RESPONSE);
        isFound(GuestState.PAUSED, Vitals.UNKNOWN);
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        isFound(GuestState.PAUSED, Vitals.STALLED);
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aGuestWhoseStorageReturnsWithoutALeaseRestsBeforeItIsSaved() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        isFound(GuestState.PAUSED, Vitals.STALLED);
        world.become(LeaseState.GIVEN_UP);
        world.pass(Duration.ofMinutes(1));

        world.vitals = Vitals.UNKNOWN;
        world.pass(WatchdogRules.REST_BEFORE_SAVE.minusMillis(1));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        world.pass(WatchdogRules.REST_BEFORE_SAVE);
        assertThat(world.guest(VM)).contains(GuestState.SAVED);
    }

    @Test
    void aGuestThatHypervResumesWithoutALeaseHasTimeToPauseAgain() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.NONE);
        isFound(GuestState.PAUSED, Vitals.STALLED);

        world.guests.put(VM, GuestState.RUNNING);
        world.vitals = Vitals.UNKNOWN;
        world.now = world.core.wakeAt().orElseThrow();
        world.give(new NodeEvent.Tick());
        world.give(world.act(world.next(NodeDecision.Poll.class)));
        NodeDecision.Call slowPause = world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.pass(WatchdogRules.SECOND_PAUSE.minusMillis(100));
        world.give(world.act(slowPause));

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aHypervGuestThatWasPausedForTheLeaseGoesOnOnceItsStorageIsBack() {
        world.hasRegistrations = true;
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        isFound(GuestState.PAUSED, Vitals.STALLED);

        world.become(LeaseState.HELD);
        world.pass(Duration.ofMinutes(1));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        isFound(GuestState.PAUSED, Vitals.UNKNOWN);
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aStalledGuestDoesNotGoOnFromOldMemory() {
        isRunningHere();
        world.pass(Timeouts.RESPONSE);
        world.failing.put(GuestControl.RESTORE, 1);
        isFound(GuestState.PAUSED, Vitals.STALLED);
        world.failing.clear();
        world.outdated.add(VM);
        world.change(record().stopped(NodeWorld.OTHER).assignedTo(NodeWorld.SELF));
        world.settle();
        world.pass(Duration.ofSeconds(40));

        assertThat(world.story).anyMatch(line -> line.endsWith("stopped " + VM));
    }

    private void startsWith(String readyWhen) {
        world.started();
        VmRecord vm = world.added(VM);
        world.change(
                vm.withSpec(vm.spec().withReadyWhen(new ReadySign(readyWhen))).assignedTo(NodeWorld.SELF));
        world.pass(Duration.ofMinutes(1));
        assertThat(world.core.facts().isWarmingUp(VM)).isTrue();
    }

    @Test
    void aGuestIsReadyWithItsFirstHeartbeat() {
        startsWith("heartbeat");
        isFound(GuestState.RUNNING, Vitals.BEATING);

        assertThat(world.core.facts().isWarmingUp(VM)).isFalse();
    }

    @Test
    void aGuestIsReadyOnceItsPortIsOpen() {
        startsWith("db:1433");
        isFound(GuestState.RUNNING, Vitals.BEATING);
        assertThat(world.core.facts().awaitedPorts()).containsOnlyKeys(VM);

        world.give(new NodeEvent.Ready(VM));
        assertThat(world.core.facts().isWarmingUp(VM)).isFalse();
    }

    @Test
    void aSignThatNeverComesHoldsNobodyBackForEver() {
        startsWith("heartbeat");
        world.pass(ReadySign.PATIENCE);

        assertThat(world.core.facts().isWarmingUp(VM)).isFalse();
    }

    @Test
    void anOrderToResumeEndsOnlyThePresentPause() {
        isRunningHere();
        world.pass(Timeouts.RESPONSE);
        isFound(GuestState.PAUSED, Vitals.UNKNOWN);
        assertThat(world.told)
                .filteredOn(event -> event.toString().contains("paused outside Drover"))
                .hasSize(1);

        world.give(new NodeEvent.ToBeResumed(List.of(VM)));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        isFound(GuestState.PAUSED, Vitals.UNKNOWN);
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @ParameterizedTest
    @CsvSource({"RUNNING", "PAUSED"})
    void anOrderToResumeDoesNothingWithoutTheLease(GuestState before) {
        isRunningHere();
        isFound(before, Vitals.UNKNOWN);
        world.become(LeaseState.ENDING);
        world.settle();

        world.give(new NodeEvent.ToBeResumed(List.of(VM)));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }
}
