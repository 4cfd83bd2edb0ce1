package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.get;
import static io.drover.zookeeper.ClusterFixture.read;
import static io.drover.zookeeper.ClusterFixture.written;
import static io.drover.zookeeper.Records.HV1;
import static io.drover.zookeeper.Records.HV2;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.RecordCodec;
import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.OperationId;
import io.drover.model.operation.StepPage;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.proto.v1.Provenance;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class ZooKeeperRecordStoreTest extends RecordStoreFixture {

    @Test
    void everyWriteSaysWhoWroteItAndWhy() {
        OperationId operation = new OperationId("3-1");
        Change change = new Change.Create<>(RecordKey.CONFIG, ClusterSettings.UNSTORED);

        CommitOutcome outcome =
                get(records.commit(new Transaction(Optional.empty(), Optional.of(operation), List.of(change))));

        Versioned<ClusterSettings> stored = read(records, RecordKey.CONFIG).orElseThrow();
        assertThat(stored.version())
                .isEqualTo(written(outcome, RecordKey.CONFIG).version());
        Provenance provenance = RecordCodec.provenance(RecordKey.CONFIG, stored.stored());
        assertThat(provenance.getWriter()).isEqualTo("hv1");
        assertThat(provenance.getOperation()).isEqualTo("3-1");
        assertThat(provenance.getEpoch()).isZero();
        assertThat(provenance.getSchema()).isEqualTo(1);
        assertThat(provenance.getWriteId()).isNotEmpty();
    }

    /** ZooKeeper would end the connection, and with it the session. */
    @Test
    void whatZooKeeperDoesNotTakeIsNotSent() {
        VmRecord large = Records.vm("sql1").stopped(HV1);
        VmSpec spec = VmSpecBuilder.builder(large.spec())
                .disks(Collections.nCopies(50_000, new DiskSpec("/srv/vms/sql1.qcow2", "qcow2")))
                .build();

        CommitOutcome outcome = get(records.commit(Records.create(large.withSpec(spec))));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        CommitOutcome.TooLarge.class,
                        refused -> assertThat(refused.text()).startsWith("the record 'vms/sql1' would have "));
        assertThat(read(records, Records.key("sql1"))).isEmpty();
    }

    @Test
    void whatIsDeletedIsGone() {
        VmRecord vm = Records.vm("sql1").assignedTo(HV1);
        Versioned<VmRecord> seen = written(get(records.commit(Records.create(vm))), Records.key("sql1"));

        CommitOutcome outcome = get(records.commit(Transaction.ofAgent(new Change.Delete<>(seen))));

        assertThat(((CommitOutcome.Committed) outcome).written()).isEmpty();
        assertThat(read(records, Records.key("sql1"))).isEmpty();
        assertThat(assigned(HV1)).isEmpty();
    }

    @Test
    void aRecreatedRecordConflictsDespiteTheSameVersion() {
        VmRecord vm = Records.vm("sql1").assignedTo(HV1);
        get(records.commit(Records.create(vm)));
        Versioned<VmRecord> seen = read(records, Records.key("sql1")).orElseThrow();
        RecordStore others = fixture.connect("hv2").records();
        get(others.commit(Transaction.ofAgent(new Change.Delete<>(seen))));
        get(others.commit(Records.create(Records.vm("sql1").assignedTo(HV2))));

        CommitOutcome outcome = get(records.commit(Records.update(seen, vm.claimedBy(HV1, 1))));

        assertThat(outcome).isInstanceOf(CommitOutcome.Conflict.class);
        Versioned<VmRecord> anew = read(records, Records.key("sql1")).orElseThrow();
        assertThat(anew.value().phase()).isEqualTo(new Phase.Assigned(HV2));
        assertThat(anew.version()).isEqualTo(seen.version());
        assertThat(seen.isOlderThan(anew)).isTrue();
        assertThat(anew.isOlderThan(seen)).isFalse();
    }

    @Test
    void aFolderWhoseNamesTakeMoreThanOneMebibyteIsListed() {
        RecordStore store = fixture.connect("hv9").records();
        for (int batch = 0; batch < 5; batch++) {
            String prefix = "x".repeat(1_000) + batch;
            get(store.commit(Transaction.ofAgent(IntStream.range(0, 250)
                    .mapToObj(i ->
                            new Change.Create<>(new RecordKey<>(RecordKind.STEPS, prefix + i), new StepPage(List.of())))
                    .toArray(Change[]::new))));
        }
        assertThat(get(store.list(RecordKind.STEPS))).hasSize(1_250);
    }
}
