package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.engine.lease.ReleaseTime;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.guard.GuardPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host knows of how long it needs to let go of its guests. */
class ReleaseEstimateTest {
    private static final Duration QUICK = Duration.ofMillis(10);
    private static final Duration SLOW = Duration.ofSeconds(4);

    @TempDir
    private Path folder;

    private GuardPage page;
    private ReleaseEstimate estimate;

    @BeforeEach
    void open() throws IOException {
        page = DeadlineFile.open(folder.resolve("deadlines"), new BootMark(5L << 40));
        estimate = new ReleaseEstimate(page, 0);
    }

    /** Otherwise its lease would be over as soon as the guest executes. */
    @Test
    void hostWithoutGuestsCountsOnTheFirstOne() {
        estimate.turningOffTook(new GuardPage.Taken(SLOW, 1));
        ReleaseTime before = estimate.now();

        estimate.guestsAre(1, Duration.ZERO);

        assertThat(before.turningOff()).isGreaterThan(SLOW);
        assertThat(estimate.now().turningOff()).isEqualTo(before.turningOff());
    }

    @Test
    void whatIsMeasuredOutlivesTheAgent() {
        estimate.pausingTook(new GuardPage.Taken(SLOW, 10));
        ReleaseEstimate next = new ReleaseEstimate(page, 0);

        next.guestsAre(10, QUICK);

        assertThat(next.now().pausing()).isGreaterThan(SLOW);
    }

    @Test
    void aHostThatAnswersSlowlyCountsAsSlowToStopGuests() {
        estimate.guestsAre(1, QUICK);
        Duration usual = estimate.now().pausing();

        estimate.guestsAre(1, SLOW);
        assertThat(estimate.now().pausing()).isGreaterThan(usual.plus(SLOW));
        estimate.guestsAre(1, QUICK);
        assertThat(estimate.now().pausing()).isGreaterThan(usual.plus(SLOW));

        for (int i = 0; i < 60; i++) {
            estimate.guestsAre(1, QUICK);
        }
        assertThat(estimate.now().pausing()).isEqualTo(usual);
    }

    @Test
    void onlyWhatWasMeasuredClosesAHost() {
        estimate.guestsAre(1_000, SLOW);
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, 0))
                .as("nothing was measured")
                .isFalse();

        estimate.turningOffTook(new GuardPage.Taken(QUICK, 1_000));
        estimate.pausingTook(new GuardPage.Taken(QUICK, 1_000));
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, 0))
                .as("it is busy, and quick otherwise")
                .isFalse();

        estimate.pausingTook(new GuardPage.Taken(SLOW, 1_000));
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, 0)).isTrue();

        estimate.guestsAre(400, QUICK);
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, 0))
                .as("less than half of them are left")
                .isFalse();
    }

    @Test
    void hostThatWasTooSlowOnceIsGivenVmsAgainAfterFiveMinutes() {
        estimate.guestsAre(1, QUICK);
        estimate.pausingTook(new GuardPage.Taken(SLOW, 1));
        long start = 7;
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, start)).isTrue();
        long end = start + Duration.ofMinutes(5).toNanos();
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, end - 1)).isTrue();
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, end)).isFalse();

        estimate.turningOffTook(new GuardPage.Taken(SLOW, 1));
        assertThat(estimate.isTooLongFor(LeaseTerms.UNSTORED, end)).isTrue();
    }
}
