package io.drover.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the agent of a host without guests says that holds its lease, for tests to change. */
public final class UsualReport {
    private static final long MEMORY = 1L << 30;

    private UsualReport() {}

    /** The first report of an incarnation, which knows the first set of voters. */
    public static NodeReportBuilder of(NodeId node, long incarnation) {
        return NodeReportBuilder.builder(new NodeReport(
                node,
                incarnation,
                1,
                List.of(),
                MEMORY,
                MEMORY,
                4,
                0,
                List.of(),
                List.of(),
                "test",
                "",
                "",
                LeaseState.HELD,
                1,
                List.of(),
                false,
                List.of(),
                Optional.empty(),
                List.of(),
                Duration.ZERO,
                0,
                false,
                true,
                FeatureLevel.NEWEST,
                VoterSet.NONE,
                0,
                false,
                "",
                List.of(),
                List.of(),
                HostAbilities.UNKNOWN,
                new TreeMap<>(),
                Optional.empty(),
                0,
                Map.of(),
                Map.of()));
    }
}
