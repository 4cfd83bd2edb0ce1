package io.drover.model.inspection;

import io.drover.model.Labelled;
import io.drover.model.node.HostFinding;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import java.util.List;

/** What an inspection looks at. Each finding belongs to one. */
public enum InspectionCheck implements Labelled {
    READING("Access", "every host answers every query"),
    NODES("Nodes", "all are up, and none is paused"),
    QUORUM("Quorum", "the cluster has the witness that it needs, and its quorum is not forced"),
    STORAGE("Storage Spaces Direct", "it has its redundancy, and a sound pool"),
    SHARED_VOLUMES("Shared volumes", "every node reaches them, and they have room", Part.WINDOWS_CLUSTER),
    NETWORKS("Cluster networks", "they are up"),
    ROLES("Roles", "none has failed"),
    MOVES("Moves of roles", "each running role could migrate live, and fail over", Part.WINDOWS_CLUSTER, Part.VMS),
    OTHER_VMS("Unclustered VMs", "none would stop with its host", Part.WINDOWS_CLUSTER, Part.VMS),
    GUESTS("Health of VMs", "none is paused for its storage, silent, or in critical health", Part.VMS),
    REPLICATION("Replicas", "they are current, and could take over", Part.VMS, Part.SETTINGS, Part.REPLICATION),
    HARDWARE("Hardware", "no disk is failing, and no error was logged in the last hour", Part.HARDWARE),
    EVENTS("Event log", "Hyper-V and the cluster have logged no error in the last day"),
    SWITCHES("Virtual switches", "they have a link", Part.SWITCHES),
    LOCAL_VOLUMES("Local volumes", "those that hold VMs have room", Part.VMS, Part.SETTINGS, Part.VOLUMES),
    CHECKPOINTS(
            "Checkpoints",
            "none is older than seven days, or left unmerged",
            Part.VMS,
            Part.SETTINGS,
            Part.CHECKPOINTS),
    PATCHES("Patch level", "no host has an older build than another, or waits for a reboot");

    /** From the worst to the best. */
    public enum Outcome implements Labelled {
        FAILED,
        NOT_CHECKED,
        ACCEPTED,
        ADVICE,
        PASSED
    }

    private final String topic;
    private final String condition;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Part> parts;

    InspectionCheck(String topic, String condition, Part... parts) {
        this.topic = topic;
        this.condition = condition;
        this.parts = List.of(parts);
    }

    public String topic() {
        return topic;
    }

    /** Returns when it passes, worded to follow "if". */
    public String condition() {
        return condition;
    }

    /** Returns whether a host has told all that the check needs of each host. */
    public boolean isAnsweredBy(HostReading host) {
        return switch (this) {
            case READING ->
                host.gaps().isEmpty()
                        && host.checks().values().stream().flatMap(List::stream).noneMatch(HostFinding::isUnanswered);
            case PATCHES -> host.patches().isKnown();
            case EVENTS -> host.recentErrors().trouble().isEmpty();
            default -> parts.stream().allMatch(host::has);
        };
    }
}
