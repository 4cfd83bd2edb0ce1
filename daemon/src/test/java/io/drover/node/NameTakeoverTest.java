package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Candidate;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.ProofKind;
import io.drover.model.node.VoterSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameTakeoverTest {
    private static final NodeId NAME = new NodeId("a");

    private final MemoryRecords records = new MemoryRecords();

    @ParameterizedTest
    @CsvSource(textBlock = """
        FENCED,  POWER_OFF,     a b c, b c, true
        FENCED,  POWER_OFF,     a b c, b d, false
        FENCED,  LEASE_EXPIRED, a b c, b c, true
        FENCED,  LEASE_EXPIRED, a b c, b,   false
        LEFT,    NONE,          a b c, b c, true
        LEFT,    NONE,          a b c, b,   false
        FENCED,  POWER_OFF,     a,     b c, false
        FENCED,  POWER_OFF,     b c d, b,   true
        FENCED,  ADMINISTRATOR, a b c, b,   true
        FENCING, NONE,          a b c, b c, false
        """)
    void newHostTakesTheNameOnlyIfTheQuorumCanDoWithoutTheOldOne(
            FencingState fencing, ProofKind proof, String voters, String live, boolean joins) {
        NodeRecord old = NodeRecordBuilder.builder(on("old").joined())
                .fencing(fencing)
                .proof(proof)
                .confirmedOff(proof == ProofKind.ADMINISTRATOR ? 1 : 0)
                .build();
        records.put(RecordKey.of(NAME), old);
        records.put(RecordKey.VOTERS, new VoterSet(1, nodes(voters), nodes(voters), true));
        nodes(live)
                .forEach(node -> records.put(
                        new RecordKey<>(RecordKind.LIVE, node.value()), new LiveNode(node, 1, "", "", "1")));

        CompletableFuture<NodeRecord> joined = NameTakeover.join(
                        records,
                        new Candidate(on("new"), false, Optional.empty(), false),
                        candidate -> enter(candidate, old))
                .toCompletableFuture();

        assertThat(joined).isDone();
        assertThat(!joined.isCompletedExceptionally()).isEqualTo(joins);
    }

    private static CompletionStage<NodeRecord> enter(Candidate candidate, NodeRecord stored) {
        Candidate.Entry entry = candidate.enter(Optional.of(stored), Optional.empty(), 0);
        return entry instanceof Candidate.Entry.Joins joins
                ? CompletableFuture.completedStage(joins.next())
                : CompletableFuture.failedStage(new NotAdmittedException((Candidate.Entry.Refused) entry));
    }

    private static NodeRecord on(String host) {
        return NodeRecordBuilder.builder(NodeRecord.unseen(NAME, true))
                .home(new NodeHome("folder of " + host, new TreeSet<>(List.of("card of " + host)), host + ":7443"))
                .build();
    }

    private static SortedSet<NodeId> nodes(String names) {
        TreeSet<NodeId> nodes = new TreeSet<>();
        List.of(names.split(" ", -1)).forEach(name -> nodes.add(new NodeId(name)));
        return nodes;
    }
}
