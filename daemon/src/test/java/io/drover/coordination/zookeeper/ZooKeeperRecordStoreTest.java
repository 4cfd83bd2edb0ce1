package io.drover.coordination.zookeeper;

import static io.drover.coordination.zookeeper.ClusterFixture.get;
import static io.drover.coordination.zookeeper.ClusterFixture.read;
import static io.drover.coordination.zookeeper.ClusterFixture.take;
import static io.drover.coordination.zookeeper.ClusterFixture.written;
import static io.drover.coordination.zookeeper.Records.HV1;
import static io.drover.coordination.zookeeper.Records.HV2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.coordination.codec.RecordCodec;
import io.drover.model.ClusterSettings;
import io.drover.model.DiskSpec;
import io.drover.model.NodeRecord;
import io.drover.model.OperationId;
import io.drover.model.Phase;
import io.drover.model.StepPage;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.VmSpecBuilder;
import io.drover.proto.v1.Provenance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class ZooKeeperRecordStoreTest extends RecordStoreFixture {

    @Test
    void whatIsNotThereIsEmpty() {
        assertThat(read(records, Records.key("sql1"))).isEmpty();
        assertThat(get(records.list(RecordKind.VMS))).isEmpty();
        assertThat(get(records.list(RecordKind.CONFIG))).isEmpty();
    }

    @Test
    void recordsAreListedInTheOrderOfNames() {
        for (String name : List.of("b", "c", "a")) {
            get(records.commit(Records.create(Records.vm(name))));
        }

        assertThat(get(records.list(RecordKind.VMS)))
                .extracting(vm -> vm.value().id().value())
                .containsExactly("a", "b", "c");
    }

    @Test
    void everyWriteSaysWhoWroteItAndWhy() {
        OperationId operation = new OperationId("3-1");
        Change change = new Change.Create<>(RecordKey.CONFIG, ClusterSettings.DEFAULTS);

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

    @Test
    void aRecordThatOthersChangedIsAConflictAndStaysTheirs() {
        NodeRecord node = NodeRecord.unseen(HV2, true);
        Versioned<NodeRecord> seen = written(get(records.commit(Records.create(node))), RecordKey.of(HV2));
        RecordStore others = fixture.connect("hv2").records();
        Versioned<NodeRecord> theirs =
                written(get(others.commit(Records.update(seen, node.joined()))), RecordKey.of(HV2));

        CommitOutcome outcome =
                get(records.commit(Records.update(seen, node.joined().joined())));

        assertThat(outcome).isInstanceOf(CommitOutcome.Conflict.class);
        assertThat(outcome.toString()).contains("nodes/hv2");
        assertThat(theirs.version()).isEqualTo(seen.version() + 1);
        // The same session that was told of the conflict reads what conflicted.
        assertThat(read(records, RecordKey.of(HV2)).orElseThrow().value()).isEqualTo(node.joined());
    }

    @Test
    void aRecordThatExistsIsNotCreatedAgain() {
        get(records.commit(Records.create(Records.vm("sql1"))));

        assertThat(get(records.commit(Records.create(Records.vm("sql1"))))).isInstanceOf(CommitOutcome.Conflict.class);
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
    void allOfATransactionHappensOrNothing() {
        Versioned<NodeRecord> seen =
                written(get(records.commit(Records.create(NodeRecord.unseen(HV2, true)))), RecordKey.of(HV2));
        get(records.commit(Records.update(seen, seen.value().joined())));

        CommitOutcome outcome = get(records.commit(Transaction.ofAgent(
                new Change.Create<>(Records.key("sql1"), Records.vm("sql1").assignedTo(HV1)),
                new Change.Update<>(seen, seen.value().joined()))));

        assertThat(outcome).isInstanceOf(CommitOutcome.Conflict.class);
        assertThat(read(records, Records.key("sql1"))).isEmpty();
        assertThat(read(records, RecordKey.assignmentsOf(HV1))).isEmpty();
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
    void aRecordThatWasMadeAnewIsNotTheOneThatWasSeenThoughItsVersionIsTheSame() {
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
    void aWatchTellsAtFirstAndOfEachChangeEvenBeforeTheRecordExists() {
        BlockingQueue<String> hints = new LinkedBlockingQueue<>();
        RecordStore others = fixture.connect("hv2").records();
        RecordStore.Watch watch = records.watch(Records.key("sql1"), () -> hints.add("hint"));
        take(hints);
        Versioned<VmRecord> first =
                written(get(others.commit(Records.create(Records.vm("sql1")))), Records.key("sql1"));
        take(hints);
        get(others.commit(Records.update(first, first.value().withFailed(true))));
        take(hints);
        watch.close();
        hints.clear();

        Versioned<VmRecord> seen = read(records, Records.key("sql1")).orElseThrow();
        get(records.commit(Records.update(seen, seen.value().withFailed(false))));
        get(records.commit(Records.create(Records.vm("later"))));

        assertThat(hints).isEmpty();
    }

    @Test
    void aWatchOfEverythingNamesWhatChanged() {
        BlockingQueue<RecordKey<?>> hints = new LinkedBlockingQueue<>();
        BlockingQueue<String> everything = new LinkedBlockingQueue<>();
        RecordStore others = fixture.connect("hv2").records();
        RecordStore.Watch watch = records.watchAll(hints::add, () -> everything.add("all"));
        take(everything);
        get(others.commit(Records.create(Records.vm("sql1").assignedTo(HV2))));
        get(others.commit(Transaction.ofAgent(new Change.Create<>(RecordKey.CONFIG, ClusterSettings.DEFAULTS))));

        List<RecordKey<?>> seen = new ArrayList<>();
        while (!seen.contains(RecordKey.CONFIG)) {
            seen.add(take(hints));
        }
        watch.close();
        assertThat(seen).contains(Records.key("sql1"), RecordKey.assignmentsOf(HV2));
    }

    @Test
    void anEpochThatHasPassedStopsEveryWrite() {
        ClusterFixture.Told told = new ClusterFixture.Told();
        ZooKeeperCoordination leader = fixture.connect("hv2");
        leader.election().campaign(told);
        Epoch epoch = take(told.elected);
        Change change =
                new Change.Create<>(Records.key("sql1"), Records.vm("sql1").assignedTo(HV1));

        assertThat(get(records.commit(Records.ofCoordinator(epoch.number() + 1, change))))
                .isEqualTo(new CommitOutcome.StaleEpoch(epoch.number()));
        assertThat(read(records, Records.key("sql1"))).isEmpty();

        assertThat(get(records.commit(Records.ofCoordinator(epoch.number(), change))))
                .isInstanceOf(CommitOutcome.Committed.class);
        assertThat(RecordCodec.provenance(
                                Records.key("sql1"),
                                read(records, Records.key("sql1")).orElseThrow().stored())
                        .getEpoch())
                .isEqualTo(epoch.number());
    }

    @Test
    void nobodyCoordinatesInEpochZero() {
        Change change = new Change.Create<>(Records.key("sql1"), Records.vm("sql1"));

        for (long epoch : new long[] {0, -1}) {
            Transaction transaction = new Transaction(Optional.of(epoch), Optional.empty(), List.of(change));
            assertThatThrownBy(() -> records.commit(transaction))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("epoch: " + epoch + " (expected: >= 1)");
        }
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
