package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reading the records that a node goes by: one reading of each at a time, and never an old answer. */
class WatchedRecordsTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final CoreState core = new CoreState(new NodeId("hv1"), 1, false, false, Optional.empty());
    private final WatchedRecords subjects = new WatchedRecords(core);

    WatchedRecordsTest() {
        core.eventArrivedAt(START);
    }

    private static NodeDecision node(long id) {
        return new NodeDecision.Read(WatchedRecord.NODE, id);
    }

    private void pass(Duration time) {
        core.eventArrivedAt(core.now().plus(time));
        subjects.tick();
    }

    @Test
    void aHintDuringAReadingIsFollowedByAnotherReading() {
        subjects.read(WatchedRecord.NODE);
        subjects.read(WatchedRecord.NODE);
        assertThat(core.take()).containsExactly(node(1));

        assertThat(subjects.isAnswered(WatchedRecord.NODE, 1)).isTrue();
        assertThat(core.take()).containsExactly(node(2));
        assertThat(subjects.isAnswered(WatchedRecord.NODE, 1))
                .as("an old answer")
                .isFalse();
        assertThat(subjects.isAnswered(WatchedRecord.NODE, 2)).isTrue();
        assertThat(core.take()).isEmpty();
        assertThat(subjects.dueAt()).isEqualTo(Instant.MAX);
    }

    @Test
    void whatIsNotAnsweredIsReadAgain() {
        subjects.read(WatchedRecord.NODE);
        assertThat(subjects.dueAt()).isEqualTo(START.plus(Timeouts.RESPONSE));
        pass(Timeouts.RESPONSE.minusMillis(1));
        assertThat(core.take()).containsExactly(node(1));
        pass(Duration.ofMillis(1));
        assertThat(core.take()).containsExactly(node(2));
        assertThat(subjects.isAnswered(WatchedRecord.NODE, 1)).isFalse();
    }

    @Test
    void aReadingThatFailedIsTriedAgainAfterAWhileOrWithTheNextHint() {
        subjects.read(WatchedRecord.NODE);
        subjects.failed(WatchedRecord.NODE, 1);
        assertThat(core.take()).containsExactly(node(1));
        assertThat(subjects.dueAt()).isBetween(START.plusMillis(100), START.plusSeconds(10));

        subjects.read(WatchedRecord.NODE);
        assertThat(core.take()).containsExactly(node(2));
        subjects.failed(WatchedRecord.NODE, 1);
        assertThat(subjects.isAnswered(WatchedRecord.NODE, 2))
                .as("the failure was of an earlier one")
                .isTrue();

        subjects.read(WatchedRecord.NODE);
        subjects.failed(WatchedRecord.NODE, 3);
        core.take();
        pass(Duration.ofSeconds(10));
        assertThat(core.take()).containsExactly(node(4));
    }

    @Test
    void allAreReadAtFirst() {
        subjects.readAll();
        List<NodeDecision> decided = core.take();
        assertThat(decided).hasSize(WatchedRecord.values().length).doesNotHaveDuplicates();
    }
}
