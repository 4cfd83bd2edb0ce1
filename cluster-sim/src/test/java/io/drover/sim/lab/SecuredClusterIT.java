package io.drover.sim.lab;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInfo;

/**
 * Three emulated Hyper-V hosts that require certificates, as their administrators, monitoring tools and strangers see
 * them. The last steps lose a host, replace the CA, replace a host, and lose the quorum.
 */
@Journey
@Order(7)
@Needs({Tool.ROOT, Tool.CHROMIUM, Tool.DOMAIN_CONTROLLER, Tool.POWERSHELL, Tool.PROMETHEUS})
class SecuredClusterIT
        implements AccessSteps,
                AdviceSteps,
                AuthoritySteps,
                IntegrationSteps,
                LoginSteps,
                MonitoringSteps,
                HostReplacementSteps,
                SecretSteps {
    private SecuredCluster secured;
    private boolean isBeyondRestoring;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        secured = new SecuredCluster(clusters);
    }

    /** Each of the last steps takes the cluster as it is, whether or not the others have run. */
    @BeforeEach
    void restore(TestInfo step) throws IOException {
        if (!isBeyondRestoring) {
            secured.restore();
        }
        isBeyondRestoring |= step.getTestMethod().orElseThrow().isAnnotationPresent(Order.class);
    }

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(cluster());
    }

    @Override
    public SecuredCluster secured() {
        return secured;
    }
}
