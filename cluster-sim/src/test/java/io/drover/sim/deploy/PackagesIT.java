package io.drover.sim.deploy;

import io.drover.sim.lab.Needs;
import io.drover.sim.lab.Tool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Packages the jars as they are built, because the journeys run from them. */
@Needs({Tool.ROOT, Tool.PACKAGING, Tool.CLEAN_ROOTS})
class PackagesIT {

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void thePackageRunsAVmInACleanRootWithoutJava() throws Exception {
        Script.passes(Script.CHECKOUT, "deploy/package --built && deploy/check-packages --install");
    }
}
