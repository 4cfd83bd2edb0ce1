package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.AffinityRule;
import io.drover.model.ClusterSettings;
import io.drover.model.DesiredState;
import io.drover.model.FailoverPolicy;
import io.drover.model.FencingState;
import io.drover.model.GuestControl;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.LeaseState;
import io.drover.model.MigrationResult;
import io.drover.model.OperationId;
import io.drover.model.Phase;
import io.drover.model.StopRequest;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a node does with its own VMs. */
class NodeCoreTest {
    private static final VmId VM = NodeWorld.vm(1);
    private static final OperationId OPERATION = new OperationId("1-1");

    private final NodeWorld world = new NodeWorld();

    private void isRunningHere() {
        world.runsHere(VM);
    }

    private VmRecord record() {
        return world.record(VM);
    }

    @Test
    void whatIsAssignedIsClaimedAndThenStarted() {
        isRunningHere();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void whatRunsHereIsPutOnRecordAsItsHypervisorKnowsIt() {
        world.hypervisorId = "A1";
        world.definition = "/vms/a";
        isRunningHere();
        world.pass(Duration.ofSeconds(5));
        assertThat(record().spec().hypervisorId()).isEqualTo("A1");
        assertThat(record().spec().definition()).isEqualTo("/vms/a");
        long revision = record().revision();

        world.definition = "";
        world.pass(Duration.ofSeconds(5));
        assertThat(record().revision()).as("what is not known now says nothing").isEqualTo(revision);

        world.definition = "/vms/b";
        world.pass(Duration.ofSeconds(5));
        assertThat(record().spec().definition()).isEqualTo("/vms/b");
        assertThat(record().revision()).isEqualTo(revision + 1);
    }

    @Test
    void nothingIsClaimedBeforeTheLeaseIsHeld() {
        world.start(Optional.empty());
        world.change(world.added(VM).assignedTo(SELF));
        world.settle();
        assertThat(world.phase(VM)).isEqualTo(new Phase.Assigned(SELF));

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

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

    @Test
    void whatTheLeaseHasEndedMayStartAgainUntilItIsReadThatItWasTakenOut() {
        isRunningHere();
        assertThat(world.core.mayStart()).isEmpty();

        world.become(LeaseState.ENDING);
        world.become(LeaseState.NONE);
        world.pass(Duration.ofMinutes(1));
        assertThat(world.guest(VM)).contains(GuestState.OFF);
        assertThat(world.core.mayStart()).containsExactly(VM);

        world.removed(VM);
        world.settle();
        assertThat(world.core.mayStart()).isEmpty();
    }

    @Test
    void whatIsBeingStartedMayStartAlthoughItWasTakenOutMeanwhile() {
        world.started().change(world.added(VM).assignedTo(SELF));
        while (!world.isAsked(NodeDecision.Start.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        NodeEvent started = world.act(world.next(NodeDecision.Start.class));

        world.removed(VM);
        world.settle();
        assertThat(world.core.mayStart()).containsExactly(VM);

        world.give(started);
        assertThat(world.core.mayStart()).isEmpty();
    }

    @Test
    void whoHasLostItsDiskPutsOnRecordThatTheLeaseMayHavePausedAGuest() {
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
    void aVmThatWentAroundAndCameBackStartsFromItsDisksAndNotFromAnOldMemory() {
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
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void givenUpMeansSavedSoThatItGoesOnFromItsMemoryIfNobodyHasTakenIt() {
        leaseIsGone();
        world.become(LeaseState.GIVEN_UP);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.SAVED);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.story).noneMatch(line -> line.endsWith("stopped vm1"));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void whatCannotBeSavedIsTurnedOffAndThatIsNoFailureOfTheVm() {
        leaseIsGone();
        world.failing.put(GuestControl.SAVE, 1);
        world.become(LeaseState.GIVEN_UP);
        world.settle();
        world.pass(Duration.ofSeconds(1));
        assertThat(world.guest(VM)).contains(GuestState.OFF);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    /** Another host may be waiting for its storage. */
    @Test
    void savingThatTakesTooLongIsCutShort() {
        leaseIsGone();
        world.become(LeaseState.GIVEN_UP);
        NodeDecision.Control saving = world.next(NodeDecision.Control.class);
        assertThat(saving.action()).isEqualTo(GuestControl.SAVE);

        world.pass(NodeCore.SAVING.minusSeconds(1));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aGuestThatTheGuardKilledIsStartedAgainAndThatIsNoFailureOfTheVm() {
        isRunningHere();
        world.become(LeaseState.NONE);
        world.asked.clear();
        world.guests.put(VM, GuestState.OFF);
        world.pass(NodeCore.CALL_PATIENCE);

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
    void aGuestThatIsWantedAgainBeforeItHasShutDownIsLeftAlone() {
        isRunningHere();
        VmRecord before = record();
        world.change(before.withStopRequest(StopRequest.of(OPERATION, false)));
        while (!world.isAsked(NodeDecision.Stop.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        NodeDecision.Stop stop = world.next(NodeDecision.Stop.class);

        world.change(record().withoutStopRequest());
        while (!world.isAsked(NodeDecision.CallOff.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }

        assertThat(world.next(NodeDecision.CallOff.class).id()).isEqualTo(stop.id());
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isAsked(NodeDecision.Stop.class)).isFalse();

        world.act(stop);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.guest(VM)).as("it had heard that it was to shut down").contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aGuestThatShutsDownAfterItsStopWasCalledOffStartsAgainWithoutAFailure() {
        isRunningHere();
        world.change(record().withStopRequest(StopRequest.of(OPERATION, false)));
        while (!world.isAsked(NodeDecision.Stop.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        NodeEvent stopped = world.act(world.next(NodeDecision.Stop.class));
        world.write(record().withoutStopRequest());

        world.give(stopped);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aPauseThatHangsDoesNotKeepTheNodeFromTurningOff() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.next(NodeDecision.Control.class);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.become(LeaseState.NONE);

        assertThat(world.next(NodeDecision.Stop.class).grace()).isEqualTo(Duration.ZERO);
    }

    @Test
    void aStartThatEndsAfterTheLeaseIsFollowedByAPause() {
        world.started();
        world.change(world.added(VM).assignedTo(SELF));
        while (!world.isAsked(NodeDecision.Start.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        NodeEvent done = world.act(world.next(NodeDecision.Start.class));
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
        world.pass(NodeCore.PATIENCE);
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

    @Test
    void aRestartedAgentPausesNothingWhileTheLeaseOfItsPredecessorLives() {
        isRunningHere();
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.settle();
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.story).noneMatch(line -> line.contains("paused"));
    }

    @Test
    void aRestartedAgentThatGetsNoLeasePausesAndLaterTurnsOff() {
        isRunningHere();
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.pass(Duration.ofSeconds(3));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        world.pass(Duration.ofSeconds(7));
        assertThat(world.guest(VM)).contains(GuestState.OFF);

        world.become(LeaseState.HELD);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aProcessThatFindsThemPausedByTheLeaseAdoptsAndResumes() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.rejoin(Optional.empty());
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        world.pass(NodeCore.CALL_PATIENCE);
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void aPauseThatAnEarlierProcessBeganIsUndoneHoweverLateItTakesEffect() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.settle();
        world.pass(NodeCore.CALL_PATIENCE.minusSeconds(10));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.pass(Duration.ofSeconds(10));
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).as("paused by a person").contains(GuestState.PAUSED);
    }

    @Test
    void aNodeThatHasLostWhatItKeptLetsAPausedGuestGoOn() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.isMarked = false;
        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void aGuestThatAMigrationHasLeftPausedGoesOn() {
        isRunningHere();
        world.give(new NodeEvent.MigrationBegan(VM));
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.give(new NodeEvent.MigrationEnded(VM));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aNodeThatKnowsOfNoMarkLeavesAPausedGuestAlone() {
        isRunningHere();
        world.pass(NodeCore.PATIENCE);
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 2));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aStartThatComesThroughAfterTheVmWasTurnedOffElsewhereIsUndone() {
        world.started();
        world.change(world.added(VM).withDesired(DesiredState.OFF).stopped(OTHER));
        world.settle();
        world.guests.put(VM, GuestState.RUNNING);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aRevokedIncarnationJoinsAnewAsSoonAsTheRecordsAnswer() {
        isRunningHere();
        world.isStoreAway = true;
        world.give(new NodeEvent.Revoked());
        world.settle();
        assertThat(world.isRejoining).isFalse();

        world.isStoreAway = false;
        world.pass(Duration.ofSeconds(3));

        assertThat(world.isRejoining).isTrue();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aFencedIncarnationJoinsAnewOnceItHasContactToItsVoters() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.become(LeaseState.NONE);
        world.settle();
        world.fence(FencingState.FENCING);
        world.settle();
        assertThat(world.isRejoining).isFalse();

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.isRejoining).isTrue();
    }

    /** It was fenced while it was away, and a copy of its configuration had its name for a while. */
    @Test
    void anIncarnationWhoseNameAnotherHostHasGotJoinsAnewOnceItHasGivenUpItsGuests() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.become(LeaseState.NONE);
        world.joinElsewhere();
        world.settle();
        assertThat(world.isRejoining).isFalse();

        world.become(LeaseState.GIVEN_UP);
        world.settle();

        assertThat(world.isRejoining).isTrue();
    }

    /** Its host was suspended as it joined, and was fenced before it had a lease. */
    @Test
    void anIncarnationThatNeverHadALeaseJoinsAnewThoughAnotherHostHasHadItsName() {
        world.start(Optional.empty());
        world.joinElsewhere();
        world.settle();
        assertThat(world.isRejoining).isFalse();

        world.give(new NodeEvent.Revoked());
        world.settle();

        assertThat(world.isRejoining).isTrue();
    }

    @Test
    void whoIsAboutToJoinAnewBeginsNothing() {
        isRunningHere();
        world.fence(FencingState.FENCING);
        world.settle();
        assertThat(world.isRejoining).isTrue();
        world.change(world.added(NodeWorld.vm(2)).assignedTo(SELF));
        world.settle();

        assertThat(world.phase(NodeWorld.vm(2))).isEqualTo(new Phase.Assigned(SELF));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aStartThatWaitsForItsStorageIsNoFailureAndIsTriedAgain() {
        world.started();
        world.locked.add(VM);
        world.change(world.added(VM).assignedTo(SELF));
        world.settle();
        world.pass(Duration.ofSeconds(60));
        assertThat(world.core.trouble(VM)).startsWith("waiting: its storage is still held by another host");
        assertThat(record().failures()).isEmpty();
        assertThat(world.told.stream().filter(each -> each.toString().contains("waits for its storage")))
                .hasSize(1);

        world.locked.clear();
        world.pass(Duration.ofSeconds(10));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.core.trouble(VM)).isEmpty();
    }

    @Test
    void aStartThatFailsIsCountedUntilTheVmIsGivenBack() {
        world.started();
        world.failing.put(GuestControl.RESTORE, 1);
        world.change(world.added(VM).assignedTo(SELF));
        world.pass(Duration.ofSeconds(30));

        assertThat(record().failures()).hasSize(4);
        assertThat(record().phase()).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void aTargetThatDestroyedTheCopyItselfIsSureThatItNeverRan() {
        leftBehindAsTarget(GuestState.ARRIVED);

        assertThat(record().lastMigration().orElseThrow().outcome()).isEqualTo(MigrationResult.Outcome.FAILED);
        assertThat(world.guest(VM)).isEmpty();
    }

    @Test
    void aTargetThatFindsNothingAfterARestartSaysThatTheGuestMayHaveRun() {
        leftBehindAsTarget(null);

        assertThat(record().lastMigration().orElseThrow().outcome()).isEqualTo(MigrationResult.Outcome.LOST);
    }

    /** A process that begins finds an attempt whose target this node is, and what that has left. */
    private void leftBehindAsTarget(@Nullable GuestState state) {
        world.write(world.added(VM)
                .assignedTo(OTHER)
                .claimedBy(OTHER, 1)
                .migrating(new Phase.Migrating(OTHER, 1, SELF, OPERATION, 1)));
        if (state != null) {
            world.guests.put(VM, state);
        }
        world.started();
    }

    @Test
    void aGuestThatFellOverIsCountedAndStartedAgain() {
        isRunningHere();
        world.guests.put(VM, GuestState.OFF);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).hasSize(1);
    }

    @Test
    void aStopIsCarriedOutAndRecordedEvenWithoutALease() {
        isRunningHere();
        world.become(LeaseState.ENDING);
        world.settle();
        world.change(record().withDesired(DesiredState.OFF).withStopRequest(StopRequest.of(OPERATION, true)));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.OFF);
        assertThat(world.phase(VM)).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void aCopyIsTurnedOffOnlyIfTheRecordReadOnceMoreStillSaysSo() {
        isRunningHere();
        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.give(world.act(world.next(NodeDecision.Read.class)));
        world.give(world.act(world.next(NodeDecision.ReadRecord.class)));
        assertThat(world.isAsked(NodeDecision.Stop.class)).isFalse();
        world.change(record().assignedTo(SELF).claimedBy(SELF, 1));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void anAttemptIsSentOnceAndOneOfAnEarlierProcessIsRecovered() {
        isRunningHere();
        world.change(record().migrating(new Phase.Migrating(SELF, 1, OTHER, OPERATION, 1)));
        world.settle();
        assertThat(world.sessions).containsExactly(VM);

        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.sessions).isEmpty();
        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 2));
        assertThat(world.told).contains(new NodeDecision.VoidAttempt(VM, OPERATION, 1));
    }

    @Test
    void migrationsAreToldOfTheLease() {
        isRunningHere();
        world.told.clear();
        world.become(LeaseState.ENDING);
        world.become(LeaseState.NONE);
        world.become(LeaseState.HELD);

        assertThat(world.told.stream().filter(NodeDecision.TellMigrations.class::isInstance))
                .containsExactly(new NodeDecision.TellMigrations(false), new NodeDecision.TellMigrations(true));
    }

    @Test
    void aGuestThatIsBeingSentIsPausedAsWell() {
        isRunningHere();
        world.change(record().migrating(new Phase.Migrating(SELF, 1, OTHER, OPERATION, 1)));
        world.settle();
        world.become(LeaseState.ENDING);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    /** Its hypervisor would let it go on by itself if the copy failed. */
    @Test
    void aGuestThatIsHeldForTheLastPartOfItsCopyIsPausedAllTheSame() {
        isRunningHere();
        world.change(record().migrating(new Phase.Migrating(SELF, 1, OTHER, OPERATION, 1)));
        world.settle();
        world.now = world.now.plusSeconds(1);
        world.give(new NodeEvent.Tick());
        GuestStatus held = new GuestStatus(VM, GuestState.PAUSED, 1, true, "", "", "", false);
        world.give(new NodeEvent.Looked(world.next(NodeDecision.Look.class).id(), List.of(held)));
        assertThat(world.isAsked(NodeDecision.Control.class)).isFalse();

        world.become(LeaseState.ENDING);

        assertThat(world.next(NodeDecision.Control.class).action()).isEqualTo(GuestControl.PAUSE);
    }

    /** Else the next process would take it for a failure of the VM that it is off. */
    @Test
    void whatIsTurnedOffAtTheEndOfTheLeaseWithoutAPauseBeforeIsMarkedToo() {
        isRunningHere();
        world.change(record().withDesired(DesiredState.OFF).withStopRequest(StopRequest.of(OPERATION, false)));
        while (!world.isAsked(NodeDecision.Stop.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        // The guest takes its time to shut down, and no other call about it is made meanwhile.
        world.next(NodeDecision.Stop.class);
        world.become(LeaseState.ENDING);
        assertThat(world.isMarked).isFalse();

        world.become(LeaseState.NONE);

        assertThat(world.next(NodeDecision.Stop.class).grace()).isEqualTo(Duration.ZERO);
        assertThat(world.isMarked).isTrue();
    }

    @Test
    void aLookThatBeganBeforeADeedEndedSaysNothing() {
        isRunningHere();
        world.pass(Duration.ofMillis(999));
        world.now = world.now.plusMillis(5);
        world.give(new NodeEvent.Tick());
        NodeDecision.Look before = world.next(NodeDecision.Look.class);
        NodeEvent stale = world.act(before);
        world.change(record().withStopRequest(StopRequest.of(OPERATION, true)));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.OFF);
        world.give(stale);
        world.settle();

        assertThat(world.phase(VM)).isInstanceOf(Phase.Stopped.class);
        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aLookThatWasGivenUpIsIgnoredWhenItIsAnsweredAfterTheNextOne() {
        isRunningHere();
        world.now = world.now.plusSeconds(1);
        world.give(new NodeEvent.Tick());
        NodeEvent late = world.act(world.next(NodeDecision.Look.class));
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(NodeCore.PATIENCE);
        assertThat(world.core.guests()).extracting(GuestStatus::state).containsExactly(GuestState.PAUSED);
        world.give(late);

        assertThat(world.core.guests()).extracting(GuestStatus::state).containsExactly(GuestState.PAUSED);
    }

    @Test
    void aVmWithoutARecordIsLeftAlone() {
        world.guests.put(VM, GuestState.RUNNING);
        world.started();
        world.become(LeaseState.ENDING);
        world.become(LeaseState.GIVEN_UP);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aTickBeforeAnythingIsDueDecidesNothing() {
        isRunningHere();

        assertThat(world.core.wakeAt()).contains(world.now.plusSeconds(1));
        assertThat(world.core.on(new NodeEvent.Tick(), world.now.plusMillis(999)))
                .isEqualTo(List.of());
    }

    @Test
    void aLookThatBeganBeforeAStartEndedIsNoSignOfAFailure() {
        world.started();
        world.now = world.now.plusSeconds(1);
        world.give(new NodeEvent.Tick());
        NodeEvent before = world.act(world.next(NodeDecision.Look.class));
        world.change(world.added(VM).assignedTo(SELF));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.give(before);
        world.settle();

        assertThat(record().failures()).isEmpty();
    }

    /** The person's pause ended when the guest went on; the next one is the lease's. */
    @Test
    void aGuestThatAPersonLetGoOnWhileThereWasNoLeaseGoesOnWhenItIsBack() {
        isRunningHere();
        VmId second = NodeWorld.vm(2);
        world.change(world.added(second).assignedTo(SELF));
        world.settle();
        world.pass(NodeCore.PATIENCE);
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

    /** Its hypervisor may have begun it long after it was said to have failed, and another node is to start it now. */
    @Test
    void aStartThatComesThroughLongAfterItFailedIsUndoneAlsoOnceOthersHaveHadTheVm() {
        world.started();
        world.failing.put(GuestControl.RESTORE, 100);
        world.change(world.added(VM).assignedTo(SELF));
        world.pass(Duration.ofMinutes(1));
        assertThat(record().phase()).isInstanceOf(Phase.Stopped.class);
        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.pass(Duration.ofMinutes(1));
        world.change(world.store.get(VM).record().stopped(OTHER));
        world.settle();

        world.guests.put(VM, GuestState.RUNNING);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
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
    void theClustersSettingsAreTakenWhenTheyChange() {
        world.started();
        world.settings = ClusterSettings.DEFAULTS.withRules(
                List.of(new AffinityRule("apart", AffinityRule.Kind.SEPARATE, List.of(VM, NodeWorld.vm(2)), true)));

        world.give(new NodeEvent.Hinted(WatchedRecord.SETTINGS));
        world.settle();

        assertThat(world.core.settings()).isEqualTo(world.settings);
    }

    @Test
    void aVmThatHasLeftForGoodIsForgotten() {
        isRunningHere();
        world.guests.remove(VM);
        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.pass(Duration.ofSeconds(30));
        assertThat(world.core.record(VM)).isEmpty();
    }

    @Test
    void aGuestThatEndedWhileDisarmedStartsWhenThatTimeIsOver() {
        world.settings = world.settings.withFailover(
                FailoverPolicy.DEFAULTS.disarmed(Optional.of(world.now.plusSeconds(15)), ""));
        isRunningHere();
        world.guests.put(VM, GuestState.OFF);
        world.pass(Duration.ofSeconds(14));
        assertThat(world.guest(VM)).contains(GuestState.OFF);
        world.pass(Duration.ofSeconds(11));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }
}
