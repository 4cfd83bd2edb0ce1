package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node does after its agent restarts or its incarnation ends. */
class NodeRejoinTest extends NodeCoreFixture {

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
    void aRestartedAgentThatGetsNoLeasePausesAndLaterSaves() {
        isRunningHere();
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.pass(Duration.ofSeconds(3));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
        world.pass(Duration.ofSeconds(7));
        assertThat(world.guest(VM)).contains(GuestState.SAVED);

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
        world.pass(Timeouts.CALL);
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
        world.pass(Timeouts.CALL.minusSeconds(10));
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
    void aNodeThatKnowsOfNoMarkLeavesAPausedGuestAlone() {
        isRunningHere();
        world.pass(Timeouts.RESPONSE);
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
    void aRevokedIncarnationRejoinsAsSoonAsTheRecordsAnswer() {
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
    void aFencedIncarnationRejoinsOnceItHasContactToItsVoters() {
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
    void aSupersededNodeRejoinsOnceItHasGivenUpItsGuests() {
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
    void aSupersededNodeThatNeverHadALeaseRejoins() {
        world.start(Optional.empty());
        world.joinElsewhere();
        world.settle();
        assertThat(world.isRejoining).isFalse();

        world.give(new NodeEvent.Revoked());
        world.settle();

        assertThat(world.isRejoining).isTrue();
    }

    @Test
    void aNodeThatIsAboutToRejoinStartsNothing() {
        isRunningHere();
        world.fence(FencingState.FENCING);
        world.settle();
        assertThat(world.isRejoining).isTrue();
        world.change(world.added(NodeWorld.vm(2)).assignedTo(SELF));
        world.settle();

        assertThat(world.phase(NodeWorld.vm(2))).isEqualTo(new Phase.Assigned(SELF));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }
}
