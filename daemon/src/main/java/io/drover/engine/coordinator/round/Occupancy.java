package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StaleRegistrations;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.engine.placement.Host;
import io.drover.model.NodeId;
import io.drover.model.PersistentSet;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each node's current VMs, incoming VMs and work in progress during a round. Computed on first use, then updated
 * incrementally. Used by one thread, for one round.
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

    /** The nodes that were being evacuated when the host list was last built. */
    private Set<NodeId> emptied = Set.of();

    /** The closed nodes that are open as a last resort. */
    private Set<NodeId> lastResorts = Set.of();

    /** The cached host list; null after any change. */
    private @Nullable List<Host> hosts;

    /** The load on one node. */
    private static final class Load {
        private PersistentSet<VmId> here;
        private PersistentSet<VmId> leaving = PersistentSet.empty();

        /** Bytes reserved for VMs that the node's report does not include yet. */
        private long promised;

        /** Bytes of local files that are on their way here. What has arrived of them is counted twice. */
        private long files;

        private int migrations;
        private int starts;
        private int unclaimed;
        private @Nullable Host host;

        Load(PersistentSet<VmId> here) {
            this.here = here;
        }
    }

    /**
     * Creates the state for a new round.
     *
     * @param nodes the node records the round has changed; report changes through {@link #nodeChanged}
     * @param evacuated the nodes being evacuated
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

    /** Replaces a VM's record. */
    void put(VmRecord next) {
        VmRecord before = vms.get(next.id());
        if (isCounted && before != null && StaleRegistrations.isOwned(before) != StaleRegistrations.isOwned(next)) {
            StaleRegistrations.nodes(view, before).forEach(this::nodeChanged);
        }
        changedVms.add(next.id());
        change(next.id(), () -> vms = vms.with(next));
    }

    /** Reserves memory on a node for a VM that is being stopped elsewhere to restart there. */
    void keep(VmId vm, NodeId target) {
        change(vm, () -> kept.put(vm, target));
    }

    /** Undoes {@link #keep}. */
    void release(VmId vm) {
        change(vm, () -> kept.remove(vm));
    }

    /** Also counts a VM on the node it is about to move to. */
    void plan(VmId vm, NodeId target) {
        change(vm, () -> planned.put(vm, target));
    }

    /** Counts a VM only on its current node, and returns the planned target. */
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

    /** Counts every VM not simply running on its owner. The rest only add a name, which the index has. */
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
        view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .filter(report -> report.abilities().host().localFolder().isPresent())
                .flatMap(report -> report.guests().stream())
                .filter(guest -> guest.state() == GuestState.INCOMING)
                .forEach(guest -> others.add(guest.vm()));
        for (VmId vm : others) {
            for (NodeId node : storedNodes(vm)) {
                Load load = load(node);
                load.here = load.here.without(vm);
            }
            count(vm, 1);
        }
    }

    /** Returns the node where memory is reserved for a VM. */
    Optional<NodeId> kept(VmId vm) {
        return Optional.ofNullable(kept.get(vm));
    }

    /** Notes that the round has changed a node's record. */
    void nodeChanged(NodeId node) {
        var _ = changed(node);
    }

    void setLastResorts(Set<NodeId> next) {
        lastResorts.forEach(this::nodeChanged);
        next.forEach(this::nodeChanged);
        lastResorts = next;
    }

    boolean isLastResort(NodeId node) {
        return lastResorts.contains(node);
    }

    /** Returns the number of migrations in progress in the cluster. */
    int migrations() {
        countAll();
        return migrations;
    }

    /** Returns the number of migrations in progress that involve a node. */
    int migrationsOf(NodeId node) {
        countAll();
        return load(node).migrations;
    }

    /** Returns the nodes on which at least this many VMs hold a start slot. */
    Set<NodeId> starting(int least) {
        countAll();
        return having(load -> load.starts >= least);
    }

    /** Returns the nodes that have not yet claimed all their assigned VMs. */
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

    /** Returns the hosts for placement, with the memory of incoming VMs deducted. */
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
                    if (lastResorts.contains(node.id())) {
                        host = host.asLastResort();
                    }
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
        PlacementPolicy policy = view.settings().placement();
        long cpus = (long) policy.cpuRatio()
                * report.map(said -> said.resources().cpus()).orElse(0);
        // A busy host is avoided like one with a warning.
        boolean isBusy = view.findings().health().busy().contains(node.id());
        return new Host(
                node.id(),
                NodeStates.closed(decided, view).or(() -> closed).map(Obstacles::closed),
                HostHealth.of(decided, view).worse(isBusy ? HealthLevel.WARNING : HealthLevel.HEALTHY),
                report.map(said -> said.resources().memoryTotal()).orElse(0L),
                report.map(said -> said.resources().memoryAvailable()).orElse(0L) - load.promised,
                load.here,
                load.leaving,
                report.map(said -> said.resources().networks()).orElse(List.of()),
                cpus == 0 ? Host.ANY_CPUS : cpus - cpusOf(load.here),
                policy.vmsPerNode(),
                report.map(said -> said.abilities().host())
                        .orElse(HostAbilities.UNKNOWN)
                        .after(load.files),
                StaleRegistrations.barring(node, vms),
                report.map(NodeReport::cpusPerVm).orElse(Integer.MAX_VALUE));
    }

    private long cpusOf(Set<VmId> here) {
        return here.stream()
                .map(vms::get)
                .filter(Objects::nonNull)
                .mapToLong(vm -> vm.spec().cpus())
                .sum();
    }

    private Load load(NodeId node) {
        return loads.computeIfAbsent(
                node, _ -> new Load(view.vms().node(node).records().keySet()));
    }

    private void count(VmRecord vm, int sign) {
        Set<NodeId> destinations = destinations(vm);
        for (NodeId node : destinations) {
            Load load = changed(node);
            load.here = load.here.with(vm.id(), sign > 0);
            if (!isReported(vm.id(), node)) {
                load.promised += sign * vm.spec().memory();
            }
            if (vm.spec().traits().localBytes() > 0
                    && vm.replica().underWay().isEmpty()
                    && !areFilesMeasured(vm, node)) {
                load.files += sign * vm.spec().traits().localBytes();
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

    /** A VM's record may name its new host before that host's report does. */
    private boolean areFilesMeasured(VmRecord vm, NodeId node) {
        return vm.phase().node().equals(Optional.of(node))
                && (!(vm.phase() instanceof Phase.Placed)
                        || view.node(node)
                                .flatMap(host -> host.guest(vm.id()))
                                .filter(guest -> guest.state() != GuestState.INCOMING)
                                .isPresent());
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

    /** A migration that this round ends keeps its slot until that change is stored. */
    private Phase moving(VmRecord vm) {
        VmRecord before = view.vms().get(vm.id());
        return before != null && before.phase() instanceof Phase.Migrating ? before.phase() : vm.phase();
    }

    /** Returns the nodes where a VM uses or will use memory. A planned move or restart counts on both. */
    private Set<NodeId> destinations(VmRecord vm) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Set.of(migrating.target());
        }
        NodeId next = planned.get(vm.id());
        if (next != null && vm.phase() instanceof Phase.Placed placed) {
            return placed.owner().equals(next) ? Set.of(next) : Set.of(placed.owner(), next);
        }
        boolean leaves = vm.phase() instanceof Phase.Stopped
                || vm.stopRequest().isPresent()
                || vm.replica().underWay().isPresent();
        NodeId target = kept.get(vm.id());
        if (target == null || !leaves || vm.desired() == DesiredState.OFF) {
            return vm.phase().nodes();
        }
        Set<NodeId> both = new TreeSet<>(vm.phase().nodes());
        both.add(target);
        return Collections.unmodifiableSet(both);
    }

    /** Returns the nodes a VM is leaving. It may run there until this round's write, which can fail, is stored. */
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
        return Collections.unmodifiableSet(left);
    }

    /** Returns whether the node's reported free memory already accounts for the VM. */
    private boolean isReported(VmId vm, NodeId node) {
        return Reports.guest(view, vm, node).filter(GuestReport::isInMemory).isPresent();
    }
}
