package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import io.drover.hyperv.wsman.CimInstance;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the networks of a Windows cluster, and the nodes' interfaces in them. Blocks. */
record NetworkSignal(SignalQueries queries) {
    /** By Role: whether the cluster uses the network. */
    private static final Map<Long, Boolean> IS_USED = Map.of(0L, false, 1L, true, 3L, true);

    private static final Map<Long, PartState> NETWORKS = Map.of(
            0L, PartState.NETWORK_DOWN,
            1L, PartState.NETWORK_DOWN,
            2L, PartState.NETWORK_PARTITIONED,
            3L, PartState.NETWORK_UP);

    /** By an interface's State: unavailable, failed, unreachable and up. */
    private static final Map<Long, Boolean> IS_DOWN = Map.of(0L, true, 1L, true, 2L, true, 3L, false);

    /** Windows' driver for a network adapter on USB, as which a BMC shows itself to its host. */
    private static final Pattern OF_BMC = Pattern.compile("(?i).*\\bRemote NDIS\\b.*");

    void read() {
        List<CimInstance> networks = queries.some(CLUSTER, "Name,Role,State", "MSCluster_Network");
        List<CimInstance> interfaces = new ArrayList<>();
        queries.attempt(() -> interfaces.addAll(
                queries.some(CLUSTER, "Name,Node,Network,State,Adapter", "MSCluster_NetworkInterface")));
        for (CimInstance network : networks) {
            String name = ClusterCalls.name(network);
            queries.attempt(() -> read(
                    network,
                    interfaces.stream()
                            .filter(each -> each.requiredText("Network").equals(name))
                            .toList()));
        }
    }

    private void read(CimInstance network, List<CimInstance> interfaces) {
        String name = ClusterCalls.name(network);
        String subject = "network '" + name + "'";
        boolean isUsed = queries.meaning(subject, network, "Role", IS_USED).orElse(true);
        boolean isOfBmcs = !interfaces.isEmpty()
                && interfaces.stream()
                        .map(each -> each.text("Adapter").orElse(""))
                        .allMatch(OF_BMC.asMatchPredicate());
        queries.meaning(subject, network, "State", NETWORKS).ifPresent(state -> {
            if (state == PartState.NETWORK_UP) {
                readWorking(name, isUsed && !isOfBmcs ? interfaces : List.of());
            } else if (!isUsed) {
                queries.add(ObservedPart.of(PartState.UNUSED_NETWORK_DOWN, name));
            } else {
                queries.add(ObservedPart.of(state, name));
                if (isOfBmcs) {
                    queries.add(ObservedPart.of(PartState.NETWORK_OF_BMCS, name));
                }
            }
        });
    }

    /** Adds a network that is up, and those of its interfaces that are not. */
    private void readWorking(String network, List<CimInstance> interfaces) {
        List<String> connected = new ArrayList<>();
        List<ObservedPart> down = new ArrayList<>();
        for (CimInstance each : interfaces) {
            String name = ClusterCalls.name(each);
            String node = each.requiredText("Node");
            queries.meaning("interface '" + name + "'", each, "State", IS_DOWN).ifPresent(isDown -> {
                if (isDown) {
                    down.add(ObservedPart.of(PartState.INTERFACE_DOWN, name, node));
                } else {
                    connected.add(node);
                }
            });
        }
        queries.add(new ObservedPart(PartState.NETWORK_UP, network, connected, 0, 0));
        down.forEach(queries::add);
    }
}
