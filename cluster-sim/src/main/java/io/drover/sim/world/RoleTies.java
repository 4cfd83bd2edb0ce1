package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProcessorVector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What ties roles to some nodes, and how hosts describe that. Windows knows of no tie, so it tries every possible owner,
 * and fails.
 */
public final class RoleTies {
    /** The pause between two surveys of an idle host, and the time for a report. */
    private static final long SURVEYED_WITHIN = Duration.ofSeconds(90).toNanos();

    private final World world;
    private final Map<VmId, Tie> ties = new TreeMap<>();

    /** What a role needs, and only some nodes have. */
    public enum Kind {
        NONE,
        /** A device of its owner. */
        DEVICE,
        /** A disk on a drive of its owner. */
        LOCAL_FILES,
        TPM_KEY,
        /** The guest migrates live only between nodes with the same processors, and starts on any node. */
        PROCESSOR,
        SWITCH
    }

    private record Tie(Kind kind, Set<NodeId> nodes) {
        boolean isOfOneHost() {
            return kind == Kind.DEVICE || kind == Kind.LOCAL_FILES;
        }
    }

    RoleTies(World world) {
        this.world = world;
    }

    /**
     * Replaces the tie of a role.
     *
     * @param others the nodes besides its owner that have the key, the processors or the switch
     */
    public void set(VmId role, Kind kind, List<NodeId> others) {
        if (kind == Kind.NONE && !ties.containsKey(role)) {
            return;
        }
        boolean hasOthers = kind != Kind.DEVICE && kind != Kind.LOCAL_FILES;
        Set<NodeId> nodes = Stream.concat(
                        Stream.of(owner(role)), others.stream().filter(_ -> hasOthers))
                .collect(Collectors.toSet());
        ties.compute(role, (_, _) -> kind == Kind.NONE ? null : new Tie(kind, nodes));
        // A pending event keeps time from being skipped before the agents have read the change.
        world.kernel().after(SURVEYED_WITHIN, () -> {});
    }

    public boolean isEmpty() {
        return ties.isEmpty();
    }

    /** Returns whether a role's tie lets its guest start on a node. */
    public boolean startsOn(VmId role, NodeId node) {
        Tie tie = ties.get(role);
        return tie == null || tie.kind() == Kind.PROCESSOR || tie.nodes().contains(node);
    }

    /** Returns whether a role's tie lets its guest migrate live from its owner to a node. */
    public boolean migratesTo(VmId role, NodeId node) {
        Tie tie = ties.get(role);
        if (tie != null && tie.kind() == Kind.PROCESSOR) {
            return tie.nodes().contains(node) == tie.nodes().contains(owner(role));
        }
        return tie == null || (!tie.isOfOneHost() && tie.nodes().contains(node));
    }

    private NodeId owner(VmId role) {
        return world.windows().roles().owner(role);
    }

    Stream<MobilityLimit> limits(VmId vm) {
        return Stream.concat(
                of(vm, Kind.DEVICE).map(_ -> MobilityLimit.ASSIGNED_DEVICE).stream(),
                of(vm, Kind.LOCAL_FILES).map(_ -> MobilityLimit.LOCAL_FILES).stream());
    }

    List<String> localFiles(VmId vm) {
        return of(vm, Kind.LOCAL_FILES).map(_ -> "D:\\" + vm + ".vhdx").stream().toList();
    }

    Stream<Need> needs(VmId vm) {
        return of(vm, Kind.TPM_KEY).map(_ -> new Need(Need.Kind.GUARDIAN, List.of(nameFor(vm)))).stream();
    }

    Stream<String> switchesOf(VmId vm) {
        return of(vm, Kind.SWITCH).map(_ -> nameFor(vm)).stream();
    }

    Set<String> keysOn(NodeId node) {
        return offered(node, Kind.TPM_KEY).collect(Collectors.toSet());
    }

    List<String> switchesOn(NodeId node) {
        return offered(node, Kind.SWITCH).toList();
    }

    /** Returns the property of a node's processors on which a role's guest depends. */
    Stream<ProcessorVector> processor(VmId vm, NodeId node) {
        return of(vm, Kind.PROCESSOR)
                .map(tie -> new ProcessorVector(
                        vm.value().hashCode(), 0, tie.nodes().contains(node) ? 1 : 2))
                .stream();
    }

    Stream<ProcessorVector> processorOf(NodeId node) {
        return ties.keySet().stream().flatMap(vm -> processor(vm, node));
    }

    private Stream<String> offered(NodeId node, Kind kind) {
        return ties.keySet().stream()
                .filter(vm ->
                        of(vm, kind).filter(tie -> tie.nodes().contains(node)).isPresent())
                .map(RoleTies::nameFor);
    }

    private Optional<Tie> of(VmId vm, Kind kind) {
        return Optional.ofNullable(ties.get(vm)).filter(tie -> tie.kind() == kind);
    }

    private static String nameFor(VmId vm) {
        return "for " + vm;
    }
}
