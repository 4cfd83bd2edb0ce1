package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An incarnation takes over from the one before it, which may have left calls that are still under way. */
class TakingOverTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    private Optional<InheritedLease> leaseLeft(Duration time) {
        Instant pausesAt = world.now.plus(time);
        return Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7)));
    }

    @Test
    void guestsArePausedJustBeforeTheInheritedLeaseEnds() {
        world.runsHere(VM);
        world.rejoin(leaseLeft(Duration.ofMillis(2345)));

        world.pass(Duration.ofMillis(2344));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        world.pass(Duration.ofMillis(1));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aLateStartOfAnEarlierIncarnationIsUndone() {
        world.started();
        world.change(world.added(VM).assignedTo(SELF));
        while (!world.isAsked(NodeDecision.Call.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
        world.rejoin(Optional.empty());
        world.write(world.store.get(VM).record().stopped(SELF));
        world.become(LeaseState.HELD);
        world.settle();

        world.guests.put(VM, GuestState.RUNNING);
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void aCopyThatMustNotRunIsTurnedOffAgainAtOnceIfThatFails() {
        world.runsHere(VM);
        world.change(world.record(VM).assignedTo(NodeWorld.OTHER).claimedBy(NodeWorld.OTHER, 1));
        world.give(new NodeEvent.Failed(
                VM, world.await(GuestCall.Kind.TURN_OFF_COPY).id(), FailureKind.OTHER, "busy", ""));

        world.pass(Duration.ofMillis(100));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    /** A start or restore that the process before has asked for may still come through. */
    @ParameterizedTest
    @EnumSource(names = {"OFF", "SAVED"})
    void noVmIsSaidToBeOffInTheFirstSeconds(GuestState found) {
        world.runsHere(VM);
        world.guests.put(VM, found);
        world.write(world.record(VM).withDesired(DesiredState.OFF));
        world.rejoin(leaseLeft(Duration.ofSeconds(3)));
        world.become(LeaseState.HELD);

        world.pass(Timeouts.START.minusMillis(1));
        assertThat(world.phase(VM)).isInstanceOf(Phase.Placed.class);
        world.pass(Duration.ofMillis(1));
        assertThat(world.phase(VM)).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void guestThatTheWatchdogEndedWhileThereWasNoAgentHasNotFailed() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.settle();
        world.guests.put(VM, GuestState.OFF);

        world.rejoin(Optional.empty());
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.record(VM).failures()).isEmpty();
    }

    @Test
    void guestThatEndedByItselfWhileThereWasNoAgentHasFailed() {
        world.runsHere(VM);
        world.guests.put(VM, GuestState.OFF);

        world.rejoin(leaseLeft(Duration.ofSeconds(3)));
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.record(VM).failures()).hasSize(1);
    }

    @Test
    void noMigrationIsAcceptedBeforeTheAssignmentsAreRead() {
        world.isStoreAway = true;
        world.start(Optional.empty());
        assertThat(world.core.facts().hasPolled()).isFalse();
        world.settle();
        assertThat(world.core.facts().hasPolled()).isTrue();
        assertThat(world.core.facts().notReceiving()).contains("it has not yet read which VMs it owns");

        world.isStoreAway = false;
        world.become(LeaseState.HELD);
        world.pass(Duration.ofSeconds(3));
        assertThat(world.core.facts().notReceiving()).isEmpty();

        world.give(new NodeEvent.Revoked());
        world.settle();
        assertThat(world.core.facts().notReceiving()).contains("it is about to rejoin");
    }
}
