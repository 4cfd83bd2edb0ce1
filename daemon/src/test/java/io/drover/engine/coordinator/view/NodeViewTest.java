package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PollReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeViewTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration AGENT_IS_AHEAD = Duration.ofHours(3);

    private final NodeView.Heard first = new NodeView.Heard(sentAt(0), at(0));

    @Test
    void aReportThatIsDelayedOnItsWayDoesNotMakeItsPollSeemLater() {
        NodeView.Heard late = first.followedBy(sentAt(1), at(4));
        NodeView.Heard next = late.followedBy(sentAt(2), at(4));

        assertThat(late.polledAt()).isCloseTo(at(1), within(50, ChronoUnit.MILLIS));
        assertThat(next.polledAt()).isCloseTo(at(2), within(50, ChronoUnit.MILLIS));
        assertThat(next.followedBy(sentAt(5), at(5)).polledAt()).isEqualTo(at(5));
    }

    @Test
    void anAgentWhoseClockStoodStillIsNotTakenForADelayedOne() {
        assertThat(first.followedBy(sentAt(1), at(600)).polledAt()).isEqualTo(at(600));
    }

    @Test
    void aReportOfAnOlderReleaseCountsFromItsArrival() {
        NodeReport old = UsualReport.of(new NodeId("hv1"), 1).build();

        assertThat(first.followedBy(old, at(4)).polledAt()).isEqualTo(at(4));
    }

    private static NodeReport sentAt(int second) {
        PollReport poll = new PollReport(Duration.ZERO, Optional.of(at(second).plus(AGENT_IS_AHEAD)), List.of());
        return UsualReport.of(new NodeId("hv1"), 1)
                .health(UsualReport.HEALTH.withPoll(poll))
                .build();
    }

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }
}
