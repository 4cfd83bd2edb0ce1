package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeState;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.model.update.MaintenanceWindow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells an operator who sets the maintenance window when it opens, and what would block its run now. Pure. */
final class WindowPreview {
    private static final int DATES = 3;

    /** Each drain is planned on the event loop. */
    private static final int DRAINS_MAX = 64;

    private WindowPreview() {}

    /** Returns nothing unless the maintenance settings change. */
    static Stream<Reason> of(ClusterView before, ClusterSettings next) {
        if (next.maintenance().equals(before.settings().maintenance())) {
            return Stream.empty();
        }
        ClusterView view = before.withSettings(next);
        MaintenanceWindow old = before.settings().maintenance().window();
        Stream<Reason> replaced = old.equals(MaintenanceWindow.NONE)
                        || old.equals(next.maintenance().window())
                ? Stream.empty()
                : Stream.of(info("no longer uses the window " + old));
        return Stream.concat(
                replaced,
                new RollingUpdateState(view)
                        .nextWindow().stream()
                                .flatMap(first -> Stream.concat(Stream.of(dates(view, first)), obstacles(view))));
    }

    private static Reason dates(ClusterView view, MaintenanceWindow.Span first) {
        MaintenanceWindow window = view.settings().maintenance().window();
        List<String> dates = Stream.iterate(
                        first, span -> window.next(span.until()).orElseThrow())
                .limit(DATES)
                .map(span -> window.format(span.from()) + (span.from().isAfter(view.now()) ? "" : " (open now)"))
                .toList();
        return info("opens the window for "
                + DurationText.format(Duration.between(first.from(), first.until())) + " on " + Summaries.all(dates)
                + " (" + window + ")");
    }

    private static Stream<Reason> obstacles(ClusterView view) {
        List<NodeId> hosts = new RollingUpdateState(view).hosts();
        Stream<Reason> refusal = RollingUpdateOrders.refusal(view).stream()
                .map(why -> warning(Reason.CLUSTER, "could not start a rolling update now: " + why));
        Stream<Reason> drains = hosts.stream()
                .limit(DRAINS_MAX)
                .flatMap(host -> obstacle(view, host).map(text -> warning(host, text)).stream());
        Stream<Reason> untried = hosts.size() > DRAINS_MAX
                ? Stream.of(info("has checked the drains of " + DRAINS_MAX + " hosts; a validation checks all"))
                : Stream.empty();
        return Stream.concat(refusal, Stream.concat(drains, untried));
    }

    private static Optional<String> obstacle(ClusterView view, NodeId host) {
        NodeView node = view.node(host).orElseThrow();
        if (NodeStates.of(node, view) != NodeState.UP) {
            return Optional.of("would be skipped now: it is out of service");
        }
        Optional<String> holdup = new WindowsHost(view, node).updateHoldup();
        if (holdup.isPresent()) {
            return holdup.map(why -> "could not be updated now, because " + why);
        }
        Plan plan = Previews.ofDrain(view, host, view.settings().maintenance().drainPolicy())
                .orElse(Plan.EMPTY);
        List<String> staying = plan.blocked().stream()
                .map(each -> each.vm().orElseThrow() + " would stay (" + each.why() + ")")
                .toList();
        return staying.isEmpty()
                ? Optional.empty()
                : Optional.of("could not be drained now: " + Summaries.names(staying));
    }

    private static Reason info(String text) {
        return Reason.of(Severity.INFO, EventKind.MAINTENANCE, Reason.CLUSTER, text);
    }

    private static Reason warning(Object subject, String text) {
        return Reason.of(Severity.WARNING, EventKind.MAINTENANCE, subject, text);
    }
}
