package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.get;
import static io.drover.zookeeper.ClusterFixture.read;
import static io.drover.zookeeper.Records.HV2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.VmRecord;
import io.drover.proto.v1.Provenance;
import java.util.Arrays;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** How the store treats records written by a later version. */
@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class ZooKeeperSchemaVersionsTest extends RecordStoreFixture {

    @Test
    void aRecordOfALaterVersionIsNamedAndTheOthersAreRead() throws Exception {
        get(records.commit(Records.create(Records.vm("sql1"))));
        get(records.commit(Records.create(Records.vm("sql2"))));
        storeRaw(Records.key("sql1"), laterSchema());

        Listing<VmRecord> found = get(records.survey(RecordKind.VMS));

        assertThat(found.records()).extracting(vm -> vm.value().id().value()).containsExactly("sql2");
        assertThat(found.unreadable()).containsOnlyKeys("sql1");
        assertThat(found.unreadable().get("sql1")).contains("schema 2", "too old to read it");
        assertThat(get(records.list(RecordKind.VMS))).hasSize(1);
    }

    @Test
    void aRewriteKeepsWhatALaterVersionOfDroverStored() throws Exception {
        get(records.commit(Records.create(NodeRecord.unseen(HV2, true))));
        UnknownFieldSet later = UnknownFieldSet.newBuilder()
                .addField(900, UnknownFieldSet.Field.newBuilder().addVarint(42).build())
                .build();
        storeRaw(RecordKey.of(HV2), later);
        Versioned<NodeRecord> seen = read(records, RecordKey.of(HV2)).orElseThrow();

        get(records.commit(Records.update(seen, seen.value().joined())));

        byte[] stored = read(records, RecordKey.of(HV2)).orElseThrow().stored();
        assertThat(io.drover.proto.v1.NodeRecord.parseFrom(stored).getUnknownFields())
                .isEqualTo(later);
    }

    @Test
    void aRecordOfALaterSchemaIsRefusedWithItsName() throws Exception {
        get(records.commit(Records.create(NodeRecord.unseen(HV2, true))));
        storeRaw(RecordKey.of(HV2), laterSchema());

        assertThat(records.read(RecordKey.of(HV2)).toCompletableFuture())
                .failsWithin(ClusterFixture.LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(UnreadableRecordException.class)
                .withMessageContaining("nodes/hv2: schema 2");
    }

    private static UnknownFieldSet laterSchema() {
        return UnknownFieldSet.newBuilder()
                .addField(
                        1,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(Provenance.newBuilder()
                                        .setSchema(2)
                                        .build()
                                        .toByteString())
                                .build())
                .build();
    }

    /** Stores a record as a later version of Drover would: with more in it than this one knows. */
    private void storeRaw(RecordKey<?> key, UnknownFieldSet more) throws Exception {
        String path = "/drover/" + fixture.cluster + "/" + key.path();
        try (CuratorFramework admin =
                CuratorFrameworkFactory.newClient(fixture.ensemble.connect(), new RetryOneTime(1000))) {
            admin.start();
            byte[] stored = admin.getData().forPath(path);
            byte[] tail = more.toByteArray();
            byte[] both = Arrays.copyOf(stored, stored.length + tail.length);
            System.arraycopy(tail, 0, both, stored.length, tail.length);
            admin.setData().forPath(path, both);
        }
    }
}
