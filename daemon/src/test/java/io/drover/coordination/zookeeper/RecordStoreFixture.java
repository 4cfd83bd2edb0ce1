package io.drover.coordination.zookeeper;

import static io.drover.coordination.zookeeper.ClusterFixture.read;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.ensemble.TestEnsemble;
import io.drover.model.Assignment;
import io.drover.model.AssignmentRole;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Connects each test to its own cluster on the shared ZooKeeper ensemble. */
abstract class RecordStoreFixture {
    ClusterFixture fixture;
    RecordStore records;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        fixture = new ClusterFixture(ensemble);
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
