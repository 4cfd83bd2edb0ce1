package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;

/** Drover on the two nodes of a Windows failover cluster, from the first drain over four patch nights to a dead node. */
@Journey
@Order(9)
@Needs(Tool.CHROMIUM)
class WindowsClusterIT implements WindowsRoleSteps, WindowsPatchSteps, WindowsFaultSteps {
    private TwoWindowsNodes nodes;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        nodes = new TwoWindowsNodes(clusters);
    }

    @BeforeEach
    void makeSound() throws Exception {
        nodes.makeSound();
    }

    @AfterEach
    void droverHasTouchedNoRoleAndNothingIsLost() throws Exception {
        assertThat(cluster().report("touches")).noneMatch(line -> line.contains("CALLER_OF_ROLE"));
        assertThat(cluster().report("truth")).noneMatch(line -> line.startsWith("LOST"));
    }

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(cluster());
    }

    @Override
    public TwoWindowsNodes nodes() {
        return nodes;
    }

    @Override
    public HypervCluster cluster() {
        return nodes.cluster();
    }
}
