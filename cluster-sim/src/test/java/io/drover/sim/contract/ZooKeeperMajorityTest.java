package io.drover.sim.contract;

import io.drover.zookeeper.SharedEnsemble;
import io.drover.zookeeper.ensemble.TestEnsemble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;

/** What real servers promise when most of them end. Each test waits for servers to start again. */
@Tag("extended")
@Tag("integration")
@ResourceLock(value = CoordinationStage.SERVERS, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
@ExtendWith(SharedEnsemble.class)
class ZooKeeperMajorityTest implements MajorityPromises {
    private CoordinationStage stage;

    @BeforeEach
    void open(TestEnsemble ensemble) {
        stage = new RealCoordinationStage(ensemble);
    }

    @AfterEach
    void close() {
        stage.close();
    }

    @Override
    public CoordinationStage stage() {
        return stage;
    }
}
