package io.drover.local;

import io.drover.model.settings.FeatureLevel;
import io.drover.model.text.Words;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The settings of a local cluster while it starts.
 *
 * <p>All its processes start at once on one machine, which may then be too busy to answer in time. So once a
 * node falters, the cluster gets more patient settings until its guests run.
 */
final class LocalSettings {
    private static final Map<String, String> PATIENT =
            Map.of("failover.suspectAfter", "10s", "failover.quarantineAfter", "0");

    private final Map<String, String> wanted;
    private final Map<String, String> patient = new TreeMap<>(PATIENT);
    private final Consumer<Map<String, String>> store;
    private final Consumer<String> notes;
    private boolean isWantedStored;
    private boolean mayBePatient;
    private boolean isPatient;

    /**
     * Changes nothing yet.
     *
     * @param wanted the user's values by name, which are never overridden
     * @param store changes settings of the cluster, or throws; an empty value means the default
     */
    LocalSettings(Map<String, String> wanted, Consumer<Map<String, String>> store, Consumer<String> notes) {
        this.wanted = wanted;
        this.store = store;
        this.notes = notes;
        wanted.keySet()
                .forEach(written ->
                        Words.find(written, List.copyOf(PATIENT.keySet())).ifPresent(patient::remove));
    }

    /** Whether settings may change. A new cluster gets its initial settings only while none are stored. */
    static boolean mayChange(GetStatusResponse status) {
        return status.getSettings().getFeatureLevel() >= FeatureLevel.NEWEST;
    }

    /** Stores the user's settings, once. */
    void storeWanted() {
        if (!isWantedStored && !wanted.isEmpty()) {
            store.accept(wanted);
        }
        isWantedStored = true;
    }

    /** Makes the cluster patient if a node falters. */
    void watch(GetStatusResponse status) {
        if (isPatient || !mayChange(status) || status.getNodesList().stream().noneMatch(LocalSettings::falters)) {
            return;
        }
        storeWanted();
        if (!patient.isEmpty()) {
            // A call that fails may have had its effect.
            mayBePatient = true;
            store.accept(patient);
            notes.accept(
                    "this machine is busy, so the cluster starts with these temporary settings: " + text(patient, ""));
        }
        isPatient = true;
    }

    /** Takes the patient settings back. */
    void restore() {
        if (mayBePatient) {
            Map<String, String> defaults = new TreeMap<>(patient);
            defaults.replaceAll((name, value) -> "");
            store.accept(defaults);
            mayBePatient = false;
            notes.accept("the temporary settings were reset to their defaults; if nodes keep becoming"
                    + " unresponsive, start with " + text(patient, "--set "));
        }
    }

    private static boolean falters(NodeStatus node) {
        return node.getState() == NodeState.NODE_STATE_ISOLATED
                || node.getDepartures() > 0
                || node.getLease() == LeaseState.LEASE_STATE_ENDING
                || node.getLease() == LeaseState.LEASE_STATE_GIVEN_UP;
    }

    private static String text(Map<String, String> values, String prefix) {
        return String.join(
                " ",
                values.entrySet().stream()
                        .map(value -> prefix + value.getKey() + "=" + value.getValue())
                        .toList());
    }
}
