package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node pauses, saves and resumes guests as its lease ends and returns. */
class NodeLeaseLossTest extends NodeCoreFixture {

    @Test
    void whenTheLeaseIsAboutToEndGuestsArePausedAndGoOnWhenItIsBack() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        assertThat(world.isMarked).isTrue();

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isMarked).isFalse();
        assertThat(record().failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ENDING, PAUSED", "GIVEN_UP, SAVED"})
    void aGuestThatIsRemovedWhileTheLeaseHoldsItGoesOnWithTheLease(LeaseState lost, GuestState held) {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(lost);
        world.pass(Duration.ofSeconds(5));
        world.removed(VM);
        world.pass(Duration.ofSeconds(5));
        assertThat(world.guest(VM)).contains(held);

        world.become(LeaseState.HELD);
        world.pass(Duration.ofSeconds(5));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.core.facts().isListed(VM)).isFalse();
    }

    @Test
    void aRemovedGuestStaysPausedOnAHostThatMayHaveBeenProvedGone() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.removed(VM);

        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.pass(Duration.ofMinutes(1));

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aSelfFencedGuestMayRestartUntilItsRemovalIsRead() {
        isRunningHere();
        assertThat(world.core.facts().mayStart()).isEmpty();

        world.become(LeaseState.ENDING);
        world.become(LeaseState.NONE);
        world.pass(Duration.ofMinutes(1));
        assertThat(world.guest(VM)).contains(GuestState.OFF);
        assertThat(world.core.facts().mayStart()).containsExactly(VM);

        world.removed(VM);
        world.settle();
        assertThat(world.core.facts().mayStart()).isEmpty();
    }

    @Test
    void aStartInProgressCountsAfterTheVmIsRemoved() {
        world.started().change(world.added(VM).assignedTo(SELF));
        NodeEvent started = world.act(world.await(GuestCall.Kind.START));

        world.removed(VM);
        world.settle();
        assertThat(world.core.facts().mayStart()).containsExactly(VM);

        world.give(started);
        assertThat(world.core.facts().mayStart()).isEmpty();
    }

    @Test
    void aNodeWithAnEmptyDiskAssumesThatItsLeasePausedTheGuests() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.isMarked = false;

        world.rejoin(Optional.empty());
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        assertThat(world.isMarked).as("the next process is not as ignorant").isTrue();

        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestGoesOnOnlyByARecordThatWasReadSinceTheLeaseIsBack() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.isStoreAway = true;
        world.pass(Duration.ofMillis(500));
        world.become(LeaseState.HELD);
        world.pass(Duration.ofMinutes(1));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.isStoreAway = false;
        world.pass(Duration.ofSeconds(3));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aPausedCopyThatOthersHaveGotIsTurnedOff() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.NONE);
        world.write(record().assignedTo(OTHER));
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.OFF);
        assertThat(world.phase(VM)).isEqualTo(new Phase.Assigned(OTHER));
    }

    @Test
    void aVmThatReturnsBootsFromItsDisksAndNotFromOldMemory() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.NONE);
        world.write(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.write(record().stopped(OTHER).assignedTo(SELF));
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.story.stream().filter(line -> line.endsWith("stopped vm1") || line.endsWith("executes vm1")))
                .extracting(line -> line.substring(line.indexOf(' ') + 1))
                .containsExactly("executes vm1", "stopped vm1", "executes vm1");
    }

    private void leaseIsGone() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.NONE);
        world.pass(WatchdogRules.REST_BEFORE_SAVE);
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void givenUpMeansSavedSoThatItGoesOnFromItsMemoryIfNobodyHasTakenIt() {
        leaseIsGone();
        world.become(LeaseState.GIVEN_UP);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.SAVED);
        assertThat(world.story).anyMatch(line -> line.endsWith("noted as saved for the lease: vm1"));

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.story).noneMatch(line -> line.endsWith("stopped vm1"));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void aGuestThatCannotBeSavedKeepsItsMemory() {
        leaseIsGone();
        world.failing.put(GuestControl.SAVE, 100);

        world.become(LeaseState.GIVEN_UP);
        world.settle();
        world.pass(Duration.ofMinutes(5));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.become(LeaseState.HELD);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.story).noneMatch(line -> line.endsWith("stopped " + VM));
    }

    @Test
    void aSaveThatHasFailedIsTriedAgain() {
        leaseIsGone();
        world.failing.put(GuestControl.SAVE, 1);

        world.become(LeaseState.GIVEN_UP);
        world.settle();
        world.failing.clear();
        world.pass(Duration.ofSeconds(15));

        assertThat(world.guest(VM)).contains(GuestState.SAVED);
    }

    @Test
    void aSlowPauseCostsNoPowerWhileTheFirstLeaseIsYetToCome() {
        isRunningHere();
        world.rejoin(Optional.empty());
        world.failing.put(GuestControl.PAUSE, 3);

        world.settle();
        world.pass(Duration.ofSeconds(3));

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    private void returnsLate() {
        isRunningHere();
        world.give(new NodeEvent.ReturnedLate(true));
        world.become(LeaseState.GIVEN_UP);
    }

    @Test
    void afterALateReturnASlowPauseKeepsTheGuestInMemoryForTheNextLease() {
        returnsLate();
        NodeDecision.Call pausing = world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.pass(Duration.ofSeconds(15));
        world.give(world.act(pausing));
        world.pass(Duration.ofSeconds(10));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.story).noneMatch(line -> line.endsWith("stopped " + VM));
    }

    @Test
    void afterALateReturnAFailingPauseIsRepeatedUntilTheGraceEnds() {
        returnsLate();
        world.failing.put(GuestControl.PAUSE, 1000);
        world.pass(Duration.ofSeconds(20));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.give(new NodeEvent.ReturnedLate(false));
        world.pass(Duration.ofMillis(300));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aLateReturnGivesNoTimeToAGuestWithAnotherOwner() {
        returnsLate();
        world.next(GuestCall.Kind.PAUSE_FOR_LEASE);

        world.change(record().assignedTo(OTHER));
        world.pass(Duration.ofSeconds(1));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aSaveMayTakeMinutes() {
        leaseIsGone();
        world.become(LeaseState.GIVEN_UP);
        NodeDecision.Call saving = world.next(GuestCall.Kind.SAVE_FOR_LEASE);

        world.pass(Duration.ofMinutes(3));
        world.give(world.act(saving));

        assertThat(world.guest(VM)).contains(GuestState.SAVED);
    }

    @Test
    void aGuestThatTheWatchdogKilledIsStartedAgainAndThatIsNoFailureOfTheVm() {
        isRunningHere();
        world.become(LeaseState.NONE);
        world.asked.clear();
        world.guests.put(VM, GuestState.OFF);
        world.pass(Timeouts.CALL);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aPauseThatFailsIsTriedAgainAndFollowedByTurningOffAtTheEnd() {
        isRunningHere();
        world.failing.put(GuestControl.PAUSE, 100);
        world.become(LeaseState.ENDING);
        world.pass(Duration.ofMillis(500));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.become(LeaseState.NONE);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aPauseThatHangsDoesNotKeepTheNodeFromTurningOff() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.become(LeaseState.NONE);

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aStartThatEndsAfterTheLeaseIsFollowedByAPause() {
        world.started();
        world.change(world.added(VM).assignedTo(SELF));
        NodeEvent done = world.act(world.await(GuestCall.Kind.START));
        world.become(LeaseState.ENDING);
        world.settle();
        world.give(done);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aGuestThatAPersonPausedStaysPaused() {
        isRunningHere();
        VmId second = NodeWorld.vm(2);
        world.change(world.added(second).assignedTo(SELF));
        world.settle();
        world.pass(Timeouts.RESPONSE);
        world.guests.put(second, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.guest(second)).contains(GuestState.PAUSED);
        assertThat(world.isMarked).isFalse();
    }

    /** Else the next process would take it for a failure of the VM that it is off. */
    @Test
    void aGuestThatIsShuttingDownIsPausedLikeAnyOther() {
        isRunningHere();
        world.change(record().withDesired(DesiredState.OFF).withStopRequest(StopRequest.of(OPERATION, false)));
        world.await(GuestCall.Kind.SHUT_DOWN);

        world.become(LeaseState.ENDING);

        assertThat(world.next(GuestCall.Kind.PAUSE_FOR_LEASE).vm()).isEqualTo(record().id());
    }

    @Test
    void theHoldMarkIsAlsoSetForAGuestTurnedOffWithoutAPause() {
        isRunningHere();
        world.change(record().withDesired(DesiredState.OFF).withStopRequest(StopRequest.of(OPERATION, true)));
        // The call hangs, and no other call about the guest is made meanwhile.
        world.await(GuestCall.Kind.TURN_OFF);
        world.become(LeaseState.ENDING);
        assertThat(world.isMarked).isFalse();

        world.become(LeaseState.NONE);

        assertThat(world.guest(VM)).contains(GuestState.OFF);
        assertThat(world.isMarked).isTrue();
    }

    /** The person's pause ended when the guest went on; the next one is the lease's. */
    @Test
    void aGuestResumedByHandWithoutALeaseResumesWhenTheLeaseIsBack() {
        isRunningHere();
        VmId second = NodeWorld.vm(2);
        world.change(world.added(second).assignedTo(SELF));
        world.settle();
        world.pass(Timeouts.RESPONSE);
        world.guests.put(second, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        world.become(LeaseState.ENDING);
        world.settle();

        world.guests.put(second, GuestState.RUNNING);
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(second)).contains(GuestState.PAUSED);
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(second)).contains(GuestState.RUNNING);
    }

    /** The record cannot be read, and others have had the VM since. */
    @Test
    void aPausedGuestDoesNotGoOnByAnOldRecordHoweverOftenItIsAskedAbout() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.NONE);
        world.write(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.isStoreAway = true;
        world.become(LeaseState.HELD);
        world.settle();

        world.give(new NodeEvent.HoldMarkChanged(true));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void noShutdownBeginsWhileAFailedPauseWaitsForItsNextTry() {
        isRunningHere();
        world.failing.put(GuestControl.PAUSE, 2);
        world.become(LeaseState.ENDING);
        world.settle();

        world.change(record().withStopRequest(StopRequest.of(OPERATION, false)));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.now = world.now.plusMillis(200);
        world.give(new NodeEvent.Tick());
        assertThat(world.next(NodeDecision.Call.class).call().kind()).isEqualTo(GuestCall.Kind.PAUSE_FOR_LEASE);
    }
}
