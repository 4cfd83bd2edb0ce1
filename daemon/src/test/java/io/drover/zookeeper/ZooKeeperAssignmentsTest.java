package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.get;
import static io.drover.zookeeper.ClusterFixture.read;
import static io.drover.zookeeper.ClusterFixture.take;
import static io.drover.zookeeper.ClusterFixture.written;
import static io.drover.zookeeper.Records.HV1;
import static io.drover.zookeeper.Records.HV2;
import static io.drover.zookeeper.Records.HV3;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.RecordCodec;
import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The store keeps each node's assignments in step with the VM records. */
@Tag("integration")
@ExtendWith(SharedEnsemble.class)
@Tag("extended")
class ZooKeeperAssignmentsTest extends RecordStoreFixture {

    @Test
    void assignmentsAreInTheSameTransactionAsTheirVm() {
        VmRecord vm = Records.vm("sql1").assignedTo(HV1);
        get(records.commit(Records.create(vm)));

        String ofVm = RecordCodec.provenance(
                        Records.key("sql1"),
                        read(records, Records.key("sql1")).orElseThrow().stored())
                .getWriteId();
        String ofAssignments = RecordCodec.provenance(
                        RecordKey.assignmentsOf(HV1),
                        read(records, RecordKey.assignmentsOf(HV1))
                                .orElseThrow()
                                .stored())
                .getWriteId();

        assertThat(ofVm).isEqualTo(ofAssignments);
    }

    @Test
    void aDeadHostsVmsAreStoredInOneBatchDespiteAConflict() {
        ClusterFixture.Told told = new ClusterFixture.Told();
        fixture.connect("hv2").election().campaign(told);
        long epoch = take(told.elected).number();
        List<Versioned<VmRecord>> seen = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            VmRecord vm = Records.vm("vm" + i).assignedTo(HV3);
            seen.add(written(get(records.commit(Records.create(vm))), Records.key("vm" + i)));
        }
        int before = read(records, RecordKey.assignmentsOf(HV3)).orElseThrow().version();
        VmRecord changed = seen.get(42).value();
        get(records.commit(Records.update(seen.get(42), changed.withFailed(true))));

        List<CompletionStage<CommitOutcome>> commits = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            VmRecord next = seen.get(i).value().assignedTo(i % 2 == 0 ? HV1 : HV2);
            commits.add(records.commit(Records.ofCoordinator(epoch, new Change.Update<>(seen.get(i), next))));
        }

        for (int i = 0; i < 200; i++) {
            CommitOutcome outcome = get(commits.get(i));
            if (i == 42) {
                assertThat(outcome).isInstanceOf(CommitOutcome.Conflict.class);
            } else {
                assertThat(written(outcome, Records.key("vm" + i)).value().phase())
                        .isEqualTo(new Phase.Assigned(i % 2 == 0 ? HV1 : HV2));
            }
        }
        assertThat(assigned(HV1)).hasSize(99);
        assertThat(assigned(HV2)).hasSize(100);
        assertThat(assigned(HV3)).containsOnlyKeys(new VmId("vm42"));
        assertThat(read(records, RecordKey.assignmentsOf(HV3)).orElseThrow().version() - before)
                .as("writes")
                .isLessThan(30);
    }
}
