package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node acts on news at once, without waiting for its periodic check of everything. */
class PromptReactionsTest {
    private static final VmId VM = NodeWorld.vm(1);

    private final NodeWorld world = new NodeWorld();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestThatHasJustBegunToExecuteIsPausedWithoutWaitingForALook(boolean isResumed) {
        if (isResumed) {
            world.runsHere(VM);
            world.become(LeaseState.ENDING);
            world.settle();
            world.become(LeaseState.HELD);
        } else {
            world.started().change(world.added(VM).assignedTo(NodeWorld.SELF));
        }
        while (world.guests.get(VM) != GuestState.RUNNING) {
            world.give(world.act(world.asked.removeFirst()));
        }

        world.become(LeaseState.ENDING);

        assertThat(world.next(NodeDecision.Call.class).call().kind()).isEqualTo(GuestCall.Kind.PAUSE_FOR_LEASE);
    }

    @Test
    void aGuestThatSomebodyResumedIsFoundWhenTheLeaseEnds() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.settle();
        world.guests.put(VM, GuestState.RUNNING);

        world.become(LeaseState.NONE);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aPauseThatFailsAfterExpiryIsFollowedByATurnOffAtOnce() {
        world.runsHere(VM);
        world.failing.put(GuestControl.PAUSE, 9);
        world.become(LeaseState.NONE);

        world.give(world.act(world.next(GuestCall.Kind.PAUSE_FOR_LEASE)));

        assertThat(world.guest(VM)).contains(GuestState.OFF);
    }

    @Test
    void recordsAreReadAgainWhenTheLeaseReturns() {
        world.runsHere(VM);
        world.become(LeaseState.ENDING);
        world.become(LeaseState.HELD);
        assertThat(world.next(NodeDecision.ReadRecord.class).vm()).isEqualTo(VM);
    }

    @Test
    void aMigrationHearsOfItsRecordAndTheRecordIsReadWhenItEnds() {
        world.runsHere(VM);
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.give(new NodeEvent.RecordHinted(VM));
        world.settle();
        assertThat(world.told).contains(new NodeDecision.HintMigration(VM));

        world.give(new NodeEvent.MigrationEnded(VM));
        assertThat(world.next(NodeDecision.ReadRecord.class).vm()).isEqualTo(VM);
    }

    @Test
    void aWriteThatIsAnsweredAfterItWasGivenUpLeadsToAReading() {
        world.runsHere(VM);
        world.give(new NodeEvent.Committed(VM, -1, world.store.get(VM)));
        assertThat(world.next(NodeDecision.ReadRecord.class).vm()).isEqualTo(VM);
    }

    @Test
    void armingTheClusterRestartsAGuestThatEndedMeanwhile() {
        world.settings = world.settings.withFailover(FailoverPolicy.DEFAULTS.suspended(Optional.empty(), ""));
        world.runsHere(VM);
        sees(GuestState.OFF);
        assertThat(world.guest(VM)).contains(GuestState.OFF);

        world.settings = UsualSettings.NEWEST;
        world.give(new NodeEvent.Hinted(WatchedRecord.SETTINGS));
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.record(VM).failures()).hasSize(1);
        assertThat(told()).contains("starts on hv1").anyMatch(text -> text.contains("was found not running"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestThatTheWatchdogTurnedOffStartsAgainAndHasNotFailed(boolean wasPaused) {
        world.runsHere(VM);
        if (wasPaused) {
            world.become(LeaseState.ENDING);
            world.settle();
        }
        world.guests.put(VM, GuestState.OFF);
        world.isMarked = true;

        world.give(new NodeEvent.HoldMarkChanged(true));
        world.settle();
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
        assertThat(world.record(VM).failures()).isEmpty();
    }

    @Test
    void aPauseJustAfterANodesFirstJoinIsLeftAlone() {
        world.runsHere(VM);
        sees(GuestState.PAUSED);
        assertThat(world.guest(VM)).contains(GuestState.PAUSED);
    }

    @Test
    void aPauseThatAForgottenProcessMayHaveAskedForIsUndone() {
        world.joinElsewhere();
        world.runsHere(VM);
        sees(GuestState.PAUSED);
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aNodeThatAnotherAgentHasReplacedReceivesNoGuests() {
        world.started().joinElsewhere();
        world.give(new NodeEvent.Revoked());
        world.settle();
        assertThat(world.core.facts().notReceiving()).contains("it is about to rejoin");
    }

    @Test
    void aGuestLeavesTheWatchdogsListWithItsRecord() {
        world.runsHere(VM);
        world.removed(VM);
        world.settle();
        assertThat(world.clustered.entries()).isEmpty();
    }

    /** Lets just enough time pass for one look. */
    private void sees(GuestState state) {
        world.guests.put(VM, state);
        world.pass(Duration.ofSeconds(1));
    }

    private List<String> told() {
        return world.told.stream()
                .filter(NodeDecision.Tell.class::isInstance)
                .map(tell -> ((NodeDecision.Tell) tell).reason().text())
                .toList();
    }
}
