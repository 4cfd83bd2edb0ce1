package io.drover.sim.scenario;

import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.status.Diagnosis;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.Seating;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.FileAdministration;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.SimDefinitions;
import io.drover.sim.world.SimWindowsCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The person who comes after a recovery. The operator ends the work that people have begun, otherwise does only what
 * the status advises, and starts no VM that {@link Unaided} has no excuse for.
 */
final class Operator {
    private static final Set<Excuse> NO_HOST = Set.of(Excuse.NO_ROOM, Excuse.HOST_HAS_A_COPY);

    private final SimCluster cluster;
    private final Stage stage;
    private final Unaided unaided;

    Operator(SimCluster cluster, Stage stage, Unaided unaided) {
        this.cluster = cluster;
        this.stage = stage;
        this.unaided = unaided;
    }

    /** Looks at the status once, does what is to do, and returns the first thing of that; empty if there was nothing. */
    Optional<String> help() {
        List<Act> acts = new ArrayList<>();
        view().ifPresent(view -> {
            acts.addAll(unfinishedWork(view));
            problems(view).forEach(problem -> advice(problem, view).forEach(acts::add));
        });
        acts.stream().distinct().forEach(stage::perform);
        return acts.stream().findFirst().map(act -> "the operator still has to do " + act);
    }

    /** Describes the first problem of the status that should be over. */
    Optional<String> problem() {
        return view().flatMap(view -> problems(view).stream()
                .filter(problem -> excuse(problem, view).isEmpty())
                .findFirst()
                .map(problem -> "the status says: " + problem.text()));
    }

    /** Returns the excuse of each problem that the status still has. */
    List<Excuse> excuses() {
        return view().stream()
                .flatMap(view -> problems(view).stream().flatMap(problem -> excuse(problem, view).stream()))
                .toList();
    }

    private Optional<ClusterView> view() {
        return cluster.coordinator().flatMap(agent -> agent.node().seat().view());
    }

    private static List<Fault> problems(ClusterView view) {
        return Diagnosis.of(view, Validation.of(view), vm -> Optional.empty()).problems();
    }

    private Optional<Excuse> excuse(Fault problem, ClusterView view) {
        if (problem.kind() == FaultKind.VM_DOWN || problem.kind() == FaultKind.VM_PAUSED) {
            return vmOf(problem, view).flatMap(unaided::excuse);
        }
        return Optional.of(Excuse.PROBLEM_OF_THE_SETUP).filter(_ -> isOfTheSetup(problem, view));
    }

    private boolean isOfTheSetup(Fault problem, ClusterView view) {
        Seating seating = new Seating(cluster);
        return switch (problem.kind()) {
            case VM_UNSAFE ->
                vmOf(problem, view)
                        .filter(vm -> !seating.isSureOfAHost(vm.id()))
                        .isPresent();
            case NO_SPARE_ROOM -> view.settings().placement().spareHosts() > 1 || !seating.isSureOfASpareHost();
            case RULE_BROKEN -> seating.isBroken(problem.subject());
            case VM_UNPROTECTED -> mayBeTied(new VmId(problem.subject()));
            default -> false;
        };
    }

    /** Only the host that runs a VM can report that a tie has ended. */
    private boolean mayBeTied(VmId vm) {
        return cluster.world().outsider().mobilityLimits(vm).stream()
                        .anyMatch(tie -> tie.bestProtectionLevel() != ProtectionLevel.PROTECTED)
                || cluster.ledger().account(vm).hosts().stream()
                        .allMatch(host ->
                                cluster.machine(host).hypervisor().localDisks().hasDiskOf(vm));
    }

    private static Optional<VmRecord> vmOf(Fault problem, ClusterView view) {
        return view.vm(new VmId(problem.subject()));
    }

    /** People resume the hosts that they have drained, end their second agents, and add back the VMs they have removed. */
    private List<Act> unfinishedWork(ClusterView view) {
        List<Act> acts = new ArrayList<>();
        cluster.world().ensemble().truth(RecordKind.NODES).stream()
                .filter(node -> node.mode() == NodeMode.PAUSED && !node.actor().equals(Operation.SELF))
                .filter(node -> cluster.manualPauses().contains(node.id()) || !isInItsTurn(node.id(), view))
                .forEach(node -> acts.add(new Act.Resume(node.id(), FailbackMode.NONE)));
        SimWindowsCluster windows = cluster.world().windows();
        windows.nodes().stream()
                .filter(node ->
                        windows.pause(node).filter(pause -> !pause.isByDrover()).isPresent())
                .forEach(node -> acts.add(new WindowsActs.WindowsPause(node, false)));
        // The signs of life are those of the host that waits to get its name back. Its log advises force for that.
        cluster.namesakes()
                .ended()
                .forEach(node ->
                        acts.add(new Act.ConfirmDead(node, cluster.machine(node).isPowered())));
        // Only the host that has a VM can say where its definition is.
        boolean areAllHeard = view.nodes().values().stream().allMatch(node -> NodeStates.isHeard(node, view.now()));
        for (VmSpec vm : areAllHeard ? LivenessCheck.missing(cluster) : List.<VmSpec>of()) {
            if (isAnywhere(vm.id(), GuestState.PAUSED)) {
                acts.add(new Act.Press(vm.id(), Outsider.Button.START));
            }
            // A namesake may be there, and the refusal then asks for the identifier.
            VmSpec named =
                    cluster.world().hasRegistrations() ? vm.withHypervisorId(SimDefinitions.identifierOf(vm.id())) : vm;
            boolean isToRun = isAnywhere(vm.id(), GuestState.RUNNING) || (!vm.isWatched() && !isTiedToAFullHost(vm));
            acts.add(new Act.Add(named, Optional.empty(), isToRun, false));
        }
        return acts;
    }

    /** A rolling update that the cluster leads has to resume its current host without help. */
    private static boolean isInItsTurn(NodeId host, ClusterView view) {
        return view.settings().openOrder().isPresent()
                && view.settings()
                        .rollingUpdateRun()
                        .filter(run -> run.pending().indexOf(host) == 0)
                        .isPresent();
    }

    /** A VM that is not protected starts only where it is, and other VMs may have taken its room. */
    private boolean isTiedToAFullHost(VmSpec vm) {
        return !vm.isProtected()
                && cluster.world().machines().stream()
                        .map(Machine::hypervisor)
                        .anyMatch(host -> host.state(vm.id()).equals(Optional.of(GuestState.OFF))
                                && host.memoryFree() < vm.memory());
    }

    private Stream<Act> remedyForRegistration(VmRecord vm, Fault problem) {
        if (vm.spec().isWatched() && problem.vms().contains(vm.id())) {
            return Stream.of(new Act.SetVm(vm.id(), new TreeMap<>(Map.of("care", "moved"))));
        } else if (vm.desired() == DesiredState.OFF
                && cluster.world()
                        .storage()
                        .fileServer()
                        .awaitsFirstStart(vm.spec().definition())) {
            return Stream.of(new Act.Start(vm.id()));
        }
        return isBarredByCheckpoints(vm)
                ? Stream.of(new Act.Administer(vm.id(), remedyForCheckpoints(vm)))
                : Stream.empty();
    }

    private boolean isBarredByCheckpoints(VmRecord vm) {
        return cluster.world().machines().stream()
                .anyMatch(host -> host.hypervisor().registrations().isBarredByCheckpoints(vm.spec()));
    }

    /** Checkpoints can be deleted only on a host that has the VM's current definition. */
    private FileAdministration.Task remedyForCheckpoints(VmRecord vm) {
        return cluster.world().machines().stream()
                        .anyMatch(host -> host.hypervisor().registrations().has(vm.spec()))
                ? FileAdministration.Task.DELETE_CHECKPOINTS
                : FileAdministration.Task.REHEARSE;
    }

    private boolean isAnywhere(VmId vm, GuestState state) {
        return cluster.world().machines().stream()
                .anyMatch(host -> host.hypervisor().state(vm).equals(Optional.of(state)));
    }

    private Stream<Act> advice(Fault problem, ClusterView view) {
        return switch (problem.kind()) {
            // Only a quorum that was forced on outdated records justifies safe mode.
            case DISARMED ->
                Stream.<Act>of(new Act.Arm())
                        .filter(arm -> problem.cause() == Cause.REQUESTED
                                || cluster.world().eras().hasForked());
            case CLUSTER_STOPPED ->
                view.clusterStop().stream()
                        .map(stop -> new Act.CancelOperation(stop.id().value()));
            case MAINTENANCE_STOPPED -> Stream.of(new Act.CancelMaintenance());
            case NO_QUORUM -> Stream.<Act>of(new Act.ForceQuorum()).filter(force -> unaided.areVotersLost());
            case STALE_REGISTRATION ->
                cluster.world().ensemble().truth(RecordKind.VMS).stream()
                        .flatMap(vm -> remedyForRegistration(vm, problem));
            case CONFLICTING_COPY -> vmOf(problem, view).stream().flatMap(vm -> keepOriginal(vm, view));
            case REPLICATION_FAILING -> vmOf(problem, view).stream().map(vm -> new Act.ReverseReplication(vm.id()));
            case WINDOWS_CLUSTER_DEGRADED ->
                Stream.<Act>of(new WindowsActs.AddWitness())
                        .filter(add -> problem.remedy() == FaultRemedy.ADD_WINDOWS_WITNESS
                                && !cluster.world().windows().hasWitness());
            case VM_UNSAFE ->
                vmOf(problem, view).stream()
                        .filter(vm -> problem.remedy() == FaultRemedy.TEST_REPLICA)
                        .map(vm -> new Act.TestReplicas(List.of(vm.id()), Optional.empty()));
            case UPDATE_MISSED -> Stream.of(new Act.DismissMissedUpdate(new NodeId(problem.subject())));
            case NODE_QUARANTINED -> Stream.of(new Act.ClearQuarantine(new NodeId(problem.subject())));
            case VM_DOWN, VM_PAUSED -> vmOf(problem, view).stream().flatMap(this::start);
            case VM_HUNG ->
                vmOf(problem, view).stream()
                        .filter(vm -> problem.cause() == Cause.NO_HEARTBEAT)
                        .map(vm -> new Act.GuestCrash(vm.id()));
            default ->
                problem.remedy() == FaultRemedy.CLEAR_FAULTS
                        ? Stream.of(new Act.ClearFaults(new NodeId(problem.subject())))
                        : Stream.empty();
        };
    }

    private Stream<Act> keepOriginal(VmRecord vm, ClusterView view) {
        if (isOriginalListedAsCopy(vm)) {
            return vm.phase().nodes().stream().map(node -> new Act.RemoveCopy(vm.id(), node));
        }
        if (view.nodes().keySet().stream().allMatch(node -> vm.copyOn(node).isPresent())) {
            // No host is left to name for the original.
            return vm.conflictingHosts().stream().map(node -> new Act.RemoveCopy(vm.id(), node));
        }
        Stream<NodeId> home = Stream.concat(vm.phase().node().stream(), view.nodes().keySet().stream())
                .filter(node -> vm.copyOn(node).isEmpty())
                .limit(1);
        return Stream.concat(
                vm.otherCopies().stream().map(copy -> new Act.RunCopy(vm.id(), copy.node(), false)),
                home.map(node -> new Act.Keep(vm.id(), node)));
    }

    /** A person can tell when the cluster has taken a restored copy for a VM that was moved by hand. */
    private boolean isOriginalListedAsCopy(VmRecord vm) {
        return !cluster.world().replication().covers(vm.id())
                && vm.conflictingHosts().stream()
                        .anyMatch(node -> cluster.machine(node)
                                .hypervisor()
                                .state(vm.id())
                                .isPresent());
    }

    private Stream<Act> start(VmRecord vm) {
        Optional<Excuse> excuse = unaided.ofVm(vm);
        if (excuse.isEmpty() || NO_HOST.contains(excuse.get())) {
            return Stream.empty();
        } else if (vm.spec().isWatched()) {
            // QEMU has nothing to start once its host has been off.
            return Stream.of(GuestState.OFF, GuestState.SAVED, GuestState.PAUSED)
                    .filter(state -> isAnywhere(vm.id(), state))
                    .map(state -> new Act.Press(vm.id(), Outsider.Button.START));
        }
        if (isPausedOnOwner(vm)
                && cluster.world().storage().fileServer().isSuperseded(vm.spec().definition())) {
            // Its memory is older than its disks, so it can only be turned off.
            return Stream.of(new Act.Stop(vm.id(), true));
        }
        if (vm.failed() && isBarredFromLastHost(vm)) {
            // The error names the device. In a large cluster, the relocations may never reach the host that has it.
            return Stream.of(new Act.PassThrough(vm.id(), false), new Act.Start(vm.id()));
        }
        boolean isLeftToAPerson = vm.failed()
                || isPausedOnOwner(vm)
                || vm.has(OutsideAct.Kind.SAVED)
                || vm.has(OutsideAct.Kind.TAKEN_AWAY);
        return isLeftToAPerson ? Stream.of(new Act.Start(vm.id())) : Stream.empty();
    }

    private boolean isBarredFromLastHost(VmRecord vm) {
        return vm.phase()
                .node()
                .filter(host -> cluster.world().outsider().bars(vm.id(), host))
                .isPresent();
    }

    private boolean isPausedOnOwner(VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(owner -> cluster.machine(owner).hypervisor().state(vm.id()))
                .equals(Optional.of(GuestState.PAUSED));
    }
}
