package io.drover.sim.lab;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** The journey of a {@link SambaSite}. Each step begins with three healthy nodes, and makes the VMs that it needs. */
@Journey
@Needs({Tool.ROOT, Tool.SAMBA, Tool.KDC})
class SambaIT implements HypervMoveSteps, HypervChangeSteps, SilentHostSteps, KerberosSteps {
    private SambaSite site;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        site = new SambaSite(clusters);
    }

    @BeforeEach
    void restoreTheSoundState() throws Exception {
        site.repair();
        site.removeVms();
        site.awaitHealthy();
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
