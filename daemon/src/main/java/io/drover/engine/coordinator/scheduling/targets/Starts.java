package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.GiveUps;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StaleRegistrations;
import io.drover.engine.coordinator.view.UnheardReplicas;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.problem.Cause;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns VMs that should run but have no owner, highest priority first. Each node limits its concurrent starts, so it
 * gets all its VMs at once.
 */
public final class Starts {
    private Starts() {}

    /** The placement decision for a VM that should run. */
    public sealed interface Answer {
        /** The VM goes to the chosen node. */
        record Place(Choice.Chosen choice) implements Answer {}

        /** A node is already running the VM and becomes its owner. */
        record Stay(Whereabouts.Runs where) implements Answer {}

        /** The VM must wait. The reason begins with {@code waiting}. */
        record Waits(Cause cause, String why) implements Answer {}
    }

    /** Assigns every VM that should run but has no owner, or marks it failed after too many failures. */
    public static void whatShouldRun(Round round) {
        if (NodeStates.isSettling(round.view())) {
            return;
        }
        List<VmRecord> waiting = round.vms().unsettled().stream()
                .filter(vm ->
                        vm.phase() instanceof Phase.Stopped && vm.desired() == DesiredState.RUNNING && !vm.failed())
                .toList();
        for (VmRecord vm : MoveOrder.of(round, waiting)) {
            if (FailureHistory.areTooMany(vm, round.view())) {
                giveUp(round, vm);
                continue;
            }
            Answer answer = answer(round, vm);
            if (answer instanceof Answer.Place place) {
                assign(round, vm, place.choice());
            } else if (answer instanceof Answer.Stay stay) {
                NodeId node = stay.where().node();
                round.put(
                        ownedBy(vm, stay.where()),
                        Set.of(node),
                        operationOn(
                                round,
                                vm,
                                Reason.of(
                                        Severity.INFO,
                                        EventKind.VM_ASSIGNED,
                                        vm.id(),
                                        vm.has(OutsideAct.Kind.TAKEN_AWAY)
                                                ? OutsideAct.followed("moved to", node)
                                                : "is assigned to " + node + " (it runs there already)")));
            }
        }
    }

    /**
     * Makes the node that is running a VM its owner. From this record on, no other node may take the VM unless the
     * owner is proved gone. Valid only if the node's record is unchanged.
     */
    public static VmRecord ownedBy(VmRecord vm, Whereabouts.Runs where) {
        return vm.foundOn(where.node(), where.incarnation());
    }

    private static void giveUp(Round round, VmRecord vm) {
        round.put(
                vm.givenUp(GiveUps.decide(vm, round.view())),
                operationOn(
                        round,
                        vm,
                        Reason.of(
                                Severity.ERROR,
                                EventKind.VM_GIVEN_UP,
                                vm.id(),
                                "is no longer restarted after " + FailureHistory.history(vm, round.view()))));
    }

    private static Reason operationOn(Round round, VmRecord vm, Reason reason) {
        Optional<OperationId> operation = round.operationOn(vm.id()).map(Operation::id);
        return operation.map(reason::in).orElse(reason);
    }

    /** Assigns an ownerless VM at once, if nothing keeps it from starting on the host that is reserved for it. */
    public static void assignReserved(Round round, VmRecord vm) {
        if (answer(round, vm) instanceof Answer.Place place
                && round.reserved(vm.id()).equals(Optional.of(place.choice().target()))) {
            assign(round, vm, place.choice());
        }
    }

    /** Returns where an ownerless VM that should run goes now, or what it is waiting for. */
    public static Answer answer(Round round, VmRecord vm) {
        Optional<Answer> plannedFailover = vm.replica()
                .planned()
                .filter(PlannedFailover::keepsVmOff)
                .map(planned -> new Answer.Waits(
                        Cause.PLANNED_FAILOVER, WaitReasons.forPlannedFailover(round.view(), vm, planned)));
        if (vm.replica().isFailoverPending()) {
            return plannedFailover.orElseGet(
                    () -> new Answer.Waits(Cause.REPLICA_FAILOVER, Replicas.pendingFailover(round.view(), vm)));
        } else if (ReplicaRules.isBeingReleased(round, vm.id())) {
            return new Answer.Waits(Cause.REPLICA_FAILOVER, "waiting for its failover to its replica");
        }
        Optional<NodeId> last = vm.phase().node();
        Whereabouts found = Whereabouts.of(round.view(), vm.spec(), last);
        if (found instanceof Whereabouts.Runs runs) {
            return Whereabouts.isFoundTwice(round.view(), vm, runs.node())
                    ? new Answer.Waits(
                            Cause.OUTSIDE_ACT,
                            "waiting for you to remove a copy: it runs on " + runs.node()
                                    + ", and is also on another host")
                    : new Answer.Stay(runs);
        } else if (plannedFailover.isPresent() && !vm.isBlockedByCopy()) {
            return plannedFailover.get();
        } else if (found.isUnsure()) {
            return new Answer.Waits(Cause.WHEREABOUTS_UNKNOWN, "waiting to know where it runs: " + found.text());
        }
        Optional<NodeId> behind = last.filter(node -> isBehind(round.view(), vm.id(), node));
        if (behind.isPresent()) {
            // The owner recorded the VM as off. Either its last report is older, or someone started the VM manually.
            return new Answer.Waits(
                    Cause.WHEREABOUTS_UNKNOWN, "waiting for " + behind.get() + " to confirm that the VM is off");
        }
        if (vm.has(OutsideAct.Kind.TAKEN_AWAY) && !vm.isBlockedByCopy()) {
            return new Answer.Waits(Cause.OUTSIDE_ACT, whileMissing(vm));
        }
        Set<StartBlocker> overridden = StartPolicy.isAskedFor(round, vm.id())
                ? Set.of(StartBlocker.DISARMED, StartBlocker.NO_AUTO_START)
                : Set.of();
        Optional<Answer.Waits> blocked =
                StartBlockers.firstWait(round, vm, overridden).map(wait -> new Answer.Waits(wait.cause(), wait.why()));
        if (blocked.isPresent()) {
            return blocked.get();
        }
        return forCopies(round.view(), vm)
                .or(() -> ShutdownRules.awaited(round, vm).map(why -> new Answer.Waits(Cause.HOST_OUT_OF_SERVICE, why)))
                .orElseGet(() -> place(round, vm));
    }

    /** Returns the wait for a host whose copy may have taken the VM's place. */
    private static Optional<Answer> forCopies(ClusterView view, VmRecord vm) {
        if (vm.otherCopies().isEmpty()) {
            return Optional.empty();
        }
        return CopyStates.awaitedHost(view, vm)
                .filter(node -> vm.copyOn(node).isPresent())
                .<Answer>map(node -> new Answer.Waits(
                        Cause.WHEREABOUTS_UNKNOWN, "waiting for " + node + " to report whether its copy is running"))
                .or(() -> UnheardReplicas.awaited(view, vm)
                        .map(node -> new Answer.Waits(Cause.POSSIBLE_OLD_COPY, UnheardReplicas.waitingFor(node, vm))));
    }

    /** Returns whether a VM has no owner, would start if it had room, and has no memory kept for it. */
    public static boolean isDue(Round round, VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                && vm.spec().isProtected()
                && StartPolicy.startsByItself(round, vm)
                && (round.isEnabled() || StartPolicy.isAskedFor(round, vm.id()))
                && round.memoryKept(vm.id()).isEmpty();
    }

    /** Returns whether a VM that is due is known to be off, and does not wait for its host. */
    public static boolean isFree(Round round, VmRecord vm) {
        return Whereabouts.of(round.view(), vm.id(), vm.phase().node()) instanceof Whereabouts.Off
                && ShutdownRules.awaited(round, vm).isEmpty();
    }

    private static boolean isBehind(ClusterView view, VmId vm, NodeId node) {
        NodeView known = view.nodes().get(node);
        return known != null
                && !NodeStates.isGone(known.record())
                && NodeStates.isHeard(known, view.now())
                && Reports.isRunningOn(view, vm, node);
    }

    private static String whileMissing(VmRecord vm) {
        return "waiting to be found: somebody has moved or removed it from "
                + vm.outsideAct().orElseThrow().node();
    }

    private static Answer place(Round round, VmRecord vm) {
        Optional<NodeId> restartHost = StartPolicy.restartHost(round, vm);
        if (restartHost.isPresent()) {
            // It has just run there, even if the host is too full to be chosen for a new VM.
            return new Answer.Place(new Choice.Chosen(restartHost.get(), "it is restarted there"));
        }
        Optional<NodeId> home = StartPolicy.onlyHost(round, vm);
        if (home.isPresent()) {
            Choice choice = Destinations.toStart(round, vm, Set.of(), home);
            return choice instanceof Choice.Nowhere nowhere
                            && Destinations.lastResort(round, vm, home).isEmpty()
                    ? new Answer.Waits(
                            Cause.HOST_OUT_OF_SERVICE,
                            "waiting for its host, because it is not highly available: " + nowhere.text())
                    : new Answer.Place(new Choice.Chosen(home.get(), "it is never restarted elsewhere"));
        }
        Optional<NodeId> intended = keeperAfterGiveBack(vm)
                .or(() -> round.memoryKept(vm.id()))
                .or(() -> ShutdownRules.firstChoice(round, vm))
                .filter(node -> !vm.savedState().refusedBy().contains(node));
        Answer answer = round.unreserved(vm.id(), () -> place(round, vm, intended));
        // A start that was asked for may have waited for a dependency, and is no failure that the spare room is for.
        boolean isRequested = intended.isEmpty()
                && round.operationOn(vm.id())
                        .filter(operation -> operation.kind() == OperationKind.START)
                        .isPresent();
        return isRequested && answer instanceof Answer.Place first
                ? new Answer.Place(SpareCapacity.sparing(round, vm, first.choice()))
                : answer;
    }

    private static Answer place(Round round, VmRecord vm, Optional<NodeId> intended) {
        Choice choice = choose(round, vm, intended);
        if (choice instanceof Choice.Chosen chosen) {
            boolean isPlanned = round.reserved(vm.id()).equals(Optional.of(chosen.target()));
            return new Answer.Place(isPlanned ? new Choice.Chosen(chosen.target(), Destinations.RESERVED) : chosen);
        }

        Optional<Choice.Chosen> ailing =
                MovePlanner.isRoomComing(round, vm.id()) || NodeStates.isGathering(round.view())
                        ? Optional.empty()
                        : Destinations.lastResort(round, vm, Optional.empty());
        if (ailing.isPresent()) {
            return new Answer.Place(ailing.get());
        }

        return WaitReasons.forOwner(round.view(), vm)
                .map(why -> new Answer.Waits(Cause.NO_POSSIBLE_OWNER, why))
                .orElseGet(() -> new Answer.Waits(
                        Cause.NO_CAPACITY, "waiting for capacity: " + ((Choice.Nowhere) choice).text()));
    }

    /** Returns the wait message for a node whose start slots are all in use. */
    public static String forSlot(ClusterView view, NodeId node) {
        int most = view.settings().failover().startsPerNode();
        return "waiting for a slot: " + most + " of " + most + " start slots are in use on " + node;
    }

    private static Choice choose(Round round, VmRecord vm, Optional<NodeId> intended) {
        Choice choice = Destinations.toStart(round, vm, Set.of(), intended);
        if (intended.isEmpty() || choice instanceof Choice.Chosen) {
            return choice;
        }
        // Starting elsewhere is better than not starting, even if an operator chose that node.
        Set<NodeId> avoided = MovePlanner.isRoomComing(round, vm.id())
                ? Set.copyOf(StaleRegistrations.nodes(round.view(), vm))
                : Set.of();
        return Destinations.toStart(round, vm, avoided, Optional.empty());
    }

    /** Returns the record assigned to a node. That node does not wait for saved memory on a host that is gone. */
    public static VmRecord assigned(ClusterView view, VmRecord vm, NodeId owner) {
        return (isKeeperGone(view, vm) ? vm.withMemoryLost() : vm).assignedTo(owner);
    }

    /** Returns whether the host that has the VM's saved memory will not hand it over. */
    public static boolean isKeeperGone(ClusterView view, VmRecord vm) {
        return vm.savedState()
                .keeper()
                .filter(keeper -> view.node(keeper)
                        .map(NodeView::record)
                        .filter(Starts::mayHandOver)
                        .isEmpty())
                .isPresent();
    }

    private static boolean mayHandOver(NodeRecord host) {
        return !NodeStates.isGone(host) || (host.expectedBack().isPresent() && host.mode() != NodeMode.LEAVING);
    }

    /** Returns the host that still has the saved memory of a VM which another host has given back. */
    private static Optional<NodeId> keeperAfterGiveBack(VmRecord vm) {
        return vm.savedState().keeper().filter(keeper -> !vm.phase().node().equals(Optional.of(keeper)));
    }

    static void assign(Round round, VmRecord vm, Choice.Chosen chosen) {
        Reason reason = Reason.of(
                Severity.INFO,
                EventKind.VM_ASSIGNED,
                vm.id(),
                "is assigned to " + chosen.target() + " (" + chosen.why() + ")");
        VmRecord assigned = assigned(round.view(), vm, chosen.target());
        boolean isBack = vm.drainedFrom().equals(Optional.of(chosen.target()));
        round.put(isBack ? assigned.withDrainedFrom(Optional.empty()) : assigned, operationOn(round, vm, reason));
    }

    /**
     * Reassigns unclaimed VMs whose node no longer accepts VMs or is starting them too slowly. An unclaimed VM has no
     * owner yet, so no proof is needed.
     */
    public static void reassignUnclaimed(Round round) {
        if (NodeStates.isSettling(round.view()) || !round.isEnabled()) {
            return;
        }
        for (VmRecord vm : round.vms().unsettled()) {
            if (vm.phase() instanceof Phase.Assigned assigned && !wasAssignedNow(round, vm.id())) {
                reassignUnclaimed(round, vm, assigned.owner());
            }
        }
    }

    private static void reassignUnclaimed(Round round, VmRecord vm, NodeId owner) {
        ClusterView view = round.view();
        if (view.isUnreadable(owner) || !vm.spec().isProtected()) {
            return;
        }
        NodeView known = view.nodes().get(owner);
        Optional<String> closed = known == null ? Optional.of("is unknown") : NodeStates.closed(known, view);
        if (closed.isPresent()) {
            reassign(round, vm, owner, Set.of(), closed.get() + " and had not begun to start it");
        } else if (isOverdue(vm, view)) {
            Set<NodeId> barred = round.behind();
            barred.addAll(round.busy());
            reassign(
                    round,
                    vm,
                    owner,
                    barred,
                    "has had no free start slot for it for " + FailoverPolicy.START_TIMEOUT.toSeconds() + " s");
        }
    }

    /** Returns whether the VM has waited so long for its start that another node may be faster. */
    private static boolean isOverdue(VmRecord vm, ClusterView view) {
        Instant since = view.findings().startingSince().get(vm.id());
        return since != null && !since.isAfter(view.now().minus(FailoverPolicy.START_TIMEOUT));
    }

    private static void reassign(Round round, VmRecord vm, NodeId owner, Set<NodeId> barred, String why) {
        // Earlier releases have assigned a running VM to its host, which may run it unclaimed.
        if (!(Whereabouts.of(round.view(), vm.id(), Optional.empty()) instanceof Whereabouts.Off)) {
            return;
        }
        if (StartOrder.awaited(round, vm.spec()).isPresent()) {
            // A VM that it starts after has gone down since, so it waits for that one again.
            round.put(
                    vm.stopped(owner),
                    Reason.of(Severity.INFO, EventKind.VM, vm.id(), "is taken from " + owner + ", which " + why));
            return;
        }
        Set<NodeId> others = new HashSet<>(barred);
        others.add(owner);
        if (Destinations.toStart(round, vm, others, Optional.empty()) instanceof Choice.Chosen chosen) {
            round.put(
                    assigned(round.view(), vm, chosen.target()),
                    Reason.of(
                            Severity.INFO,
                            EventKind.VM_ASSIGNED,
                            vm.id(),
                            "is assigned to " + chosen.target() + " instead of " + owner + ", which " + why));
        }
    }

    private static boolean wasAssignedNow(Round round, VmId vm) {
        VmRecord before = round.view().vms().get(vm);
        return before == null || !(before.phase() instanceof Phase.Assigned);
    }
}
