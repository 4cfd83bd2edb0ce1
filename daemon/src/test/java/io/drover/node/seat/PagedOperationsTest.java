package io.drover.node.seat;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.RecordCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.StepPages;
import io.drover.coordination.Versioned;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepPage;
import io.drover.model.vm.MoveKind;
import io.drover.proto.v1.Provenance;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How the coordinator writes and reads operations with many steps. */
class PagedOperationsTest {
    private static final OperationId ID = new OperationId("1-1");
    private static final Operation DRAIN = Operation.begun(ID, OperationKind.DRAIN, Purpose.REQUEST, Instant.EPOCH)
            .steps(IntStream.range(0, 70)
                    .mapToObj(i -> OperationStep.waiting(new VmId("vm" + i), MoveKind.LIVE, Optional.empty(), ""))
                    .toList())
            .build();
    private static final List<StepPage> PAGES = StepPages.split(DRAIN);
    private static final OperationStep BEGUN = DRAIN.steps().get(40).begun(new NodeId("hv2"), Instant.EPOCH);

    private final KnownRecords records = new KnownRecords();

    @Test
    void aChangedStepRewritesOnlyItsPage() {
        readAll();
        assertThat(changes(new Proposal.Put.Op(DRAIN.withStep(BEGUN))))
                .containsExactly("Update operations/1-1", "Update steps/1-1.1");
    }

    @Test
    void anOperationIsNeitherSeenNorWrittenUntilAllItsPagesAreRead() {
        read(RecordKey.of(ID), StepPages.head(DRAIN, PAGES));
        for (int page = 0; page < PAGES.size(); page++) {
            assertThat(known()).isEmpty();
            assertThat(changes(new Proposal.Put.Op(DRAIN))).isEmpty();
            read(StepPages.key(ID, page), PAGES.get(page));
        }
        assertThat(known()).containsExactly(DRAIN);
    }

    @Test
    void anOperationThatAnOlderVersionStoredInOneRecordIsReadAndThenSplit() {
        read(RecordKey.of(ID), DRAIN);
        assertThat(known()).containsExactly(DRAIN);
        assertThat(changes(new Proposal.Put.Op(DRAIN)))
                .containsExactly(
                        "Update operations/1-1", "Create steps/1-1.0", "Create steps/1-1.1", "Create steps/1-1.2");
    }

    @Test
    void stepsThatAnOlderCoordinatorWroteReplaceThoseInPages() {
        readAll();
        read(RecordKey.of(ID), StepPages.head(DRAIN, PAGES).withStep(BEGUN));
        assertThat(known()).containsExactly(DRAIN.withStep(BEGUN));
    }

    @Test
    void anOperationWithAnUnreadablePageIsLeftAlone() {
        readAll();
        records.putUnreadable(StepPages.key(ID, 1), "from a later version");
        assertThat(known()).isEmpty();
    }

    @Test
    void pagesAreForgottenWithTheirOperation() {
        readAll();
        assertThat(changes(new Proposal.Put.ForgetOp(ID)))
                .containsExactly(
                        "Delete operations/1-1", "Delete steps/1-1.0", "Delete steps/1-1.1", "Delete steps/1-1.2");
    }

    private void readAll() {
        IntStream.range(0, PAGES.size()).forEach(page -> read(StepPages.key(ID, page), PAGES.get(page)));
        read(RecordKey.of(ID), StepPages.head(DRAIN, PAGES));
    }

    private <T> void read(RecordKey<T> key, T value) {
        byte[] bytes = RecordCodec.encode(key, value, Provenance.getDefaultInstance(), Optional.empty());
        records.put(key, Optional.of(new Versioned<>(key, RecordCodec.decode(key, bytes, 0), 0, bytes)));
    }

    private Collection<Operation> known() {
        return records.view(1, Instant.EPOCH, Instant.EPOCH, Map.of())
                .operations()
                .values();
    }

    private List<String> changes(Proposal.Put put) {
        return records.transaction(1, new Proposal(Optional.empty(), List.of(put), List.of())).stream()
                .flatMap(transaction -> transaction.changes().stream())
                .map(change -> change.getClass().getSimpleName() + " " + change.key())
                .toList();
    }
}
