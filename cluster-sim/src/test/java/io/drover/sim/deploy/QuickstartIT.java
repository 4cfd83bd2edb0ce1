package io.drover.sim.deploy;

import io.drover.sim.lab.ClusterLimit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tries a new user's first command. It must not build Drover again, because the journeys run from its jars. */
@Order(8)
@ExtendWith(ClusterLimit.class)
class QuickstartIT {

    @Test
    void theQuickstartOfTheReadmeHolds() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/quickstart --hyperv --check --built");
    }
}
