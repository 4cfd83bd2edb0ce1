package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.UsualSettings;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpecBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does with its own VMs. */
class NodeCoreTest extends NodeCoreFixture {

    @Test
    void whatIsAssignedIsClaimedAndThenStarted() {
        isRunningHere();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aRunningGuestsIdentityIsRecordedFromItsHypervisor() {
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAShutdownGivesTheGuestTime(boolean turnsOff) {
        isRunningHere();
        world.change(record().withStopRequest(StopRequest.of(OPERATION, turnsOff)));

        assertThat(world.await(turnsOff ? GuestCall.Kind.TURN_OFF : GuestCall.Kind.SHUT_DOWN)
                        .call()
                        .grace()
                        .isZero())
                .isEqualTo(turnsOff);
    }

    @Test
    void aGuestThatIsWantedAgainBeforeItHasShutDownIsLeftAlone() {
        isRunningHere();
        VmRecord before = record();
        world.change(before.withStopRequest(StopRequest.of(OPERATION, false)));
        NodeDecision.Call stop = world.await(GuestCall.Kind.SHUT_DOWN);

        world.change(record().withoutStopRequest());
        while (!world.isAsked(NodeDecision.CallOff.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }

        assertThat(world.next(NodeDecision.CallOff.class).id()).isEqualTo(stop.id());
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isAsked(NodeDecision.Call.class)).isFalse();

        world.act(stop);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.guest(VM)).as("it had heard that it was to shut down").contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
    }

    @Test
    void aShutdownAfterACancelledStopRestartsWithoutAFailure() {
        isRunningHere();
        world.change(record().withStopRequest(StopRequest.of(OPERATION, false)));
        NodeEvent stopped = world.act(world.await(GuestCall.Kind.SHUT_DOWN));
        world.write(record().withoutStopRequest());

        world.give(stopped);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(record().failures()).isEmpty();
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
    void aStartThatWaitsForItsStorageIsNoFailureAndIsTriedAgain() {
        world.started();
        world.locked.add(VM);
        world.change(world.added(VM).assignedTo(SELF));
        world.settle();
        world.pass(Duration.ofSeconds(60));
        assertThat(world.core.facts().trouble(VM)).startsWith("waiting for another host to release its storage");
        assertThat(record().failures()).isEmpty();
        assertThat(world.told.stream().filter(each -> each.toString().contains("waits for its storage")))
                .hasSize(1);

        world.locked.clear();
        world.pass(Duration.ofSeconds(10));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.core.facts().trouble(VM)).isEmpty();
    }

    @Test
    void thePausesBetweenFailedStartsGrow() {
        world.started();
        world.failing.put(GuestControl.RESTORE, 1);
        VmRecord vm = world.added(VM);
        world.change(vm.withSpec(VmSpecBuilder.builder(vm.spec()).maxRestarts(6).build())
                .assignedTo(SELF));
        world.settle();
        Instant first = world.now;

        world.pass(Duration.ofSeconds(60));

        assertThat(record().failures())
                .extracting(failure -> Duration.between(first, failure.at()).toSeconds())
                .containsExactly(0L, 2L, 4L, 8L, 16L, 32L, 48L);
    }

    @Test
    void aRefusedSavedStateThatIsNeverHandedOverIsNotAwaitedForEver() {
        world.started();
        world.locked.add(VM);
        world.change(world.added(VM)
                .withSavedState(SavedState.BY_DROVER.withRefusal(NodeWorld.OTHER))
                .assignedTo(SELF));
        world.settle();

        world.pass(Duration.ofSeconds(60));

        assertThat(record().phase()).isInstanceOf(Phase.Stopped.class);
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
        assertThat(world.isAsked(NodeDecision.Call.class)).isFalse();
        world.change(record().assignedTo(SELF).claimedBy(SELF, 1));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aLookThatBeganBeforeADeedEndedSaysNothing() {
        isRunningHere();
        world.pass(Duration.ofMillis(999));
        world.now = world.now.plusMillis(5);
        world.give(new NodeEvent.Tick());
        NodeDecision.Poll before = world.next(NodeDecision.Poll.class);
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
        NodeEvent late = world.act(world.next(NodeDecision.Poll.class));
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Timeouts.RESPONSE);
        assertThat(world.core.facts().guests()).extracting(GuestStatus::state).containsExactly(GuestState.PAUSED);
        world.give(late);

        assertThat(world.core.facts().guests()).extracting(GuestStatus::state).containsExactly(GuestState.PAUSED);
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
        NodeEvent before = world.act(world.next(NodeDecision.Poll.class));
        world.change(world.added(VM).assignedTo(SELF));
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.give(before);
        world.settle();

        assertThat(record().failures()).isEmpty();
    }

    /** Its hypervisor may have begun it long after it was said to have failed, and another node is to start it now. */
    @Test
    void aVeryLateStartIsUndoneEvenAfterTheVmHasMoved() {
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

    @Test
    void theClustersSettingsAreTakenWhenTheyChange() {
        world.started();
        world.settings = UsualSettings.NEWEST.withRules(
                List.of(new AffinityRule("apart", AffinityRule.Kind.SEPARATE, List.of(VM, NodeWorld.vm(2)), true)));

        world.give(new NodeEvent.Hinted(WatchedRecord.SETTINGS));
        world.settle();

        assertThat(world.core.facts().settings()).isEqualTo(world.settings);
    }

    @Test
    void aVmThatHasLeftForGoodIsForgotten() {
        isRunningHere();
        world.guests.remove(VM);
        world.change(record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.pass(Duration.ofSeconds(30));
        assertThat(world.core.facts().record(VM)).isEmpty();
    }

    @Test
    void aGuestThatEndedWhileSuspendedStartsWhenThatTimeIsOver() {
        world.settings = world.settings.withFailover(
                FailoverPolicy.DEFAULTS.suspended(Optional.of(world.now.plusSeconds(15)), ""));
        isRunningHere();
        world.guests.put(VM, GuestState.OFF);
        world.pass(Duration.ofSeconds(14));
        assertThat(world.guest(VM)).contains(GuestState.OFF);
        world.pass(Duration.ofSeconds(11));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }
}
