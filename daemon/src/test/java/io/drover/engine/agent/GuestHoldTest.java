package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GuestHoldTest {
    private final GuestHold hold = new GuestHold();

    @Test
    void aPauseIsTheLeasesOnlyUnderTheMark() {
        assertThat(hold.isByDrover(true)).isTrue();
        assertThat(hold.isByDrover(false)).isFalse();
    }

    @Test
    void aPauseFromBeforeTheMarkIsAPersonsUntilItEnds() {
        hold.beforeMark(true);
        assertThat(hold.isByDrover(true)).isFalse();

        hold.released();
        assertThat(hold.isByDrover(true)).isTrue();
    }

    @Test
    void aMigrationsPauseIsDroversEvenWithoutTheMark() {
        hold.beforeMark(true);
        hold.leftByMigration();
        assertThat(hold.isByDrover(false)).isTrue();
        assertThat(hold.mayBeByPerson()).isFalse();
    }

    @Test
    void aDisputedPauseIsEndedUnlessTheGuestIsUnmanaged() {
        hold.beforeMark(true);
        hold.leftByLostCall();
        assertThat(hold.isByDrover(false)).isTrue();
        assertThat(hold.mayBeByPerson()).isTrue();

        hold.unmanaged();
        assertThat(hold.isByDrover(true)).isFalse();
    }
}
