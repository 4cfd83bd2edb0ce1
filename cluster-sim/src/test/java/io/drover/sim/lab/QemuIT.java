package io.drover.sim.lab;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;

/** Three real agents with QEMU guests. Each guest counts, so its own output shows what has happened to it. */
@Journey
@Order(5)
@Needs({Tool.QEMU, Tool.CHROMIUM, Tool.SAMBA, Tool.ROOT})
class QemuIT
        implements QemuWebUiSteps,
                QemuAdministrationSteps,
                QemuRefusalSteps,
                QemuMigrationSteps,
                QemuMaintenanceSteps,
                QemuKeptLeaseSteps,
                QemuLostLeaseSteps,
                QemuHostLossSteps {
    private QemuCluster cluster;

    @BeforeAll
    void start(Clusters clusters) throws IOException {
        cluster = new QemuCluster(clusters);
    }

    @BeforeEach
    void restore() {
        cluster.restore();
    }

    @AfterAll
    void uptimeAndIncidentsAreTrue() throws IOException {
        TruePast.holdsOn(lab());
    }

    @Override
    public QemuCluster cluster() {
        return cluster;
    }
}
