package io.drover.model.inspection;

import io.drover.model.Labelled;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import java.util.List;

/** What an inspection looks at. Each finding belongs to one. */
public enum InspectionCheck implements Labelled {
    READING("Every host answered the queries"),
    NODES("All nodes are up, and none is paused"),
    QUORUM("The cluster has the witness that it needs, and its quorum is not forced"),
    STORAGE("Storage Spaces Direct has its redundancy, and a sound pool"),
    SHARED_VOLUMES("Every node reaches the Cluster Shared Volumes, and they have room", Part.WINDOWS_CLUSTER),
    NETWORKS("The cluster's networks are up"),
    ROLES("No role has failed"),
    MOVES("Each running role could migrate live, and fail over", Part.WINDOWS_CLUSTER, Part.VMS),
    OTHER_VMS("No VM outside a Windows cluster would stop with its host", Part.WINDOWS_CLUSTER, Part.VMS),
    GUESTS("No VM is paused for its storage, silent, or in critical health", Part.VMS),
    REPLICATION("The replicas are current, and could take over", Part.VMS, Part.SETTINGS, Part.REPLICATION),
    HARDWARE("No hardware error in the last hour, and no failing disk", Part.HARDWARE),
    EVENTS("Hyper-V and the Windows cluster have logged no error in the last day"),
SWITCHES("The virtual switches have a link", Part.SWITCHES),
    LOCAL_VOLUMES("The local volumes of VMs have room", Part.VMS, Part.SETTINGS, Part.VOLUMES),
    CHECKPOINTS("No checkpoint is older than seven days, or left unmerged", Part.VMS, Part.SETTINGS, Part.CHECKPOINTS),
    PATCHES("No host has an older build than the others, or waits for a reboot");

    /** From the worst to the best. */
    public enum Outcome implements Labelled {
        FAILED,
        NOT_CHECKED,
        ACCEPTED,
        ADVICE,
        PASSED
    }

    private final String claim;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Part> parts;

    InspectionCheck(String claim, Part... parts) {
        this.claim = claim;
        this.parts = List.of(parts);
    }

    /** Returns what is true if it passes. */
    public String claim() {
        return claim;
    }

    /** Returns whether a host has told all that the check needs of each host. */
    public boolean isAnsweredBy(HostReading host) {
        return parts.stream().allMatch(host::has) && (this != PATCHES || host.patches().isKnown()) && (this != EVENTS || host.recentErrors().isPresent());
    }
}
