package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.Signal;
import io.drover.model.windows.SignalReport;
import java.util.List;
import java.util.stream.Stream;

/**
 * Identifies the requests that are judged by the possible owners of roles. Agents read those rarely, so such a request
 * waits for a new reading. A real evacuation or resume never waits, and a rolling update has readings of its own. Pure.
 */
public final class AwaitedOwners {
    private AwaitedOwners() {}

    /** Returns the latest readings of possible owners that a request would be judged by. */
    public static List<SignalReport> readingsFor(ClusterView view, Request request) {
        return hosts(view, request)
                .filter(host -> WindowsClusters.answerOf(host, view)
                        .filter(seen -> !seen.roles().isEmpty())
                        .isPresent())
                .flatMap(host -> host.report().flatMap(NodeReport::windows).stream())
                .flatMap(windows -> windows.signals().stream())
                .filter(report -> report.signal() == Signal.OWNERS)
                .toList();
    }

    private static Stream<NodeView> hosts(ClusterView view, Request request) {
        Stream<NodeView> all = view.nodes().values().stream();
        return switch (request) {
            case Request.Drain drain when !drain.isForUpdate() -> view.node(drain.node()).stream();
            case Request.Evacuate evacuate when request.context().dryRun() -> view.node(evacuate.node()).stream();
            case Request.Resume _ when request.context().dryRun() -> all;
            case Request.StartRollingUpdate _ -> all;
            case Request.MigrateVm move ->
                all.filter(host -> WindowsClusters.answerOf(host, view).stream()
                        .flatMap(seen -> seen.roles().stream())
                        .anyMatch(role -> role.vm().equals(move.vm())));
            default -> Stream.empty();
        };
    }
}
