package io.drover.sim.bench;

import io.drover.api.ReportCodec;
import io.drover.codec.RecordCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.VmRecord;
import io.drover.proto.v1.Provenance;
import io.drover.sim.shell.SimCluster;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the memory taken by a coordinator's view of a cluster. In the simulator all agents share those objects, so
 * they are copied as if received over the network.
 */
final class KnownMemory {
    private KnownMemory() {}

    /** Returns the size of the node records, VM records and latest reports, in millions of bytes. */
    static double megabytes(SimCluster cluster) {
        long before = used();
        List<Object> known = copy(cluster);
        try {
            return (used() - before) / 1e6;
        } finally {
            Reference.reachabilityFence(known);
        }
    }

    private static List<Object> copy(SimCluster cluster) {
        List<Object> known = new ArrayList<>();
        for (NodeRecord node : cluster.world().ensemble().truth(RecordKind.NODES)) {
            add(known, RecordKey.of(node.id()), node);
        }
        for (VmRecord vm : cluster.world().ensemble().truth(RecordKind.VMS)) {
            add(known, RecordKey.of(vm.id()), vm);
        }
        cluster.coordinator()
                .flatMap(agent -> agent.node().seat().view())
                .ifPresent(view -> view.nodes().values().stream()
                        .flatMap(node -> node.heard().stream())
                        .map(NodeView.Heard::report)
                        .forEach(report -> known.add(ReportCodec.fromProto(ReportCodec.toProto(report)))));
        return known;
    }

    /** Adds a record as it is cached: its bytes, which the next write builds on, and its decoded value. */
    private static <T> void add(List<Object> known, RecordKey<T> key, T value) {
        byte[] bytes = RecordCodec.encode(key, value, Provenance.getDefaultInstance(), Optional.empty());
        known.add(bytes);
        known.add(RecordCodec.decode(key, bytes, 1));
    }

    private static long used() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
