package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.engine.placement.Choice;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Handles requests to add a VM to the cluster. A VM that is already running is owned by its node from the first record.
 * A VM that may be running on an unreachable node is refused, unless an operator confirms that it is not.
 */
final class VmAdditions {
    /** Exceeds the milliseconds in any epoch shorter than 31 years. */
    private static final long GENERATIONS_PER_EPOCH = 1_000_000_000_000L;

    private VmAdditions() {}

    static Verdict add(ClusterView view, Request.AddVm request) {
        VmId id = request.spec().id();
        String what = notAdded(id);
        Optional<VmRecord> role = discovered(view, request.spec());
        if (role.isPresent()) {
            return mistake(view, request).orElseGet(() -> addRole(view, request, role.get()));
        }
        Optional<Verdict> mistake = mistake(view, request)
                .or(() -> misnamed(view, request)
                        .map(found -> Verdicts.refused(what, found.text(), "try again once that node answers")));
        if (mistake.isPresent()) {
            return mistake.get();
        }
        Whereabouts found = whereabouts(view, request);
        if (found instanceof Whereabouts.Runs runs) {
            if (request.desired() == DesiredState.OFF) {
                return Verdicts.refused(
                        RefusalCode.VM_RUNS,
                        what,
                        "it is to be off, and runs on " + runs.node(),
                        Remedy.of("shut it down there first"),
                        Remedy.of(
                                "or add it as running, and stop it afterwards, with",
                                Action.repeat(ActionOption.STATE, "running")));
            }
            // Without a record, a host cannot tell a restored copy from the VM that the request describes.
            Optional<NodeId> original = home(view, request.spec())
                    .map(NodeView::id)
                    .filter(node -> !node.equals(runs.node()) && Reports.isRunningOn(view, id, node));
            if (original.isPresent()) {
                return Verdicts.refused(
                        what,
                        "it runs on " + original.get() + ", and a copy of it runs on " + runs.node(),
                        "turn one of them off, and try again");
            }
            String state = switch (Reports.guest(view, id, runs.node())
                    .map(GuestReport::state)
                    .orElse(GuestState.RUNNING)) {
                case SAVED -> "it is saved there, and stays saved until it is started";
                case PAUSED -> "it is paused there, and stays paused until somebody resumes it";
                default -> "it runs there already";
            };
            return accepted(
                    new Round(view),
                    adopted(view, first(view, request), runs),
                    Set.of(runs.node()),
                    request,
                    "is added and assigned to " + runs.node() + " (" + state + ")");
        }
        boolean isConfirmed = found instanceof Whereabouts.Unsure && request.isConfirmedOff();
        if (isConfirmed && request.context().reason().isBlank()) {
            return new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    what,
                    "no reason is given (expected: how you made sure that no host runs it)",
                    Remedy.of("give one with", Action.repeat(ActionOption.CONFIRMED_OFF))));
        } else if (found instanceof Whereabouts.RunsUnheld held) {
            return Verdicts.refused(what, found.text(), remedy(view, id, held.node()));
        } else if (found.isUnsure() && !isConfirmed) {
            return Verdicts.refused(
                    what,
                    found.text(),
                    Remedy.of("try again once that node answers"),
                    Remedy.of(
                            "if you have made sure that no host runs it, add",
                            Action.repeat(ActionOption.CONFIRMED_OFF)),
                    Remedy.of("if that node is off, for all its VMs at once", ActionKind.CONFIRM_DEAD));
        }
        if (!id.isPlain()
                && !isConfirmed
                && !(Whereabouts.of(view, id.plain(), Optional.empty()) instanceof Whereabouts.Off)) {
            // QEMU knows a guest by this alias.
            return Verdicts.refused(
                    what,
                    "a node may run it under the name " + id.plain(),
                    "try again once the status shows all nodes as up");
        }
        return addOff(view, request, what, isConfirmed);
    }

    /** Returns the record of the role that nobody has added, if a request to add a VM means that role. */
    static Optional<VmRecord> discovered(ClusterView view, VmSpec asked) {
        return view.vm(asked.id())
                .filter(vm -> vm.spec().isDiscovered() && vm.spec().mayBe(asked.hypervisorId()));
    }

    /**
     * Gives a discovered role the settings of a request, and keeps those for which the request has only the default. The
     * VM counts as a role while the record or the request says so, so Drover never manages it beside Windows.
     */
    private static Verdict addRole(ClusterView view, Request.AddVm request, VmRecord role) {
        VmSpec known = role.spec();
        VmSpec asked = request.spec();
        boolean isDescribedAsRole = known.isRole() && known.traits().isKnown();
        VmSpec hardware = asked.isRole() && !isDescribedAsRole ? asked.knownAs(known.hypervisorId(), "") : known;
        Map<String, Object> choices = known.choicesAsRole();
        choices.putAll(asked.choicesAsRole());
        VmSpec spec = VmSpec.SETTINGS
                .with(hardware, choices)
                .withProtectionLevelProvisional(asked.isProtectionLevelProvisional())
                .withIsDiscovered(asked.isDiscovered());
        return accepted(
                new Round(view),
                role.withSpec(ProtectionLevels.changed(spec)).withMissingSince(Optional.empty()),
                Set.of(),
                request,
                "is added (it was monitored already)");
    }

    private static String notAdded(VmId id) {
        return "VM '" + id + "' is not added";
    }

    /** Returns a refusal that does not depend on where the guest runs. */
    private static Optional<Verdict> mistake(ClusterView view, Request.AddVm request) {
        VmId id = request.spec().id();
        String what = notAdded(id);
        boolean isNew = discovered(view, request.spec()).isEmpty();
        return namesake(view, id)
                .filter(_ -> isNew)
                .map(known -> Verdicts.refused(
                        RefusalCode.VM_EXISTS,
                        what,
                        "the cluster has a VM of that name",
                        Remedy.of(ActionKind.SHOW_VM, known)))
                .or(() -> view.vms()
                        .withIdentifier(request.spec().hypervisorId())
                        .filter(_ -> isNew)
                        .map(twin -> Verdicts.refused(
                                what,
                                "it has the GUID of VM " + twin.id() + ", and no host can have both",
                                "if it is a copy that you need, import it in Hyper-V with a new GUID")))
                .or(() -> Verdicts.unlessOrderly(view, what, request.spec()))
                .or(() -> ReplicaRequests.unlessPreparable(view, what, request.spec()))
                .or(() -> NewMachines.refusal(view, what, request.spec()))
                .or(() ->
                        view.isUnreadable(id) ? Optional.of(Verdicts.unreadable("VM '" + id + "'")) : Optional.empty())
                .or(() -> !isNew || view.vms().size() < Limits.VMS
                        ? Optional.empty()
                        : Optional.of(Verdicts.refused(
                                what,
                                "the cluster has reached its limit of " + Limits.VMS + " VMs",
                                "remove a VM, or add this one to another cluster")))
                .or(() -> request.node()
                        .filter(node -> !view.nodes().containsKey(node))
                        .map(node -> Verdicts.unknownNode(view, node)));
    }

    /** Finds a VM that is about to be added. A guest that a person has paused or saved counts as running there. */
    static Whereabouts whereabouts(ClusterView view, Request.AddVm request) {
        Optional<Whereabouts> misnamed = misnamed(view, request);
        if (misnamed.isPresent()) {
            return misnamed.get();
        }
        VmSpec vm = ProtectionLevels.added(request.spec());
        // A guest under the lease can be paused, so a request that will not add it must not put it there.
        boolean addsRunningGuest = request.desired() == DesiredState.RUNNING
                && mistake(view, request).isEmpty();
        Whereabouts found = Whereabouts.of(view, addsRunningGuest ? vm : vm.withUnleased(true), Optional.empty());
        Optional<NodeView> resting = home(view, vm)
                .filter(node -> request.desired() == DesiredState.RUNNING)
                .filter(node -> node.guest(vm.id())
                        .filter(guest -> guest.state() == GuestState.SAVED
                                || (guest.state() == GuestState.PAUSED && !guest.isListed()))
                        .isPresent());
        boolean isElsewhere = found instanceof Whereabouts.Runs || found instanceof Whereabouts.Unsure;
        return resting.isEmpty() || isElsewhere
                ? found
                : new Whereabouts.Runs(
                        resting.get().id(), resting.get().record().incarnation());
    }

    private static Optional<Whereabouts> misnamed(ClusterView view, Request.AddVm request) {
        return GuestNames.misleading(view, request.spec())
                .map(node -> new Whereabouts.Unsure(node, "has not yet reported which of its guests is this VM", true));
    }

    /** Returns the node whose host has described the VM. */
    private static Optional<NodeView> home(ClusterView view, VmSpec vm) {
        return view.nodes().values().stream()
                .filter(node -> vm.traits().isKnown() && node.record().fencing() == FencingState.CLEAR)
                .filter(node -> node.report()
                        .filter(report -> report.abilities()
                                .host()
                                .computer()
                                .equalsIgnoreCase(vm.traits().host()))
                        .isPresent())
                .findFirst();
    }

    /** The record names the guest that was reported, because its host may have a namesake by the time it reads that. */
    private static VmRecord adopted(ClusterView view, VmRecord vm, Whereabouts.Runs where) {
        Optional<GuestReport> guest = Reports.guest(view, vm.id(), where.node());
        VmSpec identified = vm.spec().knownAs(guest.map(GuestReport::identifier).orElse(""), "");
        VmRecord owned =
                Starts.ownedBy(VmRecordBuilder.builder(vm).spec(identified).build(), where);
        return guest.filter(found -> found.state() == GuestState.SAVED).isPresent()
                ? owned.withOutsideAct(OutsideAct.Kind.SAVED, where.node())
                : owned;
    }

    /** Returns the VM that has this name, or its folder. Plain names may differ in case only, as they always could. */
    static Optional<VmId> namesake(ClusterView view, VmId id) {
        VmId known = id.isPlain() ? id : References.vm(view, id);
        Stream<VmId> withSameAlias = id.mayBeAlias()
                ? view.vms().keySet().stream().filter(other -> other.plain().equals(id))
                : Stream.of(id.plain());
        return Stream.concat(Stream.of(known), withSameAlias)
                .filter(view.vms()::containsKey)
                .findFirst();
    }

    /** Without a record, only a person can know whether a paused guest's memory still matches its disks. */
    private static String remedy(ClusterView view, VmId vm, NodeId node) {
        return Reports.guest(view, vm, node)
                        .filter(guest -> guest.state() == GuestState.PAUSED)
                        .isPresent()
                ? "resume it in the hypervisor of " + node
                        + ", or turn it off there if it may have run elsewhere since; then try again"
                : "try again once the status shows " + node + " as up";
    }

    /** Adds a VM that no host is running. */
    private static Verdict addOff(ClusterView view, Request.AddVm request, String what, boolean isConfirmed) {
        Round round = new Round(view);
        VmRecord added = first(view, request);
        VmRecord vm =
                home(view, added.spec()).map(node -> added.stopped(node.id())).orElse(added);
        String word = "";
        if (isConfirmed) {
            forgetUnmanaged(round, vm.id());
            word = "; " + request.context().actor() + " has made sure that no host runs it";
        }
        if (request.desired() == DesiredState.OFF) {
            return accepted(round, vm, Set.of(), request, "is added, off" + word);
        }
        if (vm.spec().isWatched()) {
            return Verdicts.refused(
                    what,
                    "it is off, and the cluster starts no VM that it only monitors",
                    Remedy.of("add it with", Action.repeat(ActionOption.STATE, "off")));
        }
        Optional<NodeId> wanted =
                request.node().or(() -> vm.phase().node().filter(_ -> !vm.spec().isProtected()));
        Choice choice = Destinations.toStart(round, vm, Set.of(), wanted);
        // Nothing would start a VM that needs an operator, and an operator's choice of node would be forgotten.
        boolean mayWait = wanted.isEmpty() && vm.spec().priority() != Priority.NO_AUTO_START;
        if (choice instanceof Choice.Nowhere && mayWait && Verdicts.makesRoom(round, vm.spec())) {
            return accepted(round, vm, Set.of(), request, "is added, and starts once capacity has been freed" + word);
        }
        if (choice instanceof Choice.Nowhere nowhere) {
            return Verdicts.refused(
                    what,
                    "no node can take it: " + nowhere.text(),
                    Remedies.of(view, vm.spec(), nowhere),
                    Remedy.of("or add it with", Action.repeat(ActionOption.STATE, "off")));
        }
        Choice.Chosen best = (Choice.Chosen) choice;
        Choice.Chosen chosen = wanted.isEmpty() ? SpareCapacity.sparing(round, vm, best) : best;
        Optional<Verdict> refusal = Verdicts.unlessSpare(view, what, vm, chosen.target());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (mayWait && StartOrder.awaited(round, vm.spec()).isPresent()) {
            return accepted(
                    round, vm, Set.of(), request, "is added, and starts once its dependencies are ready" + word);
        }
        return accepted(
                round,
                vm.assignedTo(chosen.target()),
                Set.of(),
                request,
                "is added and assigned to " + chosen.target() + " (" + chosen.why() + ")" + word);
    }

    private static VmRecord first(ClusterView view, Request.AddVm request) {
        return first(view, ProtectionLevels.added(NewMachines.completed(view, request.spec())), request.desired());
    }

    /**
     * Returns the VM's first record. Nodes may remember an earlier VM with this name, so the generation starts above
     * any that VM could have reached. This holds because ownership never changes within a millisecond.
     */
    static VmRecord first(ClusterView view, VmSpec vm, DesiredState desired) {
        long sinceElection = Duration.between(view.since(), view.now()).toMillis();
        return VmRecordBuilder.builder(VmRecord.added(vm, desired))
                .generation(view.epoch() * GENERATIONS_PER_EPOCH + sinceElection)
                .build();
    }

    /** Removes a VM that an operator confirmed off from the nodes that last reported running it. */
    private static void forgetUnmanaged(Round round, VmId vm) {
        round.view().nodes().values().stream()
                .map(NodeView::record)
                .filter(node -> node.unmanaged().vms().contains(vm))
                .forEach(node -> round.put(node.withUnmanaged(node.unmanaged().without(vm))));
    }

    private static Verdict accepted(
            Round round, VmRecord vm, Set<NodeId> standsOn, Request.AddVm request, String text) {
        round.put(
                vm,
                standsOn,
                Reason.of(Severity.INFO, EventKind.VM_ADDED, vm.id(), text + Verdicts.because(request.context()))
                        .by(request.context().actor()));
        References.ownerWarnings(round.view(), vm.spec()).forEach(warning -> round.put(vm, warning));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }
}
