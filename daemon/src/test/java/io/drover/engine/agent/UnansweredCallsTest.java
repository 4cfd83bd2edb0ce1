package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What is never answered is asked for again, and what the watchdog process has done in the meantime is taken up. */
class UnansweredCallsTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    /** The agent stood still for so long that the watchdog process held the guest; then the lease lived again. */
    @Test
    void guestThatTheWatchdogHasPausedGoesOnAndOneThatAPersonPausedDoesNot() {
        VmId other = NodeWorld.vm(2);
        world.runsHere(VM);
        world.change(world.added(other).assignedTo(SELF));
        world.pass(Timeouts.RESPONSE);
        world.guests.put(other, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));

        world.guests.put(VM, GuestState.PAUSED);
        world.isMarked = true;
        world.give(new NodeEvent.HoldMarkChanged(true));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.guest(other)).contains(GuestState.PAUSED);
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void aGuestThatOutlastsItsTurnOffIsTurnedOffAgain() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.become(LeaseState.NONE);
        world.guests.put(VM, GuestState.RUNNING);

        world.pass(Duration.ofMillis(300));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void anUnansweredWriteIsRepeatedAfterRereadingTheRecord() {
        world.started();
        world.change(world.added(VM).assignedTo(SELF));
        while (!world.isAsked(NodeDecision.Commit.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        world.next(NodeDecision.Commit.class);

        world.pass(Timeouts.RESPONSE.plusSeconds(5));

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void answerToAWriteThatWasGivenUpIsNoAnswerToTheNextOne() {
        world.runsHere(VM);
        world.change(world.record(VM).withStopRequest(StopRequest.of(new OperationId("1-1"), true)));
        while (!world.isAsked(NodeDecision.Commit.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        NodeDecision.Commit first = world.next(NodeDecision.Commit.class);

        world.give(new NodeEvent.NotCommitted(VM, first.id() - 1, "late"));
        world.settle();
        assertThat(world.phase(VM)).as("the write is still under way").isInstanceOf(Phase.Placed.class);
        world.give(world.act(first));
        world.settle();

        assertThat(world.phase(VM)).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void hypervisorThatCouldNotBeLookedAtIsLookedAtAgainSoon() {
        world.runsHere(VM);
        world.now = world.now.plusSeconds(1);
        world.give(new NodeEvent.Tick());
        world.give(new NodeEvent.PollFailed(world.next(NodeDecision.Poll.class).id(), "no answer"));
        world.guests.put(VM, GuestState.OFF);

        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM))
                .as("it is seen to have ended, and started again")
                .contains(GuestState.RUNNING);
    }

    /** Only the mark says that the pause is not a person's. */
    @Test
    void guestGoesOnThoughItsPauseTakesEffectOnlyOnceTheLeaseIsBack() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        NodeDecision.Call pause = world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.become(LeaseState.HELD);
        world.settle();

        world.give(world.act(pause));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isMarked).isFalse();
    }

    /** The watchdog process may pause it at the very moment at which the agent resumes it. */
    @Test
    void guestThatIsPausedAgainBeforeItIsSeenToGoOnIsResumedOnceMore() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.settle();
        world.become(LeaseState.HELD);
        NodeEvent resumed = world.act(world.await(GuestCall.Kind.RESUME));
        world.guests.put(VM, GuestState.PAUSED);
        world.give(resumed);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void guestThatIsPausedLongAfterThePauseWasGivenUpGoesOn() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.next(GuestCall.Kind.PAUSE_FOR_LEASE);
        world.become(LeaseState.HELD);
        world.pass(Timeouts.CALL.plusSeconds(60));

        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestThatCannotBePausedIsTurnedOffAtExpiry() {
        world.runsHere(VM);
        world.failing.put(GuestControl.PAUSE, 2);

        world.become(LeaseState.NONE);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void callIsNotGivenUpBecauseTheRecordCannotBeRead() {
        world.runsHere(VM);
        world.change(world.record(VM).withDesired(DesiredState.OFF));
        world.await(GuestCall.Kind.SHUT_DOWN);
        world.isStoreAway = true;
        world.give(new NodeEvent.RecordHinted(VM));

        world.pass(Duration.ofMinutes(1));

        assertThat(world.core.facts().trouble(VM)).isEmpty();
        assertThat(world.guest(VM)).as("no second call is made").contains(GuestState.RUNNING);
    }

    @Test
    void writeThatComesTooLateIsMadeAgainAtOnceByTheNewRecord() {
        world.runsHere(VM);
        world.change(world.record(VM).withStopRequest(StopRequest.of(new OperationId("1-1"), true)));
        while (!world.isAsked(NodeDecision.Commit.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        world.write(world.store.get(VM).record().withDesired(DesiredState.OFF));

        world.settle();

        assertThat(world.phase(VM)).isInstanceOf(Phase.Stopped.class);
        assertThat(world.record(VM).desired()).isEqualTo(DesiredState.OFF);
    }

    @Test
    void guestThatEndsByItselfWhileTheLeaseIsHeldHasFailed() {
        world.runsHere(VM);
        world.guests.put(VM, GuestState.OFF);

        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.record(VM).failures()).hasSize(1);
    }

    @Test
    void recordWhoseReadingIsNeverAnsweredIsReadAgain() {
        world.started();
        world.change(world.added(VM).assignedTo(NodeWorld.SELF));
        while (!world.isAsked(NodeDecision.ReadRecord.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        world.next(NodeDecision.ReadRecord.class);

        world.pass(Timeouts.RESPONSE.plusSeconds(1));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    /** The reading that is under way may have missed it. */
    @Test
    void assignmentThatComesWhileTheLastOnesAreReadIsReadToo() {
        world.started();
        world.give(new NodeEvent.Hinted(WatchedRecord.ASSIGNMENTS));
        NodeEvent before = world.act(world.next(NodeDecision.Read.class));
        world.change(world.added(VM).assignedTo(NodeWorld.SELF));

        world.give(before);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }
}
