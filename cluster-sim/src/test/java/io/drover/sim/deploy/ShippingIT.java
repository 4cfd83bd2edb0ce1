package io.drover.sim.deploy;

import io.drover.sim.lab.Needs;
import io.drover.sim.lab.Tool;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tries what a new user gets. These scripts build Drover, so they work in a copy, whose jars no journey is running. */
@Tag("campaign")
@Needs({Tool.ROOT, Tool.QEMU})
class ShippingIT {
    @TempDir
    private static Path copy;

    @BeforeAll
    static void copyTheSources() throws Exception {
        Script.passes(
                Script.CHECKOUT,
                "tar -c --exclude=target --exclude=node_modules --exclude=.git . | tar -x -C '" + copy + "'");
    }

    @Test
    void theQuickstartOfTheReadmeHolds() throws Exception {
        Script.passes(copy, "deploy/quickstart --hyperv --check");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void thePackagesFollowTheManualInCleanRoots() throws Exception {
        Script.passes(copy, "deploy/package --linux && deploy/check-packages");
    }
}
