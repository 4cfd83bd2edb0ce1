package io.drover.model.windows;

import io.drover.model.settings.Signal;
import io.drover.model.text.Words;

/** Names the parts of a Windows failover cluster. These are labels and no sentences: metrics and alerts rely on them. */
public final class PartLabels {
    static final String STORAGE = "storage";
    static final String VIRTUAL_DISKS = "virtual disks";
    static final String MAINTENANCE_MODE = "maintenance mode";
    static final String POOL = "pool";
    static final String POOL_DISKS = "pool disks";
    static final String POOL_HEALTH = "pool health";
    static final String WITNESS = "witness";
    static final String QUORUM = "quorum";

    private PartLabels() {}

    public static String node(String name) {
        return "node " + name;
    }

    public static String role(String group) {
        return "role " + group;
    }

    public static String volume(String name) {
        return "volume " + name;
    }

    static String spaceOf(String volume) {
        return "space of " + volume(volume);
    }

    static String of(Signal signal) {
        return "signal " + Words.of(signal);
    }

    static String of(ObservedPart part) {
        return part.state().part() + " " + part.name();
    }

    /** Returns the subject of a part's problem. */
    public static String subject(String part, WindowsCluster cluster) {
        return part + " of " + cluster.name();
    }
}
