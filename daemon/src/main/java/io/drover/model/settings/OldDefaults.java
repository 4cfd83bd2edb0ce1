package io.drover.model.settings;

import java.util.HashMap;
import java.util.Map;

/** The defaults of earlier releases that cost guests their memory or their failover. Pure. */
public final class OldDefaults {
    /** Grows whenever a default is added here, so that each is replaced once. A later choice of that value stays. */
    public static final int REVISION = 1;

    private OldDefaults() {}

    /**
     * Returns the settings without the old defaults. All other values stay, also the tolerated network interruption
     * beside a longer time to pause.
     *
     * @param today has the values that take their place
     */
    public static ClusterSettings replaced(ClusterSettings stored, ClusterSettings today) {
        ClusterSettings old = ClusterSettings.UNSTORED;
        Map<String, Object> values = new HashMap<>();
        if (stored.failover().closeHandles() == old.failover().closeHandles()) {
            values.put("failover.closeHandles", today.failover().closeHandles());
        }
        if (stored.health().emptyOnFault() == old.health().emptyOnFault()) {
            values.put("health.emptyOnFault", today.health().emptyOnFault());
        }
        LeaseTerms lease = stored.lease();
        if (lease.duration().equals(old.lease().duration())) {
            lease = lease.withToleratedInterruption(today.lease().toleratedInterruption());
        }
        if (lease.pauseBefore().equals(old.lease().pauseBefore())) {
            lease = lease.withPauseBefore(today.lease().pauseBefore());
        }
        return ClusterSettings.SETTINGS.with(stored, values).withLease(lease);
    }
}
