package io.drover.cli.output;

import io.drover.model.text.Summaries;
import io.drover.model.windows.Clearance;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.NodeWindowsStatus;
import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import io.drover.proto.v1.WindowsNodeLoss;
import io.drover.proto.v1.WindowsRuling;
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
                .column("OWNER")
                .column("USE");
        rows(table, cluster.getName(), "node", cluster.getNodesList());
        rows(table, cluster.getName(), "volume", cluster.getVolumesList());
        cluster.getOthersList().forEach(part -> rows(table, cluster.getName(), part.getKind(), List.of(part)));
        rows(table, cluster.getName(), "role", cluster.getRolesList());
        return table.lines(colours);
    }

    /** Renders what the loss of each node would mean for its roles. */
    public static List<String> losses(List<WindowsNodeLoss> losses, boolean colours) {
        Table table = new Table()
                .column("LOSS OF")
                .numbers("ROLES")
                .numbers("MEMORY")
                .column("ALL FAIL OVER")
                .column("WHY NOT");
        losses.forEach(loss -> table.row(
                loss.getNode(),
                loss.getRoles(),
                Quantities.bytes(loss.getMemory()),
                answer(loss.getFailOver()),
                reasons(loss.getFailOver())));
        return table.lines(colours);
    }

    public static Table.Cell answer(WindowsRuling ruling) {
        Colour colour = switch (WindowsState.parse(ruling.getAnswer(), Clearance.Grade.NOT_CHECKED)) {
            case YES -> Colour.GREEN;
            case NOT_CHECKED -> Colour.YELLOW;
            case NO -> Colour.RED;
        };
        return new Table.Cell(ruling.getAnswer(), colour);
    }

    /** Returns the first reason, and counts the others. */
    public static String reasons(WindowsRuling ruling) {
        return Summaries.names(ruling.getReasonsList(), 1);
    }

    private static void rows(Table table, String cluster, String kind, List<WindowsClusterPart> parts) {
        parts.forEach(part -> table.row(cluster, kind, part.getName(), part.getState(), part.getOwner(), use(part)));
    }

    private static String use(WindowsClusterPart part) {
        return part.getTotalBytes() == 0
                ? ""
                : Quantities.bytes(part.getUsedBytes()) + " of " + Quantities.bytes(part.getTotalBytes());
    }
}
