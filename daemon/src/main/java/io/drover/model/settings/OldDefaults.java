package io.drover.model.settings;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The defaults of earlier releases that cost guests their memory or their failover. Pure. */
public final class OldDefaults {
    /** Grows whenever a default is added here, so that each is replaced once. A later choice of that value stays. */
    public static final int REVISION = 1;

    /** The functional levels of the releases that brought today's defaults. */
    private static final int LONGER_LEASE = 5;

    private static final int EMPTY_ON_FAULT = 6;
    private static final int CLOSE_HANDLES = 7;
    private static final int LONGER_PAUSE = 9;

    private OldDefaults() {}

    /**
     * Returns the settings without the old defaults that nobody can have chosen. Only a functional level from before a new
     * default shows that. In a later cluster the same value may be a person's choice, and stays.
     *
     * @param today has the values that take their place
     */
    public static ClusterSettings replaced(ClusterSettings stored, ClusterSettings today) {
        return replaced(stored, today, stored.featureLevel());
    }

    /** Returns the settings with today's default in the place of every old one that is not known to be chosen. */
    public static ClusterSettings allReplaced(ClusterSettings stored, ClusterSettings today) {
        return replaced(stored, today, FeatureLevel.FIRST);
    }

    /** The tolerated network interruption stays beside a longer time to pause. */
    private static ClusterSettings replaced(ClusterSettings stored, ClusterSettings today, int level) {
        ClusterSettings old = ClusterSettings.UNSTORED;
        Set<String> chosen = stored.chosen();
        Map<String, Object> values = new HashMap<>();
        if (level < CLOSE_HANDLES
                && stored.failover().closeHandles() == old.failover().closeHandles()) {
            values.put("failover.closeHandles", today.failover().closeHandles());
        }
        if (level < EMPTY_ON_FAULT
                && stored.health().emptyOnFault() == old.health().emptyOnFault()) {
            values.put("health.emptyOnFault", today.health().emptyOnFault());
        }
        values.keySet().removeAll(chosen);
        LeaseTerms lease = stored.lease();
        if (level < LONGER_LEASE
                && Collections.disjoint(chosen, Set.of("lease.duration", "lease.blip"))
                && lease.duration().equals(old.lease().duration())) {
            lease = lease.withToleratedInterruption(today.lease().toleratedInterruption());
        }
        if (level < LONGER_PAUSE
                && !chosen.contains("lease.pauseBefore")
                && lease.pauseBefore().equals(old.lease().pauseBefore())) {
            lease = lease.withPauseBefore(today.lease().pauseBefore());
        }
        return ClusterSettings.SETTINGS.with(stored, values).withLease(lease);
    }
}
