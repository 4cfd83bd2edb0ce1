package io.drover.sim.lab;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInfo;

/** The journey of a {@link SambaSite}. Each step begins with three healthy nodes, and makes the VMs that it needs. */
@Journey
@Order(1)
@Needs({Tool.ROOT, Tool.SAMBA, Tool.KDC, Tool.CHROMIUM})
class SambaIT implements SituationSteps, HypervMoveSteps, HypervChangeSteps, SilentHostSteps, KerberosSteps {
    private SambaSite site;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        site = new SambaSite(clusters);
    }

    @BeforeEach
    void restoreTheSoundState(TestInfo step) throws Exception {
        site.repair();
        // Those steps come first, and share their many VMs.
        if (step.getTestMethod().orElseThrow().getDeclaringClass() != SituationSteps.class) {
            site.removeVms();
        }
        site.awaitHealthy();
    }

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(cluster());
    }

    @Override
    public SambaSite site() {
        return site;
    }

    @Override
    public HypervCluster cluster() {
        return site.cluster();
    }
}
