package io.drover.cli.output;

import io.drover.model.Grade;
import io.drover.model.text.Summaries;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.NodeWindowsStatus;
import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsClusterPart;
import io.drover.proto.v1.WindowsNodeLoss;
import io.drover.proto.v1.WindowsRuling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Windows failover cluster that nodes belong to. */
public final class WindowsView {
    private static final String NODE = "node";
    private static final String VOLUME = "volume";
    private static final String ROLE = "role";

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

    /** Returns its nodes, volumes, other parts and roles, each with its kind. */
    static List<WindowsClusterPart> partsOf(WindowsCluster cluster) {
        return Stream.of(
                        as(NODE, cluster.getNodesList()),
                        as(VOLUME, cluster.getVolumesList()),
                        cluster.getOthersList().stream(),
                        as(ROLE, cluster.getRolesList()))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<WindowsClusterPart> as(String kind, List<WindowsClusterPart> parts) {
        return parts.stream().map(part -> part.toBuilder().setKind(kind).build());
    }

    /** What is wrong with any other part is a problem of the status. */
    static boolean needsAttention(WindowsClusterPart part) {
        return switch (part.getKind()) {
            case NODE -> WindowsState.parse(part.getState(), WindowsNodeState.UNKNOWN) != WindowsNodeState.UP;
            case VOLUME -> WindowsState.parse(part.getState(), VolumeState.UNKNOWN) != VolumeState.ONLINE;
            case ROLE -> WindowsState.parse(part.getState(), RoleState.UNKNOWN) != RoleState.ONLINE;
            default -> false;
        };
    }

    /** Has one row for each part. */
    static Table table(String cluster, List<WindowsClusterPart> parts) {
        Table table = new Table()
                .column("WINDOWS CLUSTER")
                .column("PART")
                .column("NAME")
                .column("STATE")
                .column("OWNER")
                .column("USE");
        parts.forEach(part ->
                table.row(cluster, part.getKind(), part.getName(), part.getState(), part.getOwner(), use(part)));
        return table;
    }

    /** Has one row for each part that is neither a node nor a role. */
    static Table equipment(WindowsCluster cluster) {
        return table(
                        "",
                        Stream.concat(as(VOLUME, cluster.getVolumesList()), cluster.getOthersList().stream())
                                .toList())
                .without("WINDOWS CLUSTER")
                .without("OWNER");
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
        return new Table.Cell(
                ruling.getAnswer(), answer(Grade.parse(ruling.getAnswer())).colour());
    }

    static Table.Cell answer(Grade grade) {
        Colour colour = switch (grade) {
            case YES -> Colour.GREEN;
            case NOT_CHECKED -> Colour.YELLOW;
            case NO -> Colour.RED;
        };
        return new Table.Cell(grade.text(), colour);
    }

    /** Returns the first reason, and counts the others. */
    public static String reasons(WindowsRuling ruling) {
        return Summaries.names(ruling.getReasonsList(), 1);
    }

    private static String use(WindowsClusterPart part) {
        return part.getTotalBytes() == 0
                ? ""
                : Quantities.bytes(part.getUsedBytes()) + " of " + Quantities.bytes(part.getTotalBytes());
    }
}
