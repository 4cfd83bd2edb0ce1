package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A failed migration may leave its guest paused. That pause must never pass for an administrator's. */
class PausedByMigrationTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    @BeforeEach
    void runsHere() {
        world.runsHere(VM);
        world.pass(Timeouts.RESPONSE);
    }

    @Test
    void theNextAgentResumesAGuestThatThisOneCouldNot() {
        world.locked.add(VM);
        failMigration();
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);

        world.locked.clear();
        restartAgent();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestIsResumedWhenItsMigrationFailedWhileNoAgentRan() {
        world.change(world.record(VM).migrating(new Phase.Migrating(SELF, 1, OTHER, new OperationId("1-1"), 1)));
        world.settle();
        world.guests.put(VM, GuestState.PAUSED);

        restartAgent();

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void theNextAgentResumesAGuestThatWasTakenBackButNotResumed() {
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.give(new NodeEvent.MigrationHolds(VM));
        world.pass(Duration.ofSeconds(2));
        world.guests.put(VM, GuestState.PAUSED);

        restartAgent();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void theMarkEndsWithASessionThatHasResumedItsGuest() {
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.give(new NodeEvent.MigrationHolds(VM));
        world.give(new NodeEvent.MigrationEnded(VM));
        world.pass(Duration.ofSeconds(2));

        assertThat(world.isMarked).isFalse();
    }

    @Test
    void aNeighbourThatAnAdministratorPausedStaysPaused() {
        VmId neighbour = NodeWorld.vm(2);
        world.change(world.added(neighbour).assignedTo(SELF));
        world.settle();
        world.guests.put(neighbour, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(2));

        failMigration();
        world.pass(Duration.ofSeconds(2));

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.guest(neighbour)).contains(GuestState.PAUSED);
        assertThat(world.isMarked).isFalse();
    }

    @Test
    void anAdministratorsPauseAfterTheMigrationsStays() {
        failMigration();
        world.pass(Duration.ofSeconds(2));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);

        world.guests.put(VM, GuestState.PAUSED);
        world.pass(Duration.ofSeconds(5));

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    private void failMigration() {
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.guests.put(VM, GuestState.PAUSED);
        world.give(new NodeEvent.MigrationEnded(VM));
        world.settle();
    }

    private void restartAgent() {
        Instant pausesAt = world.now.plusSeconds(3);
        world.rejoin(Optional.of(new InheritedLease(pausesAt, pausesAt.plusSeconds(1), pausesAt.plusSeconds(7))));
        world.become(LeaseState.HELD);
        world.settle();
        world.pass(Duration.ofSeconds(2));
    }
}
