package io.drover.engine.windows;

import io.drover.model.Finding;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.PartState;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the networks of a Windows failover cluster. A fault holds up a reboot only if a node that remains lacks a second one. Pure. */
record NetworkConcerns(WindowsPicture picture) {
    private static final int ENOUGH = 2;

    Stream<Finding<ConcernKind>> all() {
        return picture.parts(Signal.NETWORKS).stream().flatMap(part -> switch (part.state()) {
            case NETWORK_DOWN, NETWORK_PARTITIONED -> Stream.of(ofNetwork(part));
            case UNUSED_NETWORK_DOWN -> Stream.of(of(part, ConcernKind.UNUSED_NETWORK_DOWN, ""));
            case INTERFACE_DOWN -> ofInterface(part).stream();
            default -> Stream.empty();
        });
    }

    private Finding<ConcernKind> ofNetwork(ObservedPart network) {
        if (isRemarked(network, PartState.NETWORK_OF_BMCS)) {
            return of(
                    network,
                    ConcernKind.NETWORK_NEVER_UP,
                    ", but it only leads to the BMCs; to hide it, name their adapters in the registry value"
                            + " ExcludeAdaptersByDescription of the cluster service");
        }
        List<String> exposed = picture.cluster().nodes().stream()
                .filter(node -> !node.state().isOut())
                .map(WindowsCluster.Node::name)
                .filter(this::isExposed)
                .toList();
        if (!exposed.isEmpty()) {
            return of(network, ConcernKind.NETWORK_FAULT, "").withPeer(exposed.size() == 1 ? exposed.getFirst() : "");
        }
        // Adapters that never reach each other form a partitioned network, whatever they are called.
        return network.state() == PartState.NETWORK_PARTITIONED && !isRemarked(network, PartState.NETWORK_WAS_UP)
                ? of(
                        network,
                        ConcernKind.NETWORK_NEVER_UP,
                        ", while each node has two that work; if it should be up: Get-ClusterNetworkInterface")
                : of(network, ConcernKind.SPARE_NETWORK_LOST, "");
    }

    /** The interfaces of a node that is out are down with it. */
    private Optional<Finding<ConcernKind>> ofInterface(ObservedPart part) {
        String node = part.nodes().stream().findFirst().orElse("");
        return !node.isEmpty() && picture.cluster().stateOf(node).isOut()
                ? Optional.empty()
                : Optional.of(of(part, isExposed(node) ? ConcernKind.NETWORK_FAULT : ConcernKind.SPARE_NETWORK_LOST, "")
                        .withPeer(node));
    }

    /** Returns false only if every reading shows that the node has enough networks that work. */
    private boolean isExposed(String node) {
        return picture.reports(Signal.NETWORKS)
                .map(report -> report.reading().parts())
                .filter(parts -> !parts.isEmpty())
                .anyMatch(parts -> parts.stream()
                                .filter(part -> part.state() == PartState.NETWORK_UP && part.has(node))
                                .count()
                        < ENOUGH);
    }

    private boolean isRemarked(ObservedPart network, PartState remark) {
        return picture.parts(remark).stream().anyMatch(part -> part.name().equals(network.name()));
    }

    private Finding<ConcernKind> of(ObservedPart part, ConcernKind kind, String more) {
        String named = PartLabels.of(part);
        return kind.found(
                named,
                "the Windows cluster " + picture.cluster().name() + " reports " + named + " as "
                        + part.state().words() + more,
                picture.isLasting(part.state()));
    }
}
