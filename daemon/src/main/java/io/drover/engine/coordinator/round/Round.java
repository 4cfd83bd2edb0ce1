package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Host;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One decision round. It overlays its decisions on the view, so that later decisions see earlier ones. Used by one
 * thread, for one round.
 */
public final class Round {
    private final ClusterView view;

    /** The nodes that this round has changed. */
    private final Map<NodeId, NodeRecord> nodes = new HashMap<>();

    private final SortedMap<OperationId, Operation> operations;
    private final Occupancy occupancy;
    private final boolean isStopped;
    private final Map<Object, Pending> pending = new LinkedHashMap<>();
    private final Map<VmId, NodeId> reserved = new HashMap<>();
    private final Map<OperationId, Map<VmId, Obstacle>> obstacles = new HashMap<>();
    private final Map<VmId, String> choices = new HashMap<>();
    private @Nullable Affinity affinity;

    /** Cached running operations, in request order; null after any change. */
    private @Nullable List<Operation> running;

    /** The first running operation that handles each VM. */
    private @Nullable Map<VmId, Operation> operationOn;

    public Round(ClusterView view) {
        this.view = view;
        this.isStopped = view.clusterStop().isPresent();

        this.operations = new TreeMap<>(view.operations());

        this.occupancy = new Occupancy(view, nodes, this::evacuated);
        for (Operation operation : running()) {
            for (OperationStep step : operation.stepsOnVms()) {
                if (step.kind() != MoveKind.LIVE && step.state() == StepState.RUNNING) {
                    step.target().ifPresent(target -> keepMemory(step.vm(), target));
                }
            }
        }
        for (Operation operation : running()) {
            if (operation.kind() == OperationKind.MIGRATE) {
                plan(operation);
            }
        }
    }

    private void plan(Operation operation) {
        operation.steps().stream()
                .filter(step -> step.state() == StepState.WAITING)
                .forEach(step -> operation.target().or(step::target).ifPresent(target -> plan(step.vm(), target)));
    }

    public ClusterView view() {
        return view;
    }

    /** Returns the cluster's affinity rules. */
    public Affinity affinity() {
        if (affinity == null) {
            affinity = Affinity.of(
                    view.settings().rules(), view.settings().placement().racks());
        }
        return affinity;
    }

    /** Returns the id for the next operation, counting those created in this round. */
    public OperationId nextOperation() {
        return OperationHistory.nextOperation(view.epoch(), operations.keySet());
    }

    /** Returns whether all VMs are to be off. See {@link ClusterView#clusterStop}. */
    public boolean isStopped() {
        return isStopped;
    }

    /** Returns whether automatic action is enabled. */
    public boolean isEnabled() {
        return view.settings().failover().isEnabled(view.now());
    }

    /** Returns a snapshot of the VMs that includes the round's decisions so far. */
    public VmIndex vms() {
        return occupancy.vms();
    }

    public Optional<VmRecord> vm(VmId id) {
        return Optional.ofNullable(vms().get(id));
    }

    public Optional<NodeRecord> node(NodeId id) {
        return Optional.ofNullable(nodes.get(id)).or(() -> view.node(id).map(NodeView::record));
    }

    /** Returns the running operations, in request order. */
    public List<Operation> running() {
        List<Operation> known = running;
        if (known == null) {
            known = operations.values().stream()
                    .filter(operation -> !operation.state().isFinal())
                    .sorted(Comparator.comparing(Operation::createdAt).thenComparing(Operation::id))
                    .toList();
            running = known;
        }
        return known;
    }

    public Optional<Operation> operation(OperationId id) {
        return Optional.ofNullable(operations.get(id));
    }

    public Collection<Operation> operations() {
        return List.copyOf(operations.values());
    }

    /** Returns the running operation that handles the VM, if any. */
    public Optional<Operation> operationOn(VmId vm) {
        Map<VmId, Operation> known = operationOn;
        if (known == null) {
            known = new HashMap<>();
            for (Operation operation : running()) {
                for (OperationStep step : operation.stepsOnVms()) {
                    if (!step.state().isFinal()) {
                        known.putIfAbsent(step.vm(), operation);
                    }
                }
            }
            operationOn = known;
        }
        return Optional.ofNullable(known.get(vm));
    }

    private void operationsChanged() {
        running = null;
        operationOn = null;
    }

    public void put(VmRecord next, Reason... reasons) {
        occupancy.put(next);
        remember(next.id(), new Proposal.Put.Vm(next), reasons);
    }

    /** Stores a VM record only if the given nodes' records still match the view. */
    public void put(VmRecord next, Set<NodeId> standsOn, Reason... reasons) {
        put(next, reasons);
        change(next.id()).standsOn.addAll(standsOn);
    }

    public void put(VoterSet next, Reason... reasons) {
        remember(RecordOf.VOTERS, new Proposal.Put.Voters(next), reasons);
    }

    /** Stores the voters only if the given nodes' records still match the view. */
    public void put(VoterSet next, Set<NodeId> standsOn, Reason... reasons) {
        put(next, reasons);
        change(RecordOf.VOTERS).standsOn.addAll(standsOn);
    }

    public void put(NodeRecord next, Reason... reasons) {
        nodes.put(next.id(), next);
        occupancy.nodeChanged(next.id());
        remember(next.id(), new Proposal.Put.Node(next), reasons);
    }

    public void put(Operation next, Reason... reasons) {
        if (next.equals(operations.get(next.id()))) {
            return;
        }
        operations.put(next.id(), next);
        operationsChanged();
        remember(next.id(), new Proposal.Put.Op(next), reasons);
    }

    public void put(ClusterSettings next, Reason... reasons) {
        remember(ClusterSettings.class, new Proposal.Put.Settings(next), reasons);
    }

    /** Whether an earlier step has changed the settings, which another change in this round would overwrite. */
    public boolean changesSettings() {
        return pending.containsKey(ClusterSettings.class);
    }

    /** Stores two nodes atomically. */
    public void putTogether(NodeRecord one, NodeRecord other, Reason... reasons) {
        put(one, reasons);
        nodes.put(other.id(), other);
        occupancy.nodeChanged(other.id());
        change(one.id()).others.add(new Proposal.Put.Node(other));
    }

    /** Stores a node and an operation atomically, because each depends on the other. */
    public void putTogether(NodeRecord node, Operation operation, Reason... reasons) {
        nodes.put(node.id(), node);
        occupancy.nodeChanged(node.id());
        operations.put(operation.id(), operation);
        operationsChanged();
        remember(node.id(), new Proposal.Put.Node(node), reasons);
        Optional.ofNullable(pending.get(node.id()))
                .ifPresent(change -> change.others.add(new Proposal.Put.Op(operation)));
    }

    /** Removes a VM's record. Later steps of the round still see the VM. */
    public void forget(VmId vm, Reason reason) {
        remember(vm, new Proposal.Put.ForgetVm(vm), reason);
    }

    void forget(OperationId operation) {
        operations.remove(operation);
        operationsChanged();
        remember(operation, new Proposal.Put.ForgetOp(operation));
    }

    /** Returns the round's decisions as one proposal per record. */
    public List<Proposal> proposals() {
        List<Proposal> proposals = new ArrayList<>();
        pending.forEach((key, change) -> proposals.add(new Proposal(
                change.reasons.stream()
                        .flatMap(reason -> reason.operation().stream())
                        .findFirst(),
                change.puts(),
                change.reasons)));
        return proposals;
    }

    /** Returns the round's decisions as a single proposal. */
    public Proposal together(Optional<OperationId> operation) {
        List<Proposal.Put> puts = new ArrayList<>();
        List<Reason> reasons = new ArrayList<>();
        pending.values().forEach(change -> {
            puts.addAll(change.puts());
            reasons.addAll(change.reasons);
        });
        return new Proposal(operation, puts, reasons);
    }

    /** Returns the view as it is once the round's decisions are stored. */
    public ClusterView result() {
        return pending.isEmpty() ? view : together(Optional.empty()).appliedTo(view);
    }

    private void remember(Object key, Proposal.Put put, Reason... reasons) {
        Pending change = pending.computeIfAbsent(key, _ -> new Pending(put));
        change.put = put;
        change.reasons.addAll(List.of(reasons));
    }

    private Pending change(Object key) {
        return Optional.ofNullable(pending.get(key)).orElseThrow();
    }

    /** Returns the number of migrations in progress that involve a node. */
    public int migrationsOf(NodeId node) {
        return occupancy.migrationsOf(node);
    }

    /** Returns whether a node may take part in another migration. */
    public boolean hasSlot(NodeId node) {
        return migrationsOf(node) < view.settings().migrationsPerNode();
    }

    /** Reserves memory on a node for a VM that is being stopped elsewhere to restart there. */
    public void keepMemory(VmId vm, NodeId target) {
        occupancy.keep(vm, target);
    }

    /** Counts a VM on the node it is about to move to, so that no conflicting VM is planned there. */
    public void plan(VmId vm, NodeId target) {
        occupancy.plan(vm, target);
    }

    /** Counts a VM only on its current node, and returns the planned target. */
    public Optional<NodeId> unplan(VmId vm) {
        return occupancy.unplan(vm);
    }

    /** Holds a VM's place in a plan that has no room to spare. The VM is waiting to start or to move. */
    public void reserve(VmId vm, NodeId target) {
        reserved.put(vm, target);
        if (vm(vm).filter(record -> record.phase() instanceof Phase.Stopped).isPresent()) {
            keepMemory(vm, target);
        } else {
            plan(vm, target);
        }
    }

    /** Decides about a VM that waits to start as if no memory were kept for it. A host that has it passes every rule. */
    public <T> T unreserved(VmId vm, Supplier<T> decision) {
        NodeId target = occupancy.kept(vm).orElse(null);
        if (target == null) {
            return decision.get();
        }
        occupancy.release(vm);
        T decided = decision.get();
        keepMemory(vm, target);
        return decided;
    }

    /** Returns the node given to {@link #reserve}. */
    public Optional<NodeId> reserved(VmId vm) {
        return Optional.ofNullable(reserved.get(vm));
    }

    /** Notes what a step waits for, and returns the step with that message. Only the message is stored. */
    public OperationStep holdUp(Operation operation, OperationStep step, Obstacle obstacle) {
        obstacles.computeIfAbsent(operation.id(), _ -> new HashMap<>()).put(step.vm(), obstacle.holding(step.vm()));
        return step.waitingFor(Obstacles.waiting(obstacle), obstacle.remedy());
    }

    /** Returns what was given to {@link #holdUp} for a VM's step. */
    public Optional<Obstacle> obstacle(OperationId operation, VmId vm) {
        return Optional.ofNullable(obstacles.getOrDefault(operation, Map.of()).get(vm));
    }

    /** Notes why a VM's target was chosen, for a preview. */
    public void explainChoice(VmId vm, String why) {
        choices.put(vm, why);
    }

    /** Returns what was given to {@link #explainChoice}; empty if nothing. */
    public String whyChosen(VmId vm) {
        return choices.getOrDefault(vm, "");
    }

    /** Returns the node where memory is reserved for a VM. */
    public Optional<NodeId> memoryKept(VmId vm) {
        return occupancy.kept(vm);
    }

    /** Returns the number of migrations in progress in the cluster. */
    public int migrations() {
        return occupancy.migrations();
    }

    /** Returns the nodes whose current and pending starts have reached the limit. */
    public Set<NodeId> busy() {
        return occupancy.starting(view.settings().failover().startsPerNode());
    }

    /** Returns the nodes that have not yet claimed all their assigned VMs. */
    public Set<NodeId> behind() {
        return occupancy.withUnclaimed();
    }

    /** Returns the hosts for placement, with the memory of incoming VMs deducted. */
    public List<Host> hosts() {
        return occupancy.hosts();
    }

    /** Opens these closed nodes in {@link #hosts}, ranked last, in place of those of an earlier call. Stores nothing. */
    public void setLastResorts(Set<NodeId> opened) {
        occupancy.setLastResorts(opened);
    }

    /** Returns whether {@link #setLastResorts} has opened a node. */
    public boolean isLastResort(NodeId node) {
        return occupancy.isLastResort(node);
    }

    /** Returns the nodes that are being evacuated. */
    public Set<NodeId> evacuated() {
        return running().stream()
                .filter(operation -> operation.kind() == OperationKind.EVACUATE)
                .flatMap(operation -> operation.node().stream())
                .collect(Collectors.toSet());
    }

    /** Keys for singleton records. */
    private enum RecordOf {
        VOTERS
    }

    private static final class Pending {
        private Proposal.Put put;
        private final List<Proposal.Put> others = new ArrayList<>();
        private final Set<NodeId> standsOn = new TreeSet<>();
        private final List<Reason> reasons = new ArrayList<>();

        Pending(Proposal.Put put) {
            this.put = put;
        }

        List<Proposal.Put> puts() {
            List<Proposal.Put> puts = new ArrayList<>();
            puts.add(put);
            puts.addAll(others);
            standsOn.forEach(node -> puts.add(new Proposal.Put.Unchanged(node)));
            return puts;
        }
    }
}
