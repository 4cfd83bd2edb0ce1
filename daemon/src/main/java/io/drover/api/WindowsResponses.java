package io.drover.api;

import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.status.WindowsProblems;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.coordinator.view.WindowsTurn;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.windows.WindowsCluster;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.NodeWindowsStatus;
import java.util.ArrayList;
import java.util.List;

/** Adds the Windows failover clusters to a status. Pure. */
final class WindowsResponses {
    private WindowsResponses() {}

    /** Adds each Windows cluster, and gives the nodes that the status already has their places in it. */
    static void addTo(GetStatusResponse.Builder status, ClusterView view) {
        WindowsClusters windows = new WindowsClusters(view);
        status.addAllWindowsClusters(clusters(view, windows));
        for (NodeStatus.Builder node : status.getNodesBuilderList()) {
            WindowsHost host = new WindowsHost(
                    view, windows, view.node(new NodeId(node.getName())).orElseThrow());
            host.cluster().ifPresent(seen -> node.setWindows(place(host, seen)));
        }
    }

    static List<io.drover.proto.v1.WindowsCluster> clusters(ClusterView view, WindowsClusters windows) {
        List<io.drover.proto.v1.WindowsCluster> all = new ArrayList<>();
        for (WindowsCluster cluster : windows.all()) {
            io.drover.proto.v1.WindowsCluster.Builder shown = WindowsCodec.toProto(cluster).toBuilder();
            shown.getNodesBuilderList().forEach(node -> node.setHost(hostOf(node.getName(), windows)));
            shown.getRolesBuilderList()
                    .forEach(role -> role.setHost(hostOf(role.getOwner(), windows))
                            .setMonitored(view.vm(VmId.of(role.getName())).isPresent()));
            SignalResponses.addTo(
                    shown, windows.picture(cluster), WindowsProblems.notices(view, windows.picture(cluster)));
            all.add(shown.build());
        }
        return all;
    }

    private static NodeWindowsStatus.Builder place(WindowsHost host, WindowsCluster seen) {
        WindowsTurn turn = new WindowsTurn(host);
        NodeWindowsStatus.Builder place = NodeWindowsStatus.newBuilder()
                .setCluster(seen.name())
                .setNode(seen.self())
                .setState(seen.ownState().text())
                .setTrouble(seen.trouble())
                .setPausedByDrover(host.host().record().windowsPause().isPresent())
                .setUpdateHoldup(turn.holdup().orElse(""))
                .setUpdateAwaitsReading(turn.awaitsReading())
                .setAwaitedRepair(turn.awaitedRepair().orElse(""))
                .setDrainFutility(turn.futility().map(UpdateWording::futility).orElse(""))
                .setRefusal(WindowsDrains.refusal(host.view(), host.host().id()).orElse(""));
        host.windows().of(host.host()).ifPresent(cluster -> {
            place.setCluster(cluster.name())
                    .setStateInCluster(cluster.stateOf(seen.self()).text());
            cluster.roles().stream()
                    .filter(role -> role.owner().equalsIgnoreCase(seen.self()))
                    .forEach(role -> place.addRoles(role.name()));
        });
        host.windows()
                .clearance(host.host())
                .ifPresent(clearance -> place.setCanBeEmptied(SignalResponses.toProto(clearance.canBeEmptied()))
                        .setMayGoDown(SignalResponses.toProto(clearance.mayGoDown())));
        return place;
    }

    private static String hostOf(String windowsNode, WindowsClusters windows) {
        return windows.host(windowsNode).map(host -> host.id().value()).orElse("");
    }
}
