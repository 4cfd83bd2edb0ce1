package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordStore;
import io.drover.zookeeper.ClusterFixture.Proxied;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
@Tag("extended")
class LostAnswersTest {
    private ClusterFixture fixture;
    private Proxied hv1;
    private RecordStore records;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        fixture = new ClusterFixture(ensemble);
        hv1 = fixture.connectProxied("hv1");
        records = hv1.coordination().records();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    /** As when an agent with very many VMs loses the service: none waits for ever, however many there are. */
    @Test
    void thousandsThatWaitForOneWhoseAnswerIsLostAllEnd() {
        get(records.commit(Records.create(Records.vm("first").assignedTo(Records.HV1))));
        hv1.set(FaultProxy.Mode.DROP_ANSWERS);
        List<CompletionStage<CommitOutcome>> waiting = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            waiting.add(records.commit(Records.create(Records.vm("vm" + i).assignedTo(Records.HV1))));
        }

        waiting.forEach(commit -> assertThat(get(commit)).isNotInstanceOf(CommitOutcome.Committed.class));
    }
}
