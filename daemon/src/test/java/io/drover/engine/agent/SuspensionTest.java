package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.WatchdogRules;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SuspensionTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Suspension suspension = new Suspension();

    @Test
    void withoutEvidenceTheHoldMarkDecidesWhoPausedTheGuest() {
        assertThat(suspension.isPausedByDrover(true)).isTrue();
        assertThat(suspension.isPausedByDrover(false)).isFalse();
    }

    @Test
    void aPauseFromBeforeTheMarkBelongsToAPersonUntilItEnds() {
        suspension.beforeMark(true);
        assertThat(suspension.isPausedByDrover(true)).isFalse();

        suspension.pauseEnded();
        assertThat(suspension.isPausedByDrover(true)).isTrue();
    }

    @Test
    void aGuestPausedByAMigrationIsResumedEvenWithoutTheMark() {
        suspension.beforeMark(true);
        suspension.pausedByMigration();

        assertThat(suspension.isPausedByDrover(false)).isTrue();
        assertThat(suspension.needsMark(true)).isTrue();
    }

    @Test
    void withConflictingEvidenceTheGuestIsResumedUnlessItIsUnmanaged() {
        suspension.beforeMark(true);
        suspension.pausedByUntracedCall();
        assertThat(suspension.isPausedByDrover(false)).isTrue();
        assertThat(suspension.needsMark(true)).isFalse();

        suspension.unmanaged(false);
        assertThat(suspension.isPausedByDrover(true)).isFalse();
    }

    @Test
    void aRollbackKeepsTheMarkUntilTheMigrationEnds() {
        suspension.rollbackBegan();
        assertThat(suspension.needsMark(false)).isTrue();

        suspension.migrationEnded();
        assertThat(suspension.needsMark(false)).isFalse();
    }

    @Test
    void aGuestThatAPersonPausedStaysSavedAfterSelfFencing() {
        suspension.pauseBecameSave();
        assertThat(suspension.isSavedForLease()).isTrue();

        suspension.beforeMark(true);
        suspension.pauseBecameSave();
        assertThat(suspension.isSavedByOthers()).isTrue();
    }

    @Test
    void aSaveIsNotAttributedToOthersWhileDroversOwnCallMayTakeEffect() {
        Instant limit = NOW.plus(Timeouts.LATE_EFFECT);
        suspension.saveRequestedAt(NOW);

        suspension.foundSaved(limit.minusMillis(1));
        assertThat(suspension.isSavedByOthers()).isFalse();

        suspension.foundSaved(limit);
        assertThat(suspension.isSavedByOthers()).isTrue();
    }

    @Test
    void theWaitBeforeASaveRestartsWhenTheStorageReturns() {
        suspension.observeSavable(true, NOW);
        suspension.observeSavable(true, NOW.plusSeconds(1));
        assertThat(suspension.nextSaveAt()).isEqualTo(NOW.plus(WatchdogRules.REST_BEFORE_SAVE));

        suspension.observeSavable(false, NOW.plusSeconds(2));
        suspension.observeSavable(true, NOW.plusSeconds(3));
        assertThat(suspension.nextSaveAt()).isEqualTo(NOW.plusSeconds(3).plus(WatchdogRules.REST_BEFORE_SAVE));
    }
}
