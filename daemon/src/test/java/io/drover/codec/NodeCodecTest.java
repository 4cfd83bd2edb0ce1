package io.drover.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.proto.v1.Provenance;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NodeCodecTest {
    @Test
    void announcedStopEndsWhenAnOlderAgentJoins() {
        NodeRecord stopping = NodeRecordBuilder.builder(NodeRecord.unseen(new NodeId("hv1"), true))
                .incarnation(2)
                .build()
                .stopping(Instant.EPOCH);
        var stored = NodeCodec.toProto(stopping, Provenance.getDefaultInstance());

        assertThat(NodeCodec.fromProto(stored)).isEqualTo(stopping);
        assertThat(NodeCodec.fromProto(stored.toBuilder().setIncarnation(3).build())
                        .expectedBack())
                .isEmpty();
    }
}
