package io.drover.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.RecordCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.coordination.WriteEvidence;
import io.drover.coordination.WriteEvidence.Fate;
import io.drover.model.node.NodeRecord;
import io.drover.proto.v1.Provenance;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

class CommitRecoveryTest {
    private static final RecordKey<NodeRecord> KEY = RecordKey.of(Records.HV1);
    private static final NodeRecord NODE = NodeRecord.unseen(Records.HV1, true);
    private static final Provenance OURS = new Writer("hv1").provenance(Optional.empty(), 0);
    private static final Provenance THEIRS = new Writer("hv2").provenance(Optional.empty(), 0);

    private final PlannedWrite<NodeRecord> update =
            PlannedWrite.update(new Versioned<>(KEY, NODE, 4, bytes(THEIRS)), NODE.joined(), OURS);
    private final PlannedWrite<NodeRecord> create = PlannedWrite.create(KEY, NODE, OURS, CreateMode.PERSISTENT);
    private final PlannedWrite<NodeRecord> delete = PlannedWrite.delete(KEY, 4);

    @Test
    void aRecordWithOurWriteIdProvesThatItIsStored() {
        assertThat(evidence(update, stored(5, OURS))).isEqualTo(WriteEvidence.OURS);
        assertThat(evidence(create, stored(0, OURS))).isEqualTo(WriteEvidence.OURS);
    }

    @Test
    void aRecordThatSomeoneElseWroteInOurPlaceProvesThatItIsNot() {
        assertThat(evidence(update, stored(5, THEIRS))).isEqualTo(WriteEvidence.SOMEONE_ELSES);
        assertThat(evidence(create, stored(0, THEIRS))).isEqualTo(WriteEvidence.SOMEONE_ELSES);
        assertThat(evidence(delete, stored(5, THEIRS))).isEqualTo(WriteEvidence.SOMEONE_ELSES);
    }

    @Test
    void aRecordThatWasWrittenTwiceSinceTellsNothing() {
        assertThat(evidence(update, stored(6, THEIRS))).isEqualTo(WriteEvidence.SILENT);
        assertThat(evidence(create, stored(1, THEIRS))).isEqualTo(WriteEvidence.SILENT);
        assertThat(evidence(update, Optional.empty())).isEqualTo(WriteEvidence.SILENT);
    }

    @Test
    void anUntouchedRecordIsRecognised() {
        assertThat(evidence(update, stored(4, THEIRS))).isEqualTo(WriteEvidence.UNCHANGED);
        assertThat(evidence(create, Optional.empty())).isEqualTo(WriteEvidence.UNCHANGED);
        assertThat(evidence(delete, stored(4, THEIRS))).isEqualTo(WriteEvidence.UNCHANGED);
    }

    @Test
    void anUntouchedRecordProvesNothingInAnotherSession() {
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.UNCHANGED), true)).isEqualTo(Fate.NOT_STORED);
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.UNCHANGED), false)).isEqualTo(Fate.UNKNOWN);
    }

    @Test
    void oneRecordThatTellsIsEnough() {
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.SILENT, WriteEvidence.OURS), false))
                .isEqualTo(Fate.STORED);
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.GONE, WriteEvidence.SOMEONE_ELSES), false))
                .isEqualTo(Fate.NOT_STORED);
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.GONE, WriteEvidence.UNCHANGED), true))
                .isEqualTo(Fate.NOT_STORED);
    }

    @Test
    void nothingIsAssumedWhereNothingTells() {
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.SILENT), true)).isEqualTo(Fate.UNKNOWN);
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.GONE, WriteEvidence.SILENT), true))
                .isEqualTo(Fate.UNKNOWN);
        assertThat(WriteEvidence.judge(List.of(), true)).isEqualTo(Fate.UNKNOWN);
    }

    @Test
    void aDeletionIsDoneWhenTheRecordIsGone() {
        assertThat(evidence(delete, Optional.empty())).isEqualTo(WriteEvidence.GONE);
        assertThat(WriteEvidence.judge(List.of(WriteEvidence.GONE), false)).isEqualTo(Fate.STORED);
    }

    private static WriteEvidence evidence(PlannedWrite<?> write, Optional<Stored> found) {
        return CommitRecovery.evidence(write, found, OURS.getWriteId());
    }

    private static Optional<Stored> stored(int version, Provenance provenance) {
        Stat stat = new Stat();
        stat.setVersion(version);
        return Optional.of(new Stored(bytes(provenance), stat));
    }

    private static byte[] bytes(Provenance provenance) {
        return RecordCodec.encode(KEY, NODE, provenance, Optional.empty());
    }
}
