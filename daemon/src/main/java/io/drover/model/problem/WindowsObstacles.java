package io.drover.model.problem;

import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.windows.Ruling;
import java.util.stream.Collectors;

/** Words what a Windows failover cluster has against a drain or a failover. Pure. */
public final class WindowsObstacles {
    private WindowsObstacles() {}

    /** Takes a ruling that is no yes. */
    public static Obstacle of(Ruling ruling) {
        String why = ruling.reasons().stream()
                .limit(Summaries.NAMES_LISTED)
                .map(Finding::text)
                .collect(Collectors.joining("; "));
        int more = ruling.reasons().size() - Summaries.NAMES_LISTED;
        return Obstacles.of(
                ruling.grade() == Grade.NO ? ObstacleKind.CLUSTER_ROLE : ObstacleKind.NOT_KNOWN,
                "",
                more > 0 ? why + "; and " + more + " more" : why,
                Remedy.of(ActionKind.SHOW_STATUS));
    }

    public static Obstacle unanswered() {
        return Obstacles.of(
                ObstacleKind.NOT_KNOWN, "", "its Windows cluster does not answer", Remedy.of(ActionKind.SHOW_STATUS));
    }

    public static Obstacle unreported() {
        return Obstacles.of(
                ObstacleKind.NOT_KNOWN,
                "",
                "its Windows cluster does not list it on that host",
                Remedy.of(ActionKind.SHOW_STATUS));
    }
}
