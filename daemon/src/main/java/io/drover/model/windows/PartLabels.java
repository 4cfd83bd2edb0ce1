package io.drover.model.windows;

import io.drover.model.settings.Signal;
import io.drover.model.text.Words;

/** Names the parts of a Windows failover cluster. These are labels and no sentences: metrics and alerts rely on them. */
public final class PartLabels {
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

    static String storage() {
        return "storage";
    }

    static String virtualDisks() {
        return "virtual disks";
    }

    static String maintenanceMode() {
        return "maintenance mode";
    }

    static String pool() {
        return "pool";
    }

    static String poolDisks() {
        return "pool disks";
    }

    static String poolHealth() {
        return "pool health";
    }

    static String witness() {
        return "witness";
    }

    static String quorum() {
        return "quorum";
    }

    /** Returns the subject of a part's problem. */
    public static String subject(String part, WindowsCluster cluster) {
        return part + " of " + cluster.name();
    }
}
