package io.drover.model;

import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LeaseReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.report.PollReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.settings.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the agent of a host without guests says that holds its lease, for tests to change. */
public final class UsualReport {
    public static final LeaseReport LEASE =
            new LeaseReport(LeaseState.HELD, Optional.empty(), VoterSet.NONE, 0, List.of(), 1, List.of(), 0, false, 0);
    public static final HealthReport HEALTH =
            new HealthReport(List.of(), List.of(), false, Duration.ZERO, Map.of(), Map.of(), PollReport.CURRENT);

    private static final long MEMORY = 1L << 30;

    private UsualReport() {}

    /** The first report of an incarnation, which knows the first set of voters. */
    public static NodeReportBuilder of(NodeId node, long incarnation) {
        return NodeReportBuilder.builder(new NodeReport(
                node,
                incarnation,
                1,
                List.of(),
                List.of(),
                new TreeMap<>(),
                new ResourceReport(MEMORY, MEMORY, 4, 0, List.of(), Map.of()),
                LEASE,
                HEALTH,
                new AbilityReport(HostAbilities.UNKNOWN, FeatureLevel.NEWEST, false, "", false, false, false),
                "test",
                "",
                "",
                List.of(),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty()));
    }
}
