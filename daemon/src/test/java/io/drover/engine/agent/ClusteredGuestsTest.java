package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Guests of a host that were never given to the cluster. */
class ClusteredGuestsTest {
    private static final VmId CLUSTERED = NodeWorld.vm(1);
    private static final VmId OWN = NodeWorld.vm(2);

    private final NodeWorld world = new NodeWorld();

    private void runsOneOfEach() {
        world.guests.put(OWN, GuestState.RUNNING);
        world.started();
        world.change(world.added(CLUSTERED).assignedTo(SELF));
        world.settle();
        assertThat(world.guest(CLUSTERED)).contains(GuestState.RUNNING);
    }

    /** The node is cut off from everything, and its agent is started anew. */
    private void beginsAgainAlone() {
        world.isStoreAway = true;
        world.rejoin(Optional.empty());
        world.settle();
        world.pass(Duration.ofSeconds(30));
    }

    @Test
    void aHostThatIsTakenInLetsItsOwnGuestsRun() {
        world.guests.put(OWN, GuestState.RUNNING);
        world.isStoreAway = true;
        world.start(Optional.empty());
        world.settle();
        world.pass(Duration.ofSeconds(30));
        assertThat(world.guest(OWN)).as("nothing is known of it yet").contains(GuestState.RUNNING);

        world.isStoreAway = false;
        world.pass(Duration.ofSeconds(30));
        assertThat(world.guest(OWN)).as("it is not clustered").contains(GuestState.RUNNING);
    }

    @Test
    void withoutLeaseOrRecordsOnlyClusteredGuestsArePaused() {
        runsOneOfEach();

        beginsAgainAlone();

        assertThat(world.guest(CLUSTERED)).isNotEqualTo(Optional.of(GuestState.RUNNING));
        assertThat(world.guest(OWN)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestIsOnTheListBeforeItIsStarted() {
        world.started();
        assertThat(world.clustered.entries().keySet()).isEmpty();
        world.change(world.added(CLUSTERED).assignedTo(SELF));

        world.settle();

        // Broken is thrown by the world if it was started before.
        assertThat(world.guest(CLUSTERED)).contains(GuestState.RUNNING);
        assertThat(world.clustered.entries().keySet()).containsExactly(CLUSTERED);
    }

    /**
     * Found by the simulator: seeds 789 and 1743, where the guest arrived, ran, and its agent died before it had read.
     */
    @Test
    void aGuestThatIsReceivedIsOnTheListBeforeItsRecordIsRead() {
        world.started();
        world.isStoreAway = true;

        world.give(new NodeEvent.MigrationBegan(VmSpec.of(CLUSTERED, 1)));

        assertThat(world.clustered.entries().keySet()).containsExactly(CLUSTERED);
    }

    private void isAboutToBeClustered() {
        world.give(new NodeEvent.ToBeClustered(new TreeSet<>(Set.of(OWN))));
        world.settle();
    }

    @Test
    void aGuestThatIsPutIntoTheClusterIsOnTheListBeforeItHasARecord() {
        runsOneOfEach();
        assertThat(world.core.facts().isListed(OWN)).isFalse();
        assertThat(world.core.facts().isExpected(CLUSTERED))
                .as("its record may have been removed")
                .isFalse();

        isAboutToBeClustered();
        world.pass(Duration.ofSeconds(20));

        assertThat(world.core.facts().isListed(OWN)).isTrue();
        assertThat(world.core.facts().isExpected(OWN))
                .as("there being no record yet says nothing")
                .isTrue();
        assertThat(world.clustered.entries().keySet()).containsExactly(CLUSTERED, OWN);
        world.become(LeaseState.ENDING);
        world.settle();
        assertThat(world.guest(OWN)).contains(GuestState.PAUSED);
    }

    @Test
    void aGuestThatIsNotPutIntoTheClusterAfterAllIsTheHostsOwnAgain() {
        runsOneOfEach();

        isAboutToBeClustered();
        world.pass(Duration.ofMinutes(2));

        assertThat(world.core.facts().isListed(OWN)).isFalse();
        assertThat(world.clustered.entries().keySet()).containsExactly(CLUSTERED);
    }

    @Test
    void aNodeThatHoldsNoLeasePutsNoMoreGuestsUnderIt() {
        runsOneOfEach();
        world.become(LeaseState.ENDING);
        world.settle();

        isAboutToBeClustered();

        assertThat(world.core.facts().isListed(OWN)).isFalse();
        assertThat(world.guest(OWN)).contains(GuestState.RUNNING);
    }

    @Test
    void aVmThatIsRemovedFromTheClusterIsTheHostsOwn() {
        runsOneOfEach();

        world.removed(CLUSTERED);
        world.pass(Duration.ofSeconds(30));

        assertThat(world.clustered.entries().keySet()).isEmpty();
    }

    /** A node without memory takes the lease for the cause of every pause that it finds, until it knows better. */
    @Test
    void aPausedGuestKeepsItsMemoryWhenItIsAdded() {
        world.guests.put(OWN, GuestState.PAUSED);
        world.started();
        world.pass(Duration.ofSeconds(30));

        world.change(world.added(OWN).assignedTo(SELF));
        world.pass(Duration.ofSeconds(30));

        assertThat(world.story).noneMatch(line -> line.endsWith("stopped " + OWN));
        assertThat(world.guest(OWN)).contains(GuestState.PAUSED);
    }
}
