package io.drover.cli.output;

import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import java.util.List;

/** A Windows failover cluster that nodes belong to. */
final class WindowsView {
    private WindowsView() {}

    /** Renders one row for each of its nodes, volumes and roles. */
    static List<String> lines(WindowsCluster cluster, boolean colours) {
        Table table = new Table()
                .column("WINDOWS CLUSTER")
                .column("PART")
                .column("NAME")
                .column("STATE")
                .column("OWNER");
        rows(table, cluster.getName(), "node", cluster.getNodesList());
        rows(table, cluster.getName(), "volume", cluster.getVolumesList());
        rows(table, cluster.getName(), "role", cluster.getRolesList());
        return table.lines(colours);
    }

    private static void rows(Table table, String cluster, String kind, List<WindowsClusterPart> parts) {
        parts.forEach(part -> table.row(cluster, kind, part.getName(), part.getState(), part.getOwner()));
    }
}
