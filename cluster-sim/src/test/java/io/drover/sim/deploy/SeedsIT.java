package io.drover.sim.deploy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays fixed seeds. Unlike fresh ones, of which a few break, they give the same result for the same code. */
@Tag("campaign")
class SeedsIT {
    /** One thread, which leaves the other processor to a journey. */
    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void aThousandHistoriesOfAllProfilesBreakNoPromise() throws Exception {
        Script.passes(
                Script.CHECKOUT,
                "deploy/bin/drover-sim fuzz --profile all --seeds 900001..901000 --threads 1 --no-shrink");
    }
}
