package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.settings.Signal;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReading;
import io.drover.sim.kernel.Program;
import java.util.List;
import java.util.function.Consumer;

/** What agents read of a simulated Windows cluster, apart from its nodes and roles. Times are in nanoseconds. */
public final class WindowsSignals {
    private static final long QUERIES = 300_000_000L;
    private static final long TIB = 1L << 40;

    private final World world;
    private final SimWindowsCluster cluster;

    WindowsSignals(World world, SimWindowsCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Answers with what was true when the reading began, which is the oldest that a real one can be. */
    public void read(NodeId node, Program caller, Signal signal, Consumer<SignalReading> done) {
        SignalReading reading = cluster.answersOn(node)
                ? SignalReading.of(signal, parts(node, signal))
                : SignalReading.unknown(signal, "the cluster service is not running");
        caller.softly(QUERIES, () -> done.accept(reading));
    }

    private List<ObservedPart> parts(NodeId self, Signal signal) {
        return switch (signal) {
            case STORAGE -> storage();
            case POOL ->
                List.of(ObservedPart.of(PartState.POOL_HEALTHY, "S2D on WINDOWS")
                        .withBytes(4 * TIB, 8 * TIB));
            case WITNESS -> List.of(witness());
            case VOLUMES -> List.of(space("Volume1"), space("Volume2"));
            case NETWORKS -> List.of(ObservedPart.of(PartState.NETWORK_UP, "Cluster Network 1"));
            case GROUPS ->
                List.of(ObservedPart.of(PartState.GROUP_ONLINE, "Cluster Group", SimWindowsCluster.computer(self)));
            case OWNERS ->
                cluster.roles().on(self).stream()
                        .map(vm -> new ObservedPart(
                                PartState.ROLE_OWNERS,
                                WindowsRoles.group(vm),
                                computers(cluster.roles().possibleOwners(vm)),
                                cluster.roles().memory(vm),
                                0))
                        .toList();
        };
    }

    private List<ObservedPart> storage() {
        ObservedPart kind = ObservedPart.of(PartState.SPACES_DIRECT_BEFORE_2022, "");
        return world.kernel().now() < cluster.repairEndsAt()
                ? List.of(
                        kind,
                        ObservedPart.of(PartState.VIRTUAL_DISK_DEGRADED, "Volume1"),
                        ObservedPart.of(PartState.REPAIR_RUNNING, "Volume1-Repair"))
                : List.of(kind, ObservedPart.of(PartState.VIRTUAL_DISK_HEALTHY, "Volume1"));
    }

    private ObservedPart witness() {
        PartState state = cluster.isWitnessOnline() ? PartState.WITNESS_ONLINE : PartState.WITNESS_NOT_ONLINE;
        return cluster.hasWitness()
                ? new ObservedPart(state, "File Share Witness", computers(cluster.nodes()), 0, 0)
                : new ObservedPart(PartState.NO_WITNESS, "", computers(cluster.nodes()), 0, 0);
    }

    private static ObservedPart space(String volume) {
        return ObservedPart.of(PartState.VOLUME_SPACE, volume).withBytes(TIB / 2, TIB);
    }

    private static List<String> computers(List<NodeId> nodes) {
        return nodes.stream().map(SimWindowsCluster::computer).toList();
    }
}
