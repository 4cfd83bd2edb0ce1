package io.drover.engine.coordinator.view;

import io.drover.engine.placement.Placement;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.PersistentMap;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's VMs by name, indexed so that a round visits only those that need a decision. Immutable: a change takes
 * logarithmic time and returns a new index. Records are always returned in the order of their names.
 */
public final class VmIndex extends AbstractMap<VmId, VmRecord> {
    /** The index of a cluster without VMs. */
    public static final VmIndex EMPTY = new VmIndex(
            PersistentMap.empty(),
            PersistentMap.empty(),
            PersistentMap.empty(),
            PersistentMap.empty(),
            PersistentMap.empty(),
            PersistentMap.empty(),
            PersistentMap.empty());

    private final PersistentMap<VmId, VmRecord> all;
    private final PersistentMap<VmId, VmRecord> unsettled;
    private final PersistentMap<VmId, VmRecord> misplaced;
    private final PersistentMap<VmId, VmRecord> displaced;
    private final PersistentMap<VmId, VmRecord> discovered;
    private final PersistentMap<NodeId, NodeVms> byNode;
    private final PersistentMap<OperationId, PersistentMap<VmId, VmRecord>> byMove;

    private VmIndex(
            PersistentMap<VmId, VmRecord> all,
            PersistentMap<VmId, VmRecord> unsettled,
            PersistentMap<VmId, VmRecord> misplaced,
            PersistentMap<VmId, VmRecord> displaced,
            PersistentMap<VmId, VmRecord> discovered,
            PersistentMap<NodeId, NodeVms> byNode,
            PersistentMap<OperationId, PersistentMap<VmId, VmRecord>> byMove) {
        this.all = all;
        this.unsettled = unsettled;
        this.misplaced = misplaced;
        this.displaced = displaced;
        this.discovered = discovered;
        this.byNode = byNode;
        this.byMove = byMove;
    }

    /** Indexes VMs. An index is returned as it is. */
    public static VmIndex of(Map<VmId, VmRecord> vms) {
        if (vms instanceof VmIndex index) {
            return index;
        }
        VmIndex index = EMPTY;
        for (VmRecord vm : vms.values()) {
            index = index.with(vm);
        }
        return index;
    }

    /** Returns this index with a record added or replaced. */
    public VmIndex with(VmRecord vm) {
        VmId id = vm.id();
        PersistentMap<NodeId, NodeVms> nodes = nodesWithout(id);
        for (NodeId node : vm.phase().nodes()) {
            nodes = nodes.with(node, node(node).with(vm));
        }
        return new VmIndex(
                all.with(id, vm),
                isSettled(vm) ? unsettled.without(id) : unsettled.with(id, vm),
                isMisplaced(vm) ? misplaced.with(id, vm) : misplaced.without(id),
                isDisplaced(vm) ? displaced.with(id, vm) : displaced.without(id),
                vm.spec().isDiscovered() ? discovered.with(id, vm) : discovered.without(id),
                nodes,
                lastMove(vm)
                        .map(move -> movesWithout(id).with(move, movedBy(move).with(id, vm)))
                        .orElseGet(() -> movesWithout(id)));
    }

    /** Returns this index without a VM. */
    public VmIndex without(VmId vm) {
        return new VmIndex(
                all.without(vm),
                unsettled.without(vm),
                misplaced.without(vm),
                displaced.without(vm),
                discovered.without(vm),
                nodesWithout(vm),
                movesWithout(vm));
    }

    private PersistentMap<NodeId, NodeVms> nodesWithout(VmId vm) {
        VmRecord known = all.get(vm);
        PersistentMap<NodeId, NodeVms> nodes = byNode;
        for (NodeId node : known == null ? Set.<NodeId>of() : known.phase().nodes()) {
            nodes = nodes.with(node, node(node).without(vm));
        }
        return nodes;
    }

    private PersistentMap<OperationId, PersistentMap<VmId, VmRecord>> movesWithout(VmId vm) {
        Optional<OperationId> move = Optional.ofNullable(all.get(vm)).flatMap(VmIndex::lastMove);
        if (move.isEmpty()) {
            return byMove;
        }
        PersistentMap<VmId, VmRecord> others = movedBy(move.get()).without(vm);
        return others.isEmpty() ? byMove.without(move.get()) : byMove.with(move.get(), others);
    }

    private static Optional<OperationId> lastMove(VmRecord vm) {
        return vm.phase() instanceof Phase.Migrating migrating
                ? Optional.of(migrating.operation())
                : vm.lastMigration().map(MigrationResult::operation);
    }

    /** Returns this index with the latest reports of these nodes. Other nodes count as reporting nothing. */
    @SuppressWarnings("ReferenceEquality") // an index that stays the same instance is quick to compare
    VmIndex reportedBy(Map<NodeId, NodeView> nodes) {
        PersistentMap<NodeId, NodeVms> next = byNode;
        for (NodeView node : nodes.values()) {
            NodeVms known = byNode.get(node.id());
            if (known == null || !known.hasReport(node.guests())) {
                next = next.with(node.id(), node(node.id()).reporting(node.guests()));
            }
        }
        if (next.size() > nodes.size()) {
            for (NodeId id : byNode.keySet()) {
                if (!nodes.containsKey(id)) {
                    next = on(id).isEmpty() ? next.without(id) : next.with(id, node(id).reporting(Map.of()));
                }
            }
        }
        return next == byNode ? this : new VmIndex(all, unsettled, misplaced, displaced, discovered, next, byMove);
    }

    private static boolean isSettled(VmRecord vm) {
        boolean isAsDesired = vm.desired() == DesiredState.RUNNING
                ? vm.phase() instanceof Phase.Placed
                : vm.phase() instanceof Phase.Stopped;
        return isAsDesired
                && !vm.failed()
                && vm.stopRequest().isEmpty()
                && vm.outsideAct().isEmpty()
                && vm.otherCopies().isEmpty()
                && !vm.replica().isFailoverPending()
                && vm.replica().underWay().isEmpty()
                && !vm.spec().isProtectionLevelProvisional();
    }

    private static boolean isDisplaced(VmRecord vm) {
        return vm.drainedFrom().isPresent() || vm.phase() instanceof Phase.Migrating || isMisplaced(vm);
    }

    private static boolean isMisplaced(VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && (!vm.spec().mayRunOn(placed.owner()) || Placement.preferenceRank(vm.spec(), placed.owner()) > 0);
    }

    /**
     * Returns the VMs that have failed, are asked to stop, or are not placed or stopped as their desired state says.
     * An act of others, another copy or a provisional care counts too.
     */
    public Collection<VmRecord> unsettled() {
        return unsettled.values();
    }

    /** Returns the placed VMs whose owner is not a possible owner, or is not the one that they prefer most. */
    public Collection<VmRecord> misplaced() {
        return misplaced.values();
    }

    /** Returns the candidates for a failback: the VMs that a drain moved, that are migrating, or are misplaced. */
    public Collection<VmRecord> displaced() {
        return displaced.values();
    }

    /** Returns the roles that nobody has added. */
    public Collection<VmRecord> discovered() {
        return discovered.values();
    }

    /** Returns the VMs {@linkplain #on on a node}, without the roles that nobody has added. */
    public List<VmRecord> addedOn(NodeId node) {
        return on(node).stream().filter(vm -> !vm.spec().isDiscovered()).toList();
    }

    /** Returns the VMs that are assigned to a node, are placed on it, or migrate from or to it. */
    public Collection<VmRecord> on(NodeId node) {
        return node(node).records().values();
    }

    /** Returns the VMs that are placed on a node. */
    public List<VmRecord> placedOn(NodeId node) {
        return on(node).stream()
                .filter(vm -> vm.phase() instanceof Phase.Placed)
                .toList();
    }

    /** Returns the VMs that migrate, or migrated last, on behalf of an operation. */
    public PersistentMap<VmId, VmRecord> movedBy(OperationId operation) {
        return byMove.getOrDefault(operation, PersistentMap.empty());
    }

    /** Returns the unsettled VMs, and those that a node on their record does not report in memory. */
    public Collection<VmRecord> unsettledOrAbsent() {
        Map<VmId, VmRecord> found = new TreeMap<>(unsettled);
        for (NodeVms node : byNode.values()) {
            node.absent()
                    .forEach(vm ->
                            found.put(vm, Objects.requireNonNull(node.records().get(vm))));
        }
        return found.values();
    }

    /** Returns the names whose record was added, replaced or removed, or whose guest some node reports differently. */
    public Set<VmId> changedSince(VmIndex earlier) {
        Set<VmId> changed = new HashSet<>(all.changedSince(earlier.all));
        byNode.changedSince(earlier.byNode)
                .forEach(id -> changed.addAll(node(id).guestsChangedSince(earlier.node(id))));
        return changed;
    }

    public NodeVms node(NodeId node) {
        return byNode.getOrDefault(node, NodeVms.NONE);
    }

    @Override
    public @Nullable VmRecord get(Object name) {
        return all.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return all.containsKey(name);
    }

    @Override
    public Set<Entry<VmId, VmRecord>> entrySet() {
        return all.entrySet();
    }

    /** Returns the VM that its hypervisor knows by this identifier, in any case. Goes through all VMs. */
    public Optional<VmRecord> withIdentifier(String identifier) {
        return identifier.isEmpty()
                ? Optional.empty()
                : values().stream()
                        .filter(vm -> vm.spec().hypervisorId().equalsIgnoreCase(identifier))
                        .findFirst();
    }
}
