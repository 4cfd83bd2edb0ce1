package io.drover.sim.deploy;

import io.drover.sim.lab.ClusterLimit;
import io.drover.sim.lab.Needs;
import io.drover.sim.lab.Tool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tries what a new user gets. The scripts must not build Drover again, because the journeys run from its jars. */
@Needs({Tool.ROOT, Tool.PACKAGING, Tool.CLEAN_ROOTS})
@Order(8)
@ExtendWith(ClusterLimit.class)
class ShippingIT {

    @Test
    void theQuickstartOfTheReadmeHolds() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/quickstart --hyperv --check --built");
    }

    @Test
    @Timeout(value = 12, unit = TimeUnit.MINUTES)
    void thePackageFollowsTheManualInACleanRoot() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/package --built && deploy/check-packages --example");
    }
}
