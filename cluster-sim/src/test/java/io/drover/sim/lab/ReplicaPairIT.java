package io.drover.sim.lab;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInfo;

/**
 * Two Hyper-V hosts with local disks replicate to each other. They are checked, drained and updated, and one is lost and
 * recovered. The steps that leave further VMs behind follow, and the last one leaves a host off.
 */
@Journey
@Order(3)
@Needs(Tool.CHROMIUM)
class ReplicaPairIT
        implements ReplicationSteps, PlannedFailoverSteps, LostHostSteps, VmNameSteps, HostErrorSteps, SmokeTestSteps {
    private Clusters clusters;
    private ReplicaPair pair;
    private HostLoss loss;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        this.clusters = clusters;
        pair = new ReplicaPair(clusters);
        loss = new HostLoss(pair);
    }

    @BeforeEach
    void mend(TestInfo step) throws Exception {
        if (step.getTestMethod().orElseThrow().getDeclaringClass() != LostHostSteps.class) {
            loss.end();
            pair.mend();
        }
    }

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(cluster());
    }

    @Override
    public Clusters clusters() {
        return clusters;
    }

    @Override
    public ReplicaPair pair() {
        return pair;
    }

    @Override
    public HostLoss loss() {
        return loss;
    }
}
