package io.drover.engine.migration;

import static io.drover.engine.migration.Fixture.A;
import static io.drover.engine.migration.Fixture.ARRIVED;
import static io.drover.engine.migration.Fixture.AT_TARGET;
import static io.drover.engine.migration.Fixture.B;
import static io.drover.engine.migration.Fixture.MIGRATING;
import static io.drover.engine.migration.Fixture.NOTED;
import static io.drover.engine.migration.Fixture.OPERATION;
import static io.drover.engine.migration.Fixture.TAKEN_BACK;
import static io.drover.engine.migration.Fixture.act;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.migration.Fixture.Source;
import io.drover.engine.migration.SourceMigration.State;
import io.drover.model.NodeId;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the source's side of a move ends: who has the guest by then, and what people are told of it. */
class SourceAfterTheCopyTest {
    private static final NodeId C = new NodeId("c");

    /** Its memory is older than what it has written to its disks at the target. */
    @Test
    void guestThatMayHaveRunAtTheTargetIsGivenUpAndNotResumed() {
        VmRecord lost = MIGRATING.withLastMigration(AT_TARGET.notMoved(AttemptFailure.lost("b was restarted", "")));
        Source source = Source.handedOver().on(new MigrationEvent.RecordSeen(lost));
        MigrationAction.Commit commit = (MigrationAction.Commit) source.last.get(0);
        assertThat(commit.next().phase()).isEqualTo(new Phase.Stopped(Optional.of(A)));

        source.on(new MigrationEvent.CommitWon(commit.next()));
        assertThat(source.last).containsExactly(act(GuestAct.FORGET));
        source.on(new MigrationEvent.ActDone(GuestAct.FORGET));
        assertThat(finished(source).outcome()).isEqualTo(MigrationResult.Outcome.LOST);
    }

    /** The answer to the write that took it back was lost, and the next move has been ordered since. */
    @Test
    void runningGuestThatLeavesInANewAttemptAlreadyIsNotTurnedOff() {
        Source source = Source.sending().on(new MigrationEvent.GuestStayed(false, "no route"));
        source.on(new MigrationEvent.CommitLost("unknown"));
        source.on(new MigrationEvent.RecordSeen(TAKEN_BACK.migrating(new Phase.Migrating(A, 1, C, OPERATION, 2))));
        assertThat(finished(source).reason()).isEqualTo("the transfer to node b failed: no route");
    }

    @Test
    void moveWhoseVmWasGivenToAThirdNodeHasNotSucceeded() {
        Source source = departedUnheard().on(new MigrationEvent.CommitLost("conflict"));
        source.on(new MigrationEvent.RecordSeen(NOTED.assignedTo(C)));
        assertThat(source.last).containsExactly(act(GuestAct.FORGET));
        source.on(new MigrationEvent.ActDone(GuestAct.FORGET));
        assertThat(finished(source).outcome()).isEqualTo(MigrationResult.Outcome.FAILED);
    }

    @Test
    void guestThatDoesNotResumeEndsTheMoveWithAnError() {
        Source source = departedUnheard().on(new MigrationEvent.CommitLost("unknown"));
        source.on(new MigrationEvent.RecordSeen(TAKEN_BACK));
        source.on(new MigrationEvent.ActFailed(GuestAct.RESUME, "no disk", ""));
        assertThat(finished(source).outcome()).isEqualTo(MigrationResult.Outcome.FAILED);
        assertThat(source.reasons).contains("ERROR the record names a but its guest does not resume: no disk");
    }

    @Test
    void targetThatFailsBeforeItAnswersTheOfferEndsTheMoveAtOnce() {
        Source source = new Source(false).on(new MigrationEvent.TargetFailed("it is about to lose its lease", ""));
        assertThat(source.last).singleElement().isInstanceOf(MigrationAction.Commit.class);
    }

    @Test
    void noteOfTheTargetEndsTheSending() {
        Source source = Source.sending().on(new MigrationEvent.RecordSeen(MIGRATING));
        assertThat(source.last).isEmpty();
        source.on(new MigrationEvent.RecordSeen(NOTED));
        assertThat(source.last).singleElement().isInstanceOf(MigrationAction.CancelSending.class);
    }

    // ---- leaving

    @Test
    void copyThatCannotBeDestroyedDoesNotHoldTheSession() {
        Source source = recorded();
        source.on(new MigrationEvent.ActFailed(GuestAct.FORGET, "it is locked", ""));
        assertThat(source.last).containsExactly(act(GuestAct.TURN_OFF));
        source.on(new MigrationEvent.ActFailed(GuestAct.TURN_OFF, "it is locked", ""));
        assertThat(finished(source).outcome()).isEqualTo(MigrationResult.Outcome.SUCCEEDED);
    }

    @Test
    void copyThatHadToBeTurnedOffIsGone() {
        Source source = recorded().on(new MigrationEvent.ActFailed(GuestAct.FORGET, "it executes", ""));
        source.on(new MigrationEvent.ActDone(GuestAct.TURN_OFF));
        assertThat(finished(source).outcome()).isEqualTo(MigrationResult.Outcome.SUCCEEDED);
    }

    @Test
    void figuresHaveNowhereToGoOnceTheRecordIsGoneOrUnreadable() {
        Source gone = forgotten().on(new MigrationEvent.RecordGone());
        assertThat(finished(gone).outcome()).isEqualTo(MigrationResult.Outcome.SUCCEEDED);
        Source unreadable = forgotten().on(new MigrationEvent.RecordUnreadable("no connection"));
        assertThat(finished(unreadable).outcome()).isEqualTo(MigrationResult.Outcome.SUCCEEDED);
    }

    @Test
    void figuresWaitForAReadingThatShowsTheArrival() {
        Source source = forgotten().on(new MigrationEvent.RecordSeen(MIGRATING));
        assertThat(source.last).isEmpty();
        assertThat(source.after(1000).on(new MigrationEvent.Timer()).last)
                .containsExactly(new MigrationAction.ReadRecord());
        source.on(new MigrationEvent.RecordSeen(ARRIVED));
        assertThat(source.last).singleElement().isInstanceOf(MigrationAction.Commit.class);
    }

    /** The word that the guest executes there was lost with the stream. */
    @Test
    void blackoutLastsUntilTheArrivalIsKnownAtTheLatest() {
        Source source = Source.handedOver().after(30).on(new MigrationEvent.RecordSeen(ARRIVED));
        source.on(new MigrationEvent.RecordUnreadable("no connection"));
        source.on(new MigrationEvent.ActDone(GuestAct.FORGET));
        assertThat(finished(source).blackout()).isEqualTo(Duration.ofMillis(50));
        assertThat(finished(source).target()).isEqualTo(B);
    }

    // ---- shared

    private static Source departedUnheard() {
        return Source.sending()
                .on(new MigrationEvent.GuestPaused())
                .on(new MigrationEvent.StreamBroken("gone"))
                .on(new MigrationEvent.GuestDeparted(Duration.ZERO, 0));
    }

    /** A source that has destroyed its copy and has the figures to write. */
    private static Source forgotten() {
        return Source.handedOver()
                .on(new MigrationEvent.CommittedAtTarget(2))
                .on(new MigrationEvent.ActDone(GuestAct.FORGET));
    }

    /** A source that has written the figures and has its copy to destroy. */
    private static Source recorded() {
        Source source = Source.handedOver().on(new MigrationEvent.RecordSeen(ARRIVED));
        source.on(new MigrationEvent.RecordSeen(ARRIVED));
        MigrationAction.Commit commit = (MigrationAction.Commit) source.last.get(0);
        return source.on(new MigrationEvent.CommitWon(commit.next()));
    }

    private static MigrationResult finished(Source source) {
        assertThat(source.machine.state()).isEqualTo(State.FINISHED);
        return ((MigrationAction.Finish) source.last.getLast()).result();
    }
}
