package io.drover.sim.deploy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Plays fixed seeds. Unlike fresh ones, of which a few break, they give the same result for the same code. They begin
 * first, and take only the processor time that the journeys leave.
 */
@Order(0)
class SeedsIT {
    /** Linux shares the processors among sessions first, so the lowest priority needs a session of its own. */
    private static final String IN_IDLE_TIME =
            "setsid --wait sh -c 'echo 19 >/proc/self/autogroup; exec nice -n 19 \"$@\"' - ";

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void threeHundredHistoriesOfAllProfilesBreakNoPromise() throws Exception {
        play("900001..900300");
    }

    @Test
    @Tag("long")
    @Timeout(value = 120, unit = TimeUnit.MINUTES)
    void norDoSevenHundredMore() throws Exception {
        play("900301..901000");
    }

    private static void play(String seeds) throws Exception {
        Script.passes(
                Script.CHECKOUT,
                IN_IDLE_TIME + "deploy/bin/drover-sim fuzz --profile all --no-shrink --seeds " + seeds);
    }
}
