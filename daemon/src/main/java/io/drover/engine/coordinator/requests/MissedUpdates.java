package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.Summaries;
import io.drover.model.update.MaintenanceWindow;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records the hosts that a maintenance window or a run has left out, and lets an operator dismiss that. Pure. */
public final class MissedUpdates {
    /** A check that lies further in the future was made by a wrong clock, and would hide the windows before it. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofDays(1);

    private MissedUpdates() {}

    /** Accounts for a window that has closed, and forgets removed hosts. */
    public static void advance(Round round) {
        ClusterView view = round.view();
        ClusterSettings settings = view.settings();
        if (round.changesSettings()) {
            return;
        }
        UpdateHistory history =
                settings.updateHistory().without(host -> view.node(host).isEmpty() && !view.isUnreadable(host));
        MaintenanceWindow window = settings.maintenance().window();
        Optional<Instant> checkedAt =
                history.windowsCheckedAt().filter(view.now().plus(CLOCK_TOLERANCE)::isAfter);
        Optional<MaintenanceWindow.Span> closed =
                checkedAt.flatMap(window::next).filter(span -> !span.until().isAfter(view.now()));
        if (closed.isPresent() && !isRunning(new RollingUpdateState(view))) {
            account(round, history, closed.get());
        } else if (checkedAt.isEmpty() && !window.equals(MaintenanceWindow.NONE)) {
            round.put(settings.withUpdateHistory(history.withWindowsCheckedAt(Optional.of(view.now()))));
        } else if (!history.equals(settings.updateHistory())) {
            round.put(settings.withUpdateHistory(history));
        }
    }

    /** A run may finish its host after the window. A process that gives no signs of life is not waited for. */
    private static boolean isRunning(RollingUpdateState state) {
        return state.view().settings().openOrder().isPresent()
                ? state.plannedStart().isEmpty()
                : !state.run().pending().isEmpty() && state.lead().heardAt().isPresent() && !state.isRunnerSilent();
    }

    private static void account(Round round, UpdateHistory history, MaintenanceWindow.Span span) {
        ClusterView view = round.view();
        RollingUpdate run = new RollingUpdateState(view).run();
        // A run that reaches into the window uses it, and may have updated its first hosts earlier.
        boolean wasUsed =
                run.changedAt().filter(at -> !at.isBefore(span.from())).isPresent();
        List<NodeId> missed = hosts(view).stream()
                .filter(host -> !history.of(host).hasResultSince(span.from()))
                .filter(host -> !(wasUsed && run.done().contains(host)))
                .toList();
        String why = "the window of " + view.settings().maintenance().window().format(span.from()) + " was missed: "
                + cause(view, span, wasUsed);
        UpdateHistory next = history.withWindowsCheckedAt(Optional.of(span.until()));
        for (NodeId host : missed) {
            next = next.withMiss(host, span.until(), why);
        }
        ClusterSettings settings = view.settings().withUpdateHistory(next);
        if (missed.isEmpty()) {
            round.put(settings);
        } else {
            round.put(
                    settings,
                    Reason.of(
                            Severity.WARNING,
                            EventKind.MAINTENANCE,
                            Reason.CLUSTER,
                            "did not update " + Summaries.names(missed) + ", because " + why));
        }
    }

    private static String cause(ClusterView view, MaintenanceWindow.Span span, boolean wasUsed) {
        if (wasUsed && new RollingUpdateState(view).plannedStart().isEmpty()) {
            return "the rolling update did not reach every host";
        }
        return view.since().isAfter(span.until())
                ? "the cluster had no coordinator when the window closed"
                : RollingUpdateOrders.refusal(view).orElse("no rolling update was started");
    }

    /**
     * Returns the view with a missed update for each host that a new run leaves out, although the request is for all
     * hosts, or the run that it replaces had that host left.
     */
    static ClusterView withOthersSkipped(ClusterView view, Request.StartRollingUpdate request, List<NodeId> included) {
        boolean isForAll = request.nodes().isEmpty();
        String why = isForAll
                ? "it was out of service when the rolling update was requested"
                : "a rolling update stopped before reaching it";
        UpdateHistory history = view.settings().updateHistory();
        for (NodeId host :
                isForAll ? hosts(view) : new RollingUpdateState(view).run().pending()) {
            if (!included.contains(host)) {
                history = history.withMiss(host, view.now(), why);
            }
        }
        return view.withSettings(view.settings().withUpdateHistory(history));
    }

    static Verdict dismiss(ClusterView view, Request.DismissMissedUpdates request) {
        Round round = new Round(view);
        UpdateHistory history = view.settings().updateHistory();
        for (NodeId host : request.nodes().isEmpty() ? hosts(view) : References.owners(view, request.nodes())) {
            boolean isUnproven = history.of(host).unproven().isPresent();
            if (view.node(host).isEmpty() && !isUnproven) {
                return Verdicts.unknownNode(view, host);
            }
            boolean isChanged = !history.withDismissed(host).equals(history);
            if (isUnproven && !isChanged && !request.nodes().isEmpty()) {
                return Verdicts.refused(
                        "nothing is dismissed",
                        "the turn of " + host + " has not ended",
                        Remedy.of(ActionKind.SHOW_UPDATE),
                        Remedy.of("to end it", ActionKind.CANCEL_UPDATE));
            }
            if (isChanged && !(isUnproven && request.nodes().isEmpty())) {
                history = history.withDismissed(host);
                round.put(
                        view.settings().withUpdateHistory(history),
                        Reason.of(
                                        Severity.INFO,
                                        EventKind.MAINTENANCE,
                                        host,
                                        (isUnproven
                                                                && history.of(host)
                                                                        .unproven()
                                                                        .isEmpty()
                                                        ? "is accepted without proof"
                                                        : "is no longer reported for its missed update")
                                                + Verdicts.because(request.context()))
                                .by(request.context().actor()));
            }
        }
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    private static List<NodeId> hosts(ClusterView view) {
        return new RollingUpdateState(view).hosts();
    }
}
