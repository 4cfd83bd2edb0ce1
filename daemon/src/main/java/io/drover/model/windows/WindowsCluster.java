package io.drover.model.windows;

import io.drover.model.text.Printable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * A Windows failover cluster, as one of its hosts sees it.
 *
 * @param self that host's name in it
 * @param name empty if it does not answer
 * @param roles the VMs that it has on that host, by their names in Hyper-V
 * @param volumes its Cluster Shared Volumes
 * @param trouble why it does not answer; empty if it does
 */
@RecordBuilder
public record WindowsCluster(
        String self, String name, List<Part> nodes, List<Part> roles, List<Part> volumes, String trouble)
        implements WindowsClusterBuilder.With {
    public static final String UP = "up";
    public static final String DOWN = "down";
    public static final String PAUSED = "paused";
    public static final String DRAINING = "draining";
    public static final String DRAINED = "drained";
    public static final String DRAIN_FAILED = "drain failed";

    /**
     * A node, role or volume.
     *
     * @param state in words
     */
    public record Part(String name, String state) {}

    public WindowsCluster {
        nodes = List.copyOf(nodes);
        roles = List.copyOf(roles);
        volumes = List.copyOf(volumes);
        trouble = Printable.line(trouble);
    }

    /** Describes a cluster that the host may be in, but that does not answer. */
    public static WindowsCluster unknown(String self, String trouble) {
        return new WindowsCluster(self, "", List.of(), List.of(), List.of(), trouble);
    }

    /** Returns the host's own state; empty if it is unknown. */
    public String ownState() {
        return nodes.stream()
                .filter(node -> node.name().equalsIgnoreCase(self))
                .map(Part::state)
                .findFirst()
                .orElse("");
    }

    /** Whether the host has no roles and is given none. */
    public boolean isEmptied() {
        return roles.isEmpty() && List.of(DRAINED, PAUSED, DOWN).contains(ownState());
    }
}
