package io.drover.engine.migration;

import static io.drover.engine.migration.Fixture.MIGRATING;
import static io.drover.engine.migration.Fixture.PLACED;
import static io.drover.engine.migration.Fixture.act;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.migration.Fixture.Source;
import io.drover.engine.migration.Fixture.Target;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whatever a move waits for is asked for again, or the VM would stay on its way for ever. */
class RetriesInMigrationTest {
    private static final MigrationEvent.Timer TIMER = new MigrationEvent.Timer();
    private static final MigrationEvent.CommitLost LOST = new MigrationEvent.CommitLost("conflict");
    private static final MigrationEvent.StreamBroken BROKEN = new MigrationEvent.StreamBroken("gone");
    private static final MigrationEvent.RecordSeen STALE = new MigrationEvent.RecordSeen(PLACED);
    private static final MigrationAction READ = new MigrationAction.ReadRecord();

    /** Timers come several times a second. */
    @Test
    void timerThatComesEarlyLeavesTheRetryForItsTime() {
        Target target = noting().on(new MigrationEvent.RecordUnreadable("no connection"));
        assertThat(target.after(999).on(TIMER).last).isEmpty();
        assertThat(target.after(1).on(TIMER).last).containsExactly(READ);
        assertThat(target.after(100).on(TIMER).last).isEmpty();
    }

    @Test
    void recordIsReadEachSecondAfterTheHandOver() {
        Source source = Source.handedOver();
        for (int second = 0; second < 3; second++) {
            assertThat(source.after(1000).on(TIMER).last).containsExactly(READ);
            assertThat(source.on(new MigrationEvent.RecordSeen(MIGRATING)).last).isEmpty();
        }
    }

    @Test
    void recordIsReadEachSecondOnceTheGuestHasLeftByItself() {
        Source source = new Source(true)
                .on(new MigrationEvent.Accepted("b:1", Duration.ofSeconds(30)))
                .on(BROKEN)
                .on(new MigrationEvent.GuestDeparted(Duration.ZERO, 0))
                .on(new MigrationEvent.RecordSeen(MIGRATING));
        assertThat(source.after(1000).on(TIMER).last).containsExactly(READ, act(GuestAct.LOOK));
    }

    @Test
    void sourceThatTakesBackReadsAgainAfterAStaleReading() {
        Source source = takingBack().on(LOST).on(STALE);
        assertThat(source.last).isEmpty();
        assertThat(source.after(1000).on(TIMER).last).containsExactly(READ);
    }

    @Test
    void sourceThatTakesBackReadsAgainWhenTheRecordWasUnreadable() {
        Source source = takingBack().on(LOST).on(new MigrationEvent.RecordUnreadable("no connection"));
        assertThat(source.last).isEmpty();
        assertThat(source.after(1000).on(TIMER).last).containsExactly(READ);
    }

    @Test
    void targetThatCommitsReadsAgainAfterAStaleReading() {
        Target target = Target.handedOver()
                .on(new MigrationEvent.ActDone(GuestAct.RESUME))
                .on(LOST)
                .on(STALE);
        assertThat(target.last).isEmpty();
        assertThat(target.after(1000).on(TIMER).last).containsExactly(READ);
    }

    @Test
    void targetLooksAgainWhenTheHypervisorDoesNotAnswer() {
        Target target = Target.handedOver()
                .on(new MigrationEvent.ActFailed(GuestAct.RESUME, "no answer", ""))
                .on(new MigrationEvent.ActFailed(GuestAct.LOOK, "no answer", ""));
        assertThat(target.last).isEmpty();
        assertThat(target.after(1000).on(TIMER).last).containsExactly(act(GuestAct.LOOK));
    }

    /** The source may be gone without the stream's having noticed. */
    @Test
    void targetLeavesItsNoteWhenNobodyHeedsItsWord() {
        Target target = Target.receiving().after(30_000).on(TIMER).on(new MigrationEvent.ActDone(GuestAct.DISCARD));
        assertThat(target.machine.state()).isEqualTo(TargetMigration.State.TELLING);
        assertThat(target.after(30_000).on(TIMER).last).containsExactly(READ);
        assertThat(target.machine.state()).isEqualTo(TargetMigration.State.NOTING);
    }

    private static Source takingBack() {
        return Source.sending().on(new MigrationEvent.GuestStayed(false, "no route"));
    }

    private static Target noting() {
        return Target.receiving().on(BROKEN).on(new MigrationEvent.ActDone(GuestAct.DISCARD));
    }
}
