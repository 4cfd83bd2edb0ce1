package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.OldDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a new cluster its settings, and brings those of an earlier release up to date. That is a single write, so an
 * interruption loses nothing, and the next coordinator repeats it. No other record has to change.
 */
public final class Upgrades {
    private Upgrades() {}

    /**
     * Stores the settings unless they are up to date, and returns whether it did.
     *
     * @param initial the settings of a new cluster
     */
    public static boolean advance(Round round, ClusterSettings initial) {
        ClusterView view = round.view();
        ClusterSettings stored = view.settings();
        if (stored.isUpToDate() || view.hasUnreadableSettings()) {
            return false;
        }
        boolean isNew = stored.equals(ClusterSettings.UNSTORED)
                && view.vms().isEmpty()
                && view.unreadable().isEmpty()
                && view.voters().members().size() <= 1;
        ClusterSettings next = isNew ? initial : OldDefaults.replaced(stored, initial);
        List<Reason> reasons = new ArrayList<>();
        if (stored.featureLevel() < FeatureLevel.NEWEST) {
            reasons.add(reason(EventKind.OPERATION, "has functional level " + FeatureLevel.NEWEST));
        }
        if (!isNew) {
            Map<String, String> before = ClusterSettings.SETTINGS.differences(stored, next);
            ClusterSettings.SETTINGS
                    .differences(next, stored)
                    .forEach((name, value) -> reasons.add(reason(
                            EventKind.SETTINGS_CHANGED,
                            "settings: " + name + "=" + value + ", because " + before.get(name)
                                    + " followed from an earlier release's defaults")));
            reasons.addAll(advice(next, initial));
        }
        round.put(next.upToDate(), reasons.toArray(Reason[]::new));
        return true;
    }

    /** Names the old defaults that stay, because a person may have chosen them. */
    private static List<Reason> advice(ClusterSettings kept, ClusterSettings initial) {
        ClusterSettings advised = OldDefaults.allReplaced(kept, initial);
        Map<String, String> present = ClusterSettings.SETTINGS.differences(kept, advised);
        return ClusterSettings.SETTINGS.differences(advised, kept).entrySet().stream()
                .map(setting -> reason(
                        EventKind.OPERATION,
                        "keeps " + setting.getKey() + "=" + present.get(setting.getKey())
                                + ", an earlier release's default that you may have chosen; today's is "
                                + setting.getValue()))
                .toList();
    }

    private static Reason reason(EventKind kind, String text) {
        return Reason.of(Severity.INFO, kind, Reason.CLUSTER, text).by(Operation.SELF);
    }

    /** This version has only one level, which a coordinator stores by itself. */
    static Verdict commit(ClusterView view) {
        return new Verdict.Accepted(new Round(view).together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }
}
