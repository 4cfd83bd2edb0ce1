package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.PendingUpdates;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells what the hosts' latest checks for updates mean for a rolling update. Each turn checks again. Pure. */
final class PendingPreview {
    private static final int TITLES_SHOWN = 20;

    private PendingPreview() {}

    /** Returns one line for each host. */
    static Stream<Reason> of(ClusterView view, List<NodeId> hosts) {
        return hosts.stream().map(host -> Reason.of(Severity.INFO, EventKind.MAINTENANCE, host, text(view, host)));
    }

    private static String text(ClusterView view, NodeId host) {
        Optional<UpdateFacts> facts = facts(view, host);
        Optional<PendingUpdates> pending = facts.flatMap(UpdateFacts::pending);
        String unknown = facts.map(known ->
                        known.hasCheck() ? "its check has not ended" : "it has no command in maintenance.check")
                .orElse("its agent does not report them");
        boolean isSkipped = view.settings()
                .updateHistory()
                .nextTurn(host, 0, view.now())
                .withCheck(pending)
                .isUpToDate();
        return (isSkipped ? "would be skipped, unless a new check finds updates; " : "would be updated; ") + "pending: "
                + pending.map(found -> found.text(view.now(), TITLES_SHOWN)).orElse("not checked, because " + unknown);
    }

    /** Refuses a run before any host is drained, if the update command would refuse one of its hosts. */
    static Optional<Verdict> unlessSupported(ClusterView view, String what, List<NodeId> hosts) {
        return hosts.stream()
                .flatMap(host -> facts(view, host)
                        .flatMap(UpdateFacts::pending)
                        .filter(found -> found.need() == PendingUpdates.Need.REFUSED)
                        .map(found -> Verdicts.refused(what, "the update command refuses " + host + ": " + found.why()))
                        .stream())
                .findFirst();
    }

    private static Optional<UpdateFacts> facts(ClusterView view, NodeId host) {
        return view.node(host).flatMap(NodeView::report).flatMap(NodeReport::updates);
    }
}
