package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a node does with guests that are migrating or that a migration left behind. */
class NodeCoreMigrationTest extends NodeCoreFixture {

    @Test
    void aGuestThatAMigrationHasLeftPausedGoesOn() {
        isRunningHere();
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.give(new NodeEvent.MigrationEnded(VM));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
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
        world.give(new NodeEvent.Polled(world.next(NodeDecision.Poll.class).id(), List.of(held)));
        assertThat(world.isAsked(NodeDecision.Call.class)).isFalse();

        world.become(LeaseState.ENDING);

        assertThat(world.next(NodeDecision.Call.class).call().kind()).isEqualTo(GuestCall.Kind.PAUSE_FOR_LEASE);
    }
}
