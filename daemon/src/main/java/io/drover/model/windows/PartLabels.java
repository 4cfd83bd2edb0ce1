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

    public static String spaceOf(String volume) {
        return "space of " + volume(volume);
    }

    public static String of(Signal signal) {
        return "signal " + Words.of(signal);
    }

    public static String of(ObservedPart part) {
        return part.state().part() + " " + part.name();
    }

    public static String storage() {
        return "storage";
    }

    public static String virtualDisks() {
        return "virtual disks";
    }

    public static String maintenanceMode() {
        return "maintenance mode";
    }

    public static String pool() {
        return "pool";
    }

    public static String poolDisks() {
        return "pool disks";
    }

    public static String poolHealth() {
        return "pool health";
    }

    public static String poolSpace() {
        return "space of the pool";
    }

    public static String witnessShare() {
        return "witness share";
    }

    public static String witness() {
        return "witness";
    }

    public static String quorum() {
        return "quorum";
    }

    /** Returns the subject of a part's problem. */
    public static String subject(String part, WindowsCluster cluster) {
        return part + " of " + cluster.name();
    }
}
