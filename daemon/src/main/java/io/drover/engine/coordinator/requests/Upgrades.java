package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import java.util.Optional;

/** Raises the cluster's {@link FeatureLevel}. That rules out a downgrade, so a cluster in use needs a request. */
public final class Upgrades {
    private static final String REFUSED = "the upgrade is not committed";

    private Upgrades() {}

    /**
     * Starts a new cluster at the newest level. One without VMs and settings has nothing to go back to.
     *
     * @param initial its settings, unless it has formed already
     */
    public static void advance(Round round, ClusterSettings initial) {
        ClusterView view = round.view();
        if (view.vms().isEmpty()
                && view.unreadable().isEmpty()
                && view.settings().equals(ClusterSettings.UNSTORED)) {
            raise(round, view.voters().members().size() <= 1 ? initial : view.settings(), Operation.SELF);
        }
    }

    static Verdict commit(ClusterView view, Request.CommitUpgrade request) {
        Round round = new Round(view);
        if (view.settings().featureLevel() < FeatureLevel.NEWEST) {
            if (!view.unreadable().isEmpty()) {
                return Verdicts.unreadable("the cluster functional level");
            }
            Optional<Verdict> refusal = view.nodes().values().stream()
                    .flatMap(node -> refusal(node, view).stream())
                    .findFirst();
            if (refusal.isPresent()) {
                return refusal.get();
            }
            raise(round, view.settings(), request.context().actor());
        }
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    /** A node that is down counts too, because it could return with any version. */
    private static Optional<Verdict> refusal(NodeView node, ClusterView view) {
        String name = "node " + node.id();
        if (NodeStates.isGone(node.record()) || !NodeStates.isHeard(node, view.now())) {
            return Optional.of(Verdicts.refused(
                    REFUSED,
                    name + " does not report, so its version is unknown",
                    Remedy.of("start its agent"),
                    Remedy.of("if it is permanently gone", ActionKind.EVICT_NODE, node.id())));
        }
        NodeReport report = node.report().orElseThrow();
        if (report.abilities().featureLevel() < FeatureLevel.NEWEST) {
            return Optional.of(Verdicts.refused(
                    REFUSED,
                    name + " supports only cluster functional level "
                            + report.abilities().featureLevel(),
                    "upgrade it first"));
        }
        // This is where a missing or outdated guard is reported.
        return report.health().closedFor().stream()
                .findFirst()
                .map(why -> Verdicts.refused(REFUSED, name + " " + why, Remedy.of(ActionKind.SHOW_NODE, node.id())));
    }

    private static void raise(Round round, ClusterSettings settings, String actor) {
        round.put(
                settings.withFeatureLevel(FeatureLevel.NEWEST),
                Reason.of(
                                Severity.INFO,
                                EventKind.OPERATION,
                                Reason.CLUSTER,
                                "has functional level " + FeatureLevel.NEWEST)
                        .by(actor));
    }
}
