package io.drover.cli.output;

import io.drover.proto.v1.NodeWindowsStatus;
import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** A Windows failover cluster that nodes belong to. */
public final class WindowsView {
    private WindowsView() {}

    /** Sums a cluster up in one line. */
    public static String summary(WindowsCluster cluster) {
        String roles = cluster.getRolesCount() == 0
                ? "no roles"
                : Quantities.count(cluster.getRolesCount(), "role") + " (" + states(cluster.getRolesList())
                        + "), which Windows fails over";
        return cluster.getName() + ": " + Quantities.count(cluster.getNodesCount(), "node") + " ("
                + states(cluster.getNodesList()) + "), " + roles;
    }

    /** Says how a host stands in its Windows cluster. */
    static String place(NodeWindowsStatus host) {
        String state = host.getStateInCluster().isEmpty() ? host.getState() : host.getStateInCluster();
        return host.getNode() + " is " + state + " in "
                + (host.getCluster().isEmpty() ? "its Windows cluster" : host.getCluster())
                + (host.getTrouble().isEmpty() ? "" : ": " + host.getTrouble());
    }

    private static String states(List<WindowsClusterPart> parts) {
        return parts.stream()
                .collect(Collectors.groupingBy(WindowsClusterPart::getState, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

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
