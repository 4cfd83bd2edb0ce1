package io.drover.hyperv.testfailover;

import java.nio.file.Path;
import java.util.Properties;

/**
 * Whether this host's last conclusive test failover of a planned failover has passed. Unlike {@link HostResults}, it outlasts
 * a new build of Windows: a rolling update installs one, and must then bring the VMs back. Thread-safe.
 */
public final class PlannedFailoverResult {
    private static final String PASSED = "passed";

    private final StoredProperties stored;
    private volatile boolean hasPassed;

    PlannedFailoverResult(Path dataFolder) {
        stored = new StoredProperties(dataFolder.resolve("rehearsed-planned-failover"));
        hasPassed = Boolean.parseBoolean(stored.read().getProperty(PASSED));
    }

    /** Does not block. */
    public boolean hasPassed() {
        return hasPassed;
    }

    synchronized void keep(boolean passed) {
        Properties values = new Properties();
        values.setProperty(PASSED, Boolean.toString(passed));
        stored.write(values);
        hasPassed = passed;
    }
}
