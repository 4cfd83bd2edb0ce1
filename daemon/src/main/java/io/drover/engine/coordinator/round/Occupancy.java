package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.engine.placement.Host;
import io.drover.model.DesiredState;
import io.drover.model.GuestReport;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeReport;
import io.drover.model.PersistentSet;
import io.drover.model.Phase;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What each node has, is about to have, and is busy with, while a round decides. Counted once, when it is first asked for;
 * from then on a change costs what it changes. Used by one thread, for one round.
 */
final class Occupancy {
    private final ClusterView view;
    private VmIndex vms;
    private final Map<NodeId, NodeRecord> nodes;
    private final Supplier<Set<NodeId>> evacuated;
    private final Map<VmId, NodeId> kept = new HashMap<>();
    private final Map<VmId, NodeId> planned = new HashMap<>();
    private final Map<NodeId, Load> loads = new HashMap<>();

    /** The VMs whose records the round has changed. */
    private final Set<VmId> changedVms = new HashSet<>();

    private int migrations;
    private boolean isCounted;

    /** The nodes that are being emptied, as the hosts were described last. */
    private Set<NodeId> emptied = Set.of();

    /** All hosts, as long as none has changed. */
    private @Nullable List<Host> hosts;

    /** One node's share. */
    private static final class Load {
        private PersistentSet<VmId> here;
        private PersistentSet<VmId> leaving = PersistentSet.empty();

        /** Bytes for VMs that the node's report does not count yet. */
        private long promised;

        private int migrations;
        private int starts;
        private int unclaimed;
        private @Nullable Host host;

        Load(PersistentSet<VmId> here) {
            this.here = here;
        }
    }

    /**
     * Of a round that has just begun.
     *
     * @param nodes those that the round has changed; {@link #nodeChanged} is told of changes
     * @param evacuated the nodes that are being emptied
     */
    Occupancy(ClusterView view, Map<NodeId, NodeRecord> nodes, Supplier<Set<NodeId>> evacuated) {
        this.view = view;
        this.vms = view.vms();
        this.nodes = nodes;
        this.evacuated = evacuated;
    }

    VmIndex vms() {
        return vms;
    }

    /** The round gives a VM another record. */
    void put(VmRecord next) {
        changedVms.add(next.id());
        change(next.id(), () -> vms = vms.with(next));
    }

    /** Memory is kept on a node for a VM that is stopped elsewhere to be started there. */
    void keep(VmId vm, NodeId target) {
        change(vm, () -> kept.put(vm, target));
    }

    /** A VM counts as one of the node to which it is about to move, too. */
    void plan(VmId vm, NodeId target) {
        change(vm, () -> planned.put(vm, target));
    }

    /** A VM counts only where it is; returns to where it was about to move. */
    Optional<NodeId> unplan(VmId vm) {
        Optional<NodeId> target = Optional.ofNullable(planned.get(vm));
        if (target.isPresent()) {
            change(vm, () -> planned.remove(vm));
        }
        return target;
    }

    private void change(VmId vm, Runnable change) {
        count(vm, -1);
        change.run();
        count(vm, 1);
    }

    private void count(VmId vm, int sign) {
        VmRecord record = vms.get(vm);
        if (isCounted && record != null) {
            count(record, sign);
        }
    }

    /** A VM that simply runs on its owner only adds its name there, and the index has that. The others are counted here. */
    private void countAll() {
        if (isCounted) {
            return;
        }
        isCounted = true;
        Set<VmId> others = new HashSet<>(changedVms);
        others.addAll(kept.keySet());
        others.addAll(planned.keySet());
        others.addAll(view.findings().startingSince().keySet());
        vms.unsettledOrAbsent().forEach(vm -> others.add(vm.id()));
        for (VmId vm : others) {
            for (NodeId node : storedNodes(vm)) {
                Load load = load(node);
                load.here = load.here.without(vm);
            }
            count(vm, 1);
        }
    }

    /** Where memory is kept for a VM. */
    Optional<NodeId> kept(VmId vm) {
        return Optional.ofNullable(kept.get(vm));
    }

    /** The round has given a node another record. */
    void nodeChanged(NodeId node) {
        var unused = changed(node);
    }

    /** Migrations under way in the cluster. */
    int migrations() {
        countAll();
        return migrations;
    }

    /** Migrations under way that a node takes part in. */
    int migrationsOf(NodeId node) {
        countAll();
        return load(node).migrations;
    }

    /** The nodes on which so many VMs hold a slot for starting, or more. */
    Set<NodeId> starting(int least) {
        countAll();
        return having(load -> load.starts >= least);
    }

    /** The nodes that have not claimed all VMs yet that were given to them. */
    Set<NodeId> withUnclaimed() {
        countAll();
        return having(load -> load.unclaimed > 0);
    }

    private Set<NodeId> having(Predicate<Load> what) {
        Set<NodeId> found = new HashSet<>();
        loads.forEach((node, load) -> {
            if (what.test(load)) {
                found.add(node);
            }
        });
        return found;
    }

    /** The nodes as placement sees them, with everything that is on its way taken off their memory. */
    List<Host> hosts() {
        countAll();
        Set<NodeId> now = evacuated.get();
        if (!now.equals(emptied)) {
            Set<NodeId> either = new HashSet<>(emptied);
            either.addAll(now);
            either.forEach(this::nodeChanged);
            emptied = now;
        }
        List<Host> known = hosts;
        if (known == null) {
            known = new ArrayList<>(view.nodes().size());
            for (NodeView node : view.nodes().values()) {
                Load load = load(node.id());
                Host host = load.host;
                if (host == null) {
                    host = host(node, load, emptied.contains(node.id()));
                    load.host = host;
                }
                known.add(host);
            }
            known = List.copyOf(known);
            hosts = known;
        }
        return known;
    }

    private Host host(NodeView node, Load load, boolean isEmptied) {
        Optional<NodeReport> report = node.report();
        NodeView decided = new NodeView(nodes.getOrDefault(node.id(), node.record()), node.live(), node.heard());
        Optional<String> closed = isEmptied ? Optional.of("is being evacuated") : Optional.empty();
        return new Host(
                node.id(),
                NodeStates.closed(decided, view).or(() -> closed),
                node.health(),
                report.map(NodeReport::memoryTotal).orElse(0L),
                report.map(NodeReport::memoryAvailable).orElse(0L) - load.promised,
                load.here,
                load.leaving,
                report.map(NodeReport::networks).orElse(List.of()));
    }

    private Load load(NodeId node) {
        return loads.computeIfAbsent(
                node, unused -> new Load(view.vms().node(node).records().keySet()));
    }

    // ---- what one VM adds

    private void count(VmRecord vm, int sign) {
        Set<NodeId> destinations = destinations(vm);
        for (NodeId node : destinations) {
            Load load = changed(node);
            load.here = load.here.with(vm.id(), sign > 0);
            if (!isReported(vm.id(), node)) {
                load.promised += sign * vm.spec().memory();
            }
        }
        for (NodeId node : leaving(vm, destinations)) {
            Load load = changed(node);
            load.leaving = load.leaving.with(vm.id(), sign > 0);
        }
        Phase moving = moving(vm);
        if (moving instanceof Phase.Migrating) {
            migrations += sign;
            moving.nodes().forEach(node -> load(node).migrations += sign);
        }
        if (StartSlots.holdsSlot(vm, view)) {
            vm.phase().nodes().forEach(node -> load(node).starts += sign);
        }
        if (vm.phase() instanceof Phase.Assigned assigned) {
            load(assigned.owner()).unclaimed += sign;
        }
    }

    private Load changed(NodeId node) {
        hosts = null;
        Load load = load(node);
        load.host = null;
        return load;
    }

    private Set<NodeId> storedNodes(VmId vm) {
        VmRecord stored = view.vms().get(vm);
        return stored == null ? Set.of() : stored.phase().nodes();
    }

    /** A move that this round ends goes on as long as that is not stored: its slot is not free yet. */
    private Phase moving(VmRecord vm) {
        VmRecord before = view.vms().get(vm.id());
        return before != null && before.phase() instanceof Phase.Migrating ? before.phase() : vm.phase();
    }

    /** Where a VM takes memory, or will: a VM that is to be moved or restarted elsewhere does so on both nodes. */
    private Set<NodeId> destinations(VmRecord vm) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Set.of(migrating.target());
        }
        NodeId next = planned.get(vm.id());
        if (next != null && vm.phase() instanceof Phase.Placed placed) {
            return placed.owner().equals(next) ? Set.of(next) : Set.of(placed.owner(), next);
        }
        boolean leaves = vm.phase() instanceof Phase.Stopped || vm.stopRequest().isPresent();
        NodeId target = kept.get(vm.id());
        if (target == null || !leaves || vm.desired() == DesiredState.OFF) {
            return vm.phase().nodes();
        }
        Set<NodeId> both = new TreeSet<>(vm.phase().nodes());
        both.add(target);
        return both;
    }

    /** What this round takes from a node may not get stored: until it is, the VM may execute there. */
    private Set<NodeId> leaving(VmRecord vm, Set<NodeId> destinations) {
        Set<NodeId> before = storedNodes(vm.id());
        boolean isMoving = vm.phase() instanceof Phase.Migrating;
        if (!isMoving && destinations.containsAll(before)) {
            return Set.of();
        }
        Set<NodeId> left = new TreeSet<>(before);
        left.removeAll(destinations);
        if (vm.phase() instanceof Phase.Migrating migrating) {
            left.add(migrating.source());
        }
        return left;
    }

    /** Whether the free memory that a node reports has the VM taken off already. */
    private boolean isReported(VmId vm, NodeId node) {
        return Reports.guest(view, vm, node).filter(GuestReport::isInMemory).isPresent();
    }
}
