package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockProblemTest {
    private static final NodeId NODE = new NodeId("hv1");
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource({"P1DT0.003S, 1d ahead of", "-PT1H59M59.997S, 2h behind"})
    void clockThatIsOffIsAProblemOfTheCluster(Duration ahead, String text) {
        NodeReport report = UsualReport.of(NODE, 1).build();
        assertThat(problems(report)).noneMatch(problem -> problem.contains("clock"));

        // As it arrives at the coordinator.
        NodeReport off = ReportCodec.fromProto(ReportCodec.toProto(NodeReportBuilder.builder(report)
                .health(report.health().withClockAhead(ahead))
                .build()));

        assertThat(problems(off))
                .contains("the clock of node hv1 is " + text + " that of most voters: correct the clock");
    }

    private static List<String> problems(NodeReport report) {
        NodeView node = new NodeView(
                NodeRecord.unseen(NODE, false).joined(),
                Optional.empty(),
                Optional.of(new NodeView.Heard(report, NOW)));
        ClusterView view = new ClusterView(
                1,
                NOW,
                NOW,
                UsualSettings.NEWEST,
                new TreeMap<>(Map.of(NODE, node)),
                new TreeMap<>(),
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>());
        return StatusResponses.of(view, key -> Optional.empty()).build().getProblemsList();
    }
}
