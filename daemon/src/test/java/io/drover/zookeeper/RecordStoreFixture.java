package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.read;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.AssignmentRole;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Connects each test to its own cluster on the shared ZooKeeper ensemble. */
abstract class RecordStoreFixture {
    /** A commit waits for others no longer than a session, and a busy machine needs that time. */
    private static final Duration SESSION = Duration.ofSeconds(20);

    ClusterFixture fixture;
    RecordStore records;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        fixture = new ClusterFixture(ensemble, SESSION);
        records = fixture.connect("hv1").records();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    Map<VmId, AssignmentRole> assigned(NodeId node) {
        return read(records, RecordKey.assignmentsOf(node)).orElseThrow().value().byVm().values().stream()
                .collect(Collectors.toMap(Assignment::vm, Assignment::role));
    }
}
