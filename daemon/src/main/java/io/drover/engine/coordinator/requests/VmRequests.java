package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.failover.SilentHost;
import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.RuleRepair;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.UnheardReplicas;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LeaseState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Handles VM requests: remove, start and stop. */
final class VmRequests {
    private VmRequests() {}

    static Verdict remove(ClusterView view, Request.RemoveVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        Optional<Operation> busy = new Round(view).operationOn(request.vm());
        // A copy that is left prepared for a planned failover cannot start.
        boolean failsOver = found.get().replica().underWay().isPresent()
                && found.get()
                        .phase()
                        .node()
                        .filter(host -> Reports.isHeard(view, host))
                        .isPresent();
        if (busy.isPresent() || failsOver || found.get().phase() instanceof Phase.Migrating) {
            return Verdicts.refused(
                    "VM '" + request.vm() + "' is not removed",
                    busy.map(operation -> "operation " + operation.id() + " is working on it")
                            .orElse("it is moving to another node"),
                    Remedy.of("wait for the move to finish")
                            .or(Remedy.of("cancel it", ActionKind.CANCEL_MOVE, request.vm())));
        }
        Optional<String> hindrance =
                unsettled(view, found.get()).flatMap(owner -> hindrance(view, owner, request.vm()));
        if (hindrance.isPresent()) {
            return Verdicts.refused(
                    "VM '" + request.vm() + "' is not removed",
                    hindrance.get(),
                    Remedy.of("try again in a few seconds"),
                    Remedy.of("if it does not start, stop it first", ActionKind.STOP_VM, request.vm()));
        }
        List<Proposal.Put> puts = new ArrayList<>();
        // A role would be discovered again at once, with a gap in its uptime.
        boolean staysMonitored = found.get().spec().isRole() && isListedAsRole(view, request.vm());
        if (staysMonitored) {
            puts.add(new Proposal.Put.Vm(found.get().withSpec(found.get().spec().asDiscovered())));
        } else {
            puts.add(new Proposal.Put.ForgetVm(request.vm()));
            ofOwner(view, found.get()).ifPresent(puts::add);
        }
        String outcome = staysMonitored
                ? "is removed with its settings, and stays monitored as a role"
                : "is removed from the cluster; its guest is left as it is";
        List<Reason> reasons = new ArrayList<>(List.of(Reason.of(
                Severity.INFO, EventKind.VM_REMOVED, request.vm(), outcome + Verdicts.because(request.context()))));
        leaveRules(view.settings(), request.vm(), puts, reasons);
        reasons.replaceAll(reason -> reason.by(request.context().actor()));
        return new Verdict.Accepted(new Proposal(Optional.empty(), puts, reasons), Optional.empty(), Plan.EMPTY);
    }

    private static boolean isListedAsRole(ClusterView view, VmId vm) {
        return view.nodes().values().stream()
                .flatMap(host -> WindowsClusters.answerOf(host, view).stream())
                .flatMap(cluster -> cluster.roles().stream())
                .anyMatch(role -> role.vm().equals(vm));
    }

    /** Otherwise a later VM of the same name would inherit the rules. */
    private static void leaveRules(ClusterSettings settings, VmId vm, List<Proposal.Put> puts, List<Reason> reasons) {
        List<AffinityRule> rules = new ArrayList<>();
        for (AffinityRule rule : settings.rules()) {
            Optional<AffinityRule> rest = rule.without(vm);
            rest.ifPresent(rules::add);
            if (rule.vms().contains(vm)) {
                String text = "leaves rule '" + rule.name() + "'"
                        + (rest.isEmpty() ? " (" + rule.text() + "), which is removed with it" : "");
                reasons.add(Reason.of(Severity.INFO, EventKind.SETTINGS_CHANGED, vm, text));
            }
        }
        if (!rules.equals(settings.rules())) {
            puts.add(new Proposal.Put.Settings(settings.withRules(rules)));
        }
    }

    /**
     * Returns the VM's owner if it does not report the VM running. The owner may be starting the VM or may have paused
     * it to self-fence, and only the record would show that. Without it, the VM could be added again and started
     * elsewhere before the guest appears, or stay paused forever.
     */
    static Optional<NodeView> unsettled(ClusterView view, VmRecord vm) {
        boolean isLeftAlone = vm.spec().isWatched() || vm.isParked() || vm.has(OutsideAct.Kind.SAVED);
        return vm.phase() instanceof Phase.Placed placed && !isLeftAlone
                ? view.node(placed.owner())
                        .filter(node -> !NodeStates.isGone(node.record()))
                        .filter(node -> !Reports.isRunningOn(view, vm.id(), node.id()))
                : Optional.empty();
    }

    /** Returns why an unsettled VM cannot be removed. Empty if its owner is unreachable or an operator paused it. */
    private static Optional<String> hindrance(ClusterView view, NodeView owner, VmId vm) {
        boolean isPaused = Reports.guest(view, vm, owner.id())
                .filter(guest -> guest.state() == GuestState.PAUSED)
                .isPresent();
        boolean isLeaseHeld = owner.report()
                .filter(report -> report.lease().state() == LeaseState.HELD)
                .isPresent();
        if (!NodeStates.isHeard(owner, view.now()) || (isPaused && isLeaseHeld)) {
            return Optional.empty();
        }
        return Optional.of(
                isPaused
                        ? "node " + owner.id() + " keeps it paused or saved until the node regains its lease"
                        : "it is being started or stopped on node " + owner.id());
    }

    /**
     * Notes the removed VM as unmanaged in its owner's record, because it may keep running without a lease. An owner
     * that seems gone may have rejoined and be starting the VM, so its record must be unchanged.
     */
    private static Optional<Proposal.Put> ofOwner(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                ? view.node(placed.owner())
                        .map(node -> ownerToNote(view, vm).isPresent()
                                ? new Proposal.Put.Node(node.record()
                                        .withUnmanaged(node.record().unmanaged().with(vm.id())))
                                : new Proposal.Put.Unchanged(node.id()))
                : Optional.empty();
    }

    /** Returns the VM's owner, if that may keep running the VM after its removal, and its record does not say so yet. */
    static Optional<NodeId> ownerToNote(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                ? view.node(placed.owner())
                        .filter(node -> mayKeepRunning(view, vm, node)
                                && !node.record().unmanaged().vms().contains(vm.id()))
                        .map(NodeView::id)
                : Optional.empty();
    }

    private static boolean mayKeepRunning(ClusterView view, VmRecord vm, NodeView owner) {
        return vm.spec().isUnleased()
                ? !owner.record().isConfirmedOff()
                : !NodeStates.isGone(owner.record()) || new SilentHost(view, owner).mayStillRun(vm);
    }

    static Verdict start(ClusterView view, Request.StartVm request) {
        Optional<VmRecord> known = view.vm(request.vm());
        if (known.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = known.get();
        String what = "VM '" + vm.id() + "' is not started";
        Optional<Verdict> untouchable =
                ProtectionLevels.unlessManaged(what, vm.spec()).or(() -> Verdicts.unlessRunning(view, what));
        if (vm.isParked()) {
            NodeId host = vm.phase().node().orElseThrow();
            return Verdicts.refused(
                    what, "the drain of " + host + " has saved it", Remedy.of(ActionKind.RESUME_NODE, host));
        }
        if (untouchable.isPresent()) {
            return untouchable.get();
        }
        if (vm.isBlockedByCopy()) {
            Obstacle conflict = Obstacles.conflictingCopy(vm);
            return Verdicts.refused(what, conflict.why(), conflict.remedy());
        }
        if (vm.replica().isFailoverPending()) {
            return Verdicts.refused(
                    what, "it is " + Replicas.pendingFailover(view, vm), Remedy.of(ActionKind.SHOW_VM, vm.id()));
        }
        boolean isAtRest = vm.phase() instanceof Phase.Stopped
                || vm.has(OutsideAct.Kind.SAVED)
                || FailureHistory.awaitsDiscard(vm, view)
                || UnheardReplicas.awaited(view, vm).isPresent();
        if (vm.desired() == DesiredState.RUNNING && !vm.failed() && !isAtRest) {
            return Reports.isResumable(view, vm) && vm.stopRequest().isEmpty()
                    ? resume(view, vm, request.context())
                    : refuseOwned(view, vm, what);
        }
        Round round = new Round(view);
        cancelOthers(round, vm);
        VmRecord wanted = UnheardReplicas.overruled(view, vm.failed() ? vm.forgiven() : vm)
                .withDesired(DesiredState.RUNNING);
        if (!vm.savedState().refusedBy().isEmpty()) {
            wanted = wanted.withSavedState(vm.savedState().withoutRefusals());
        }
        if (wanted.outsideAct().isPresent()) {
            wanted = wanted.withoutOutsideAct();
        }
        if (wanted.stopRequest().isPresent()) {
            wanted = wanted.withoutStopRequest();
        }
        Set<NodeId> standsOn = Set.of();
        String where = "";
        if (vm.phase() instanceof Phase.Stopped stopped) {
            Whereabouts found = Whereabouts.of(view, vm.spec(), stopped.lastOwner());
            if (found.isUnsure()) {
                return Verdicts.refused(
                        what, found.text(), Remedy.of("try again in a few seconds"), Remedy.of(ActionKind.LIST_NODES));
            }
            Choice choice = place(round, wanted, stopped.lastOwner());
            if (found instanceof Whereabouts.Runs runs) {
                wanted = Starts.ownedBy(wanted, runs);
                standsOn = Set.of(runs.node());
            } else if (choice instanceof Choice.Chosen first) {
                Choice.Chosen chosen = vm.spec().isProtected() ? SpareCapacity.sparing(round, wanted, first) : first;
                Optional<Verdict> refusal = Verdicts.unlessSpare(view, what, wanted, chosen.target());
                if (refusal.isPresent()) {
                    return refusal.get();
                }
                if (StartOrder.awaited(round, vm.spec()).isEmpty()) {
                    wanted = Starts.assigned(view, wanted, chosen.target());
                    where = " on " + chosen.target() + " (" + chosen.why() + ")";
                }
            } else if (!RuleRepair.makesRoom(view, wanted)
                    && !mayRemoveStaleRegistration(vm, (Choice.Nowhere) choice)
                    && !Verdicts.makesRoom(round, vm.spec())
                    && Destinations.lastResort(round, wanted, Optional.empty()).isEmpty()) {
                Choice.Nowhere nowhere = (Choice.Nowhere) choice;
                return Verdicts.refused(
                        what, "no node can take it: " + nowhere.text(), Remedies.of(view, vm.spec(), nowhere));
            }
        }
        Operation operation = operation(view, OperationKind.START, vm, request.context(), Optional.empty())
                .withSteps(List.of(OperationStep.waiting(vm.id(), MoveKind.RESTART, Optional.empty(), "starting")));
        round.put(wanted, standsOn, reason(operation, "is started as requested" + where));
        round.put(operation);
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }

    private static Verdict resume(ClusterView view, VmRecord vm, Request.Context context) {
        Round round = new Round(view);
        cancelOthers(round, vm);
        Operation operation = operation(view, OperationKind.START, vm, context, Optional.empty())
                .withSteps(List.of(OperationStep.waiting(vm.id(), MoveKind.LIVE, Optional.empty(), "starting")));
        round.put(operation, reason(operation, "is resumed as requested"));
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }

    /** Says why a start would change nothing for a VM that has an owner and should run already. */
    private static Verdict refuseOwned(ClusterView view, VmRecord vm, String what) {
        NodeId owner = vm.phase().node().orElseThrow();
        Remedy explain = Remedy.of(ActionKind.EXPLAIN_VM, vm.id());
        if (view.node(owner).filter(node -> NodeStates.isInContact(node, view)).isEmpty()) {
            return Verdicts.refused(
                    what,
                    "its host " + owner + " does not answer, and still owns it",
                    explain,
                    Remedy.of(ActionKind.SHOW_NODE, owner));
        }
        return Reports.guest(view, vm.id(), owner)
                .filter(guest -> guest.state() == GuestState.PAUSED
                        && vm.phase() instanceof Phase.Placed
                        && vm.stopRequest().isEmpty())
                .map(guest -> Verdicts.refused(
                        what,
                        "it stays paused until " + owner
                                + (guest.vitals() == Vitals.STALLED ? " reaches its storage" : " regains its lease"),
                        explain))
                .orElseGet(() ->
                        Verdicts.refused(what, "it runs or is being started", Remedy.of(ActionKind.SHOW_VM, vm.id())));
    }

    /** Chooses a node for a stopped VM: its last one, unless it prefers others or does not fit there. */
    private static Choice place(Round round, VmRecord vm, Optional<NodeId> last) {
        if (last.filter(node -> Reports.isRunningOn(round.view(), vm.id(), node))
                .isPresent()) {
            return new Choice.Chosen(last.get(), "it runs there already");
        }
        List<NodeId> preferred = vm.spec().preferredOwners();
        Optional<NodeId> home = last.filter(node -> preferred.isEmpty() || preferred.contains(node));
        return home.isPresent() && Destinations.toStart(round, vm, Set.of(), home) instanceof Choice.Chosen chosen
                ? new Choice.Chosen(chosen.target(), "its last host")
                : Destinations.toStart(round, vm, Set.of(), Optional.empty());
    }

    /** A host does more to remove a stale registration once the VM waits for a host, so the start is worth a try. */
    private static boolean mayRemoveStaleRegistration(VmRecord vm, Choice.Nowhere nowhere) {
        return vm.spec().isProtected()
                && nowhere.refusals().stream().anyMatch(refusal -> refusal.kind() == ObstacleKind.STALE_REGISTRATION);
    }

    /** Returns the host that has the saved state of a VM which no host has claimed or runs. */
    private static Optional<NodeView> savedWithoutOwner(ClusterView view, VmRecord vm) {
        return Reports.savedOn(view, vm)
                .filter(host -> !(vm.phase() instanceof Phase.Placed)
                        && Whereabouts.of(view, vm.id(), Optional.of(host.id())) instanceof Whereabouts.Off);
    }

    static Verdict stop(ClusterView view, Request.StopVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = found.get();
        String what = "VM '" + vm.id() + "' is not stopped";
        Optional<Verdict> untouchable = ProtectionLevels.unlessManaged(what, vm.spec());
        if (untouchable.isPresent()) {
            return untouchable.get();
        }
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Verdicts.refused(
                    what,
                    "it is moving from " + migrating.source() + " to " + migrating.target(),
                    Remedy.of("wait for the move to finish")
                            .or(Remedy.of("cancel it", ActionKind.CANCEL_MOVE, vm.id())));
        }
        Set<NodeId> standsOn = Set.of();
        Optional<NodeView> savedOn = request.turnOff() ? savedWithoutOwner(view, vm) : Optional.empty();
        if (savedOn.isPresent()) {
            // Only an owner may discard the saved state.
            NodeView host = savedOn.get();
            vm = vm.assignedTo(host.id()).claimedBy(host.id(), host.record().incarnation());
            standsOn = Set.of(host.id());
        } else if (vm.phase() instanceof Phase.Stopped
                && vm.desired() == DesiredState.OFF
                && !vm.has(OutsideAct.Kind.SHUT_DOWN)) {
            if (!(Whereabouts.of(view, vm.spec(), Optional.empty()) instanceof Whereabouts.Runs runs)) {
                return Verdicts.refused(what, "it is off", Remedy.of(ActionKind.SHOW_VM, vm.id()));
            }
            // An operator started it there manually, or a start took effect long after it was requested.
            vm = Starts.ownedBy(vm, runs);
            standsOn = Set.of(runs.node());
        }
        Round round = new Round(view);
        cancelOthers(round, vm);
        Operation operation = operation(view, OperationKind.STOP, vm, request.context(), Optional.empty())
                .withSteps(List.of(OperationStep.waiting(
                        vm.id(), MoveKind.RESTART, vm.phase().node(), "stopping")));
        VmRecord unwanted =
                (vm.has(OutsideAct.Kind.SHUT_DOWN) ? vm.withoutOutsideAct() : vm).withDesired(DesiredState.OFF);
        if (request.turnOff() && vm.savedState().saver() == SavedState.Saver.PERSON) {
            // If no host has the VM registered, the next one that imports it may discard the state.
            unwanted = unwanted.withSavedState(SavedState.UNKNOWN);
        } else if (request.turnOff() && vm.savedState().keeper().isPresent()) {
            unwanted = unwanted.withSavedState(vm.savedState().unkept());
        }
        VmRecord next = unwanted;
        if (vm.phase() instanceof Phase.Assigned assigned) {
            // An unclaimed VM is not running, so the coordinator can take it back directly.
            next = unwanted.stopped(assigned.owner());
        } else if (vm.phase() instanceof Phase.Placed) {
            next = unwanted.withStopRequest(StopRequest.of(operation.id(), request.turnOff()));
        }
        round.put(
                next,
                standsOn,
                reason(operation, request.turnOff() ? "is turned off as requested" : "is shut down as requested"));
        round.put(operation);
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }

    /** A start cancels a stop in progress, and vice versa. Steps of node operations end on their own. */
    static void cancelOthers(Round round, VmRecord vm) {
        round.operationOn(vm.id())
                .filter(operation -> operation.vm().isPresent())
                .ifPresent(operation -> round.put(operation.cancelling()));
    }

    static Operation operation(
            ClusterView view, OperationKind kind, VmRecord vm, Request.Context context, Optional<NodeId> target) {
        return Operation.begun(OperationHistory.nextOperation(view), kind, Purpose.REQUEST, view.now())
                .vm(vm.id())
                .actor(context.actor())
                .reason(context.reason())
                .target(target)
                .requestId(context.requestId())
                .build();
    }

    /** Returns the event for an operation on one VM, with the operator's reason. */
    static Reason reason(Operation operation, String text) {
        String because = operation.reason().isBlank() ? "" : ": " + operation.reason();
        return Reason.of(Severity.INFO, EventKind.VM, operation.vm().orElseThrow(), text + because)
                .in(operation.id())
                .by(operation.actor());
    }
}
