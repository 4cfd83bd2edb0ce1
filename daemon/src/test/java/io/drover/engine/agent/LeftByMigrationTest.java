package io.drover.engine.agent;

import static io.drover.engine.agent.NodeWorld.OTHER;
import static io.drover.engine.agent.NodeWorld.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.migration.Recovery;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a migration, and of its copies, when this node has no session of it. */
class LeftByMigrationTest {
    private static final VmId VM = NodeWorld.vm(1);
    private static final OperationId OPERATION = new OperationId("1-1");

    private final NodeWorld world = new NodeWorld();

    private VmRecord migrating(NodeId source, NodeId target, int attempt) {
        return world.added(VM)
                .assignedTo(source)
                .claimedBy(source, 1)
                .migrating(new Phase.Migrating(source, 1, target, OPERATION, attempt));
    }

    /** The target says that it holds nothing, and that the guest has never run there. */
    private static VmRecord notedByTarget(VmRecord record) {
        Recovery.Situation nothing =
                new Recovery.Situation(Optional.empty(), false, true, Recovery.OFFER_TIMEOUT, false);
        return ((Recovery.Write) Recovery.decide(OTHER, 1, record, nothing)).next();
    }

    /** The guest has left this node, and the target does not have it. */
    private void hasLeftForNowhere() {
        world.write(notedByTarget(migrating(SELF, OTHER, 1)));
        world.guests.put(VM, GuestState.DEPARTED);
    }

    private void untilItIsTakenBack() {
        while (!world.isAsked(NodeDecision.Commit.class)) {
            world.give(world.act(world.asked.removeFirst()));
        }
    }

    @Test
    void guestThatHasLeftGoesOnHereOnceTheTargetHasSaidThatItHoldsNothing() {
        world.write(migrating(SELF, OTHER, 1));
        world.guests.put(VM, GuestState.DEPARTED);
        world.started();
        world.pass(Duration.ofMinutes(1));
        assertThat(world.guest(VM)).as("it may run at the target").contains(GuestState.DEPARTED);

        world.change(notedByTarget(world.record(VM)));
        world.pass(Duration.ofSeconds(2));

        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    /** A late call may have prepared an incomplete copy after the guest had run here. */
    @ParameterizedTest
    @CsvSource({"ARRIVED, FAILED", "INCOMING, LOST"})
    void onlyACompleteCopyProvesThatTheGuestHasNotRunHere(GuestState copy, MigrationResult.Outcome noted) {
        world.write(migrating(OTHER, SELF, 1));
        world.guests.put(VM, copy);

        world.started();
        world.pass(Duration.ofMinutes(2));

        assertThat(world.guest(VM)).isEmpty();
        assertThat(world.record(VM).lastMigration().orElseThrow().outcome()).isEqualTo(noted);
    }

    @Test
    void nothingIsTakenBackWithoutALease() {
        hasLeftForNowhere();
        world.start(Optional.empty());
        world.pass(Duration.ofSeconds(5));
        assertThat(world.phase(VM)).isInstanceOf(Phase.Migrating.class);

        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void guestThatIsTakenBackWaitsForTheLeaseIfThatEndsMeanwhile() {
        hasLeftForNowhere();
        world.start(Optional.empty());
        world.become(LeaseState.HELD);
        untilItIsTakenBack();
        NodeEvent stored = world.act(world.next(NodeDecision.Commit.class));

        world.become(LeaseState.ENDING);
        world.give(stored);
        world.settle();
        assertThat(world.guest(VM)).contains(GuestState.DEPARTED);
        world.become(LeaseState.HELD);
        world.settle();

        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aGuestThatIsTakenBackStaysPausedIfItFailedOverMeanwhile() {
        hasLeftForNowhere();
        world.start(Optional.empty());
        world.become(LeaseState.HELD);
        untilItIsTakenBack();
        NodeEvent stored = world.act(world.next(NodeDecision.Commit.class));

        world.become(LeaseState.NONE);
        world.write(world.store.get(VM).record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.become(LeaseState.HELD);
        world.give(stored);

        assertThat(world.isAsked(NodeDecision.Call.class)).isFalse();
        world.settle();
        assertThat(world.guest(VM)).as("its copy is destroyed").isEmpty();
    }

    @Test
    void aGuestThatIsTakenBackStaysPausedIfItsRecordHasChanged() {
        hasLeftForNowhere();
        world.start(Optional.empty());
        world.become(LeaseState.HELD);
        untilItIsTakenBack();
        NodeEvent stored = world.act(world.next(NodeDecision.Commit.class));

        world.write(world.store.get(VM).record().assignedTo(OTHER).claimedBy(OTHER, 1));
        world.give(new NodeEvent.RecordHinted(VM));
        world.settle();
        world.give(stored);

        assertThat(world.asked)
                .filteredOn(NodeDecision.Call.class::isInstance)
                .extracting(asked -> ((NodeDecision.Call) asked).call().kind())
                .containsExactly(GuestCall.Kind.RECOVERY_DESTROY);
        world.settle();
        assertThat(world.guest(VM)).as("its copy is destroyed").isEmpty();
    }

    @Test
    void sendingThatAnEarlierProcessBeganIsEndedBeforeTheGuestIsTakenBack() {
        world.write(migrating(SELF, OTHER, 1));
        world.guests.put(VM, GuestState.RUNNING);
        world.sending.add(VM);

        world.started();

        assertThat(world.sending).isEmpty();
        assertThat(world.phase(VM)).isEqualTo(new Phase.Placed(SELF, 1));
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    /** Else the source could take the guest back, and an offer that comes late would let it run here as well. */
    @Test
    void targetThatHasWaitedInVainTakesNoOfferOfThatAttemptAnyMore() {
        world.started();
        world.change(migrating(OTHER, SELF, 1));
        world.pass(Recovery.OFFER_TIMEOUT.minusSeconds(1));
        assertThat(world.told).doesNotContain(new NodeDecision.VoidAttempt(VM, OPERATION, 1));
        assertThat(world.record(VM).lastMigration()).isEmpty();

        world.pass(Duration.ofSeconds(3));

        assertThat(world.told).contains(new NodeDecision.VoidAttempt(VM, OPERATION, 1));
        assertThat(world.record(VM).lastMigration()).isPresent();
    }

    @Test
    void targetWaitsForTheOfferOfTheNextAttemptAsLongAsForThatOfTheFirst() {
        world.started();
        world.change(migrating(OTHER, SELF, 1));
        world.settle();
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.pass(Duration.ofMinutes(1));
        world.change(world.record(VM).migrating(new Phase.Migrating(OTHER, 1, SELF, OPERATION, 2)));
        world.settle();
        world.give(new NodeEvent.MigrationEnded(VM));

        world.pass(Recovery.OFFER_TIMEOUT.minusSeconds(1));

        assertThat(world.record(VM).lastMigration()).isEmpty();
    }

    @Test
    void lookThatBeganBeforeAGuestArrivedIsNoSignOfAFailure() {
        world.started();
        world.change(migrating(OTHER, SELF, 1));
        world.settle();
        world.give(new NodeEvent.MigrationBegan(VmSpec.of(VM, 1)));
        world.now = world.now.plusSeconds(1);
        world.give(new NodeEvent.Tick());
        NodeEvent before = world.act(world.next(NodeDecision.Poll.class));
        world.guests.put(VM, GuestState.RUNNING);
        world.write(world.record(VM).claimedBy(SELF, 1));

        world.give(new NodeEvent.MigrationEnded(VM));
        world.give(before);
        world.settle();

        assertThat(world.record(VM).failures()).isEmpty();
        assertThat(world.guest(VM)).contains(GuestState.RUNNING);
    }

    @Test
    void aTargetWithoutALeaseStillNotesThatItHoldsNothing() {
        world.write(migrating(OTHER, SELF, 1));
        world.start(Optional.empty());
        world.pass(Duration.ofSeconds(5));
        assertThat(world.record(VM).lastMigration()).isPresent();
    }
}
