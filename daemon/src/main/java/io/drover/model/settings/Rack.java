package io.drover.model.settings;

import io.drover.model.Names;
import io.drover.model.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * Nodes that can fail together and share an uplink.
 *
 * @param site empty if the rack is a site of its own
 * @param nodes at least one; a node may be listed before it has joined
 * @param link bytes per second of each host's migration network; 0 for the cluster's setting
 * @param uplink bytes per second to and from other racks; 0 if that is no bottleneck
 */
@RecordBuilder
public record Rack(String name, String site, List<NodeId> nodes, long link, long uplink) implements RackBuilder.With {

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public Rack {
        Names.check("rack", name);
        if (!site.isEmpty()) {
            Names.check("site", site);
        }
        nodes = nodes.stream().distinct().sorted().toList();
        if (nodes.isEmpty() || link < 0 || uplink < 0) {
            throw new IllegalArgumentException(
                    "rack '" + name + "' (expected: at least one node, and no negative rate)");
        }
    }
}
