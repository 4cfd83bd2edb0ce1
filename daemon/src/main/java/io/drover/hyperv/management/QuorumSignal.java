package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import io.drover.hyperv.wsman.CimInstance;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import java.util.List;
import java.util.Map;

/** Reads the witness of a Windows cluster, and which nodes are configured to vote. Blocks. */
record QuorumSignal(SignalQueries queries, WitnessResource resource, WitnessServer server) {
    /** By the State of its resource: online, offline, failed, and three that are pending. */
    private static final Map<Long, PartState> WITNESSES = Map.of(
            2L, PartState.WITNESS_ONLINE,
            3L, PartState.WITNESS_NOT_ONLINE,
            4L, PartState.WITNESS_NOT_ONLINE,
            128L, PartState.WITNESS_NOT_ONLINE,
            129L, PartState.WITNESS_NOT_ONLINE,
            130L, PartState.WITNESS_NOT_ONLINE);

    /** The values of QuorumTypeValue without a witness. A cloud witness has no documented value. */
    private static final List<Long> WITHOUT_WITNESS = List.of(1L, 4L);

    void read() {
        for (CimInstance cluster : queries.some(CLUSTER, "Name,FixQuorum,QuorumTypeValue", "MSCluster_Cluster")) {
            if (queries.isSet("the cluster", cluster, "FixQuorum")) {
                queries.add(ObservedPart.of(PartState.QUORUM_FORCED, ClusterCalls.name(cluster)));
            }
            List<CimInstance> nodes = queries.some(CLUSTER, "Name,NodeWeight", "MSCluster_Node");
            readWitness(cluster, nodes);
        }
    }

    /** DynamicWeight is not judged: Windows takes a sound node's vote away to keep the total odd. */
    private List<String> voters(List<CimInstance> nodes) {
        return nodes.stream()
                .filter(node -> queries.isSet("node '" + ClusterCalls.name(node) + "'", node, "NodeWeight"))
                .map(ClusterCalls::name)
                .toList();
    }

    private void readWitness(CimInstance cluster, List<CimInstance> nodes) {
        List<String> voters = voters(nodes);
        List<CimInstance> links = queries.list(CLUSTER, "*", "MSCluster_ClusterToQuorumResource");
        if (links.isEmpty() && WITHOUT_WITNESS.contains(ClusterCodes.of(cluster, "QuorumTypeValue"))) {
            queries.add(new ObservedPart(PartState.NO_WITNESS, "", voters, 0, 0));
        } else if (links.isEmpty()) {
            queries.doubt("Windows lists no witness, although the type of its quorum has one");
        }
        for (CimInstance link : links) {
            String name = ClusterCalls.end(link, "PartComponent", "Name");
            for (CimInstance witness : resource.read(queries, name)) {
                queries.meaning("witness '" + name + "'", witness, "State", WITNESSES)
                        .ifPresent(state -> queries.add(new ObservedPart(state, name, voters, 0, 0)));
            }
            server.find(name, nodes.stream().map(ClusterCalls::name).toList()).ifPresent(queries::add);
        }
    }
}
