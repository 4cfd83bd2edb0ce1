package io.drover.node.seat;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LatestReportsTest {
    private static final NodeId NODE = new NodeId("hv1");

    private final LatestReports reports = new LatestReports();

    private long latestAfter(long incarnation, long sequence) {
        reports.add(UsualReport.of(NODE, incarnation).sequence(sequence).build(), Instant.EPOCH);
        return reports.byNode().get(NODE).report().sequence();
    }

    @Test
    void aReportThatWasOvertakenIsDropped() {
        assertThat(latestAfter(1, 8)).isEqualTo(8);
        assertThat(latestAfter(1, 7)).isEqualTo(8);
        assertThat(latestAfter(1, 9)).isEqualTo(9);
    }

    @Test
    void aNewIncarnationCountsAgain() {
        assertThat(latestAfter(1, 8)).isEqualTo(8);
        assertThat(latestAfter(2, 1)).isEqualTo(1);
    }
}
