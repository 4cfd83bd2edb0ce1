package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.failover.SilentHost;
import io.drover.engine.coordinator.requests.Offers;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.OverdueMoves;
import io.drover.engine.coordinator.scheduling.operations.SlowShutdowns;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.scheduling.targets.WaitReasons;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.GiveUps;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StorageStay;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.UnheardReplicas;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Cause;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports what VMs are doing and what they are waiting for. Caches lookups that many VMs share. Used by one thread, for
 * one view.
 */
public final class VmStates {
    static final String DISKS_HANG = "its disks do not answer";

    private static final Set<VmState> NOT_RUNNING =
            Set.of(VmState.OFF, VmState.SAVED, VmState.PAUSED, VmState.UNMONITORED);

    private final ClusterView view;
    private final Map<NodeId, NodeState> nodes = new HashMap<>();
    private final Map<NodeId, SilentHost> silentHosts = new HashMap<>();
    private @Nullable Round round;
    private @Nullable WindowsClusters windows;
    private @Nullable Map<VmId, String> waitingSteps;
    private @Nullable Map<VmId, NodeId> running;
    private @Nullable Map<VmId, String> complaints;
    private @Nullable Map<VmId, String> brokenRules;

    public VmStates(ClusterView view) {
        this.view = view;
    }

    /**
     * A VM's state with an explanation.
     *
     * @param message what the VM is waiting for or what is wrong; empty if there is nothing to report
     * @param waits whether the VM should run, runs nowhere and cannot be started now; the message says why
     */
    public record Condition(VmState state, Cause cause, String message, boolean waits) {}

    private record Why(Cause cause, String message) {}

    /** A state that is explained lazily, because that is the slower part. */
    private record Found(VmState state, boolean waits, Supplier<Why> why) {
        Found(VmState state, Supplier<String> message) {
            this(state, Cause.NONE, message);
        }

        Found(VmState state, Cause cause, Supplier<String> message) {
            this(state, false, () -> new Why(cause, message.get()));
        }

        static Found waiting(Cause cause, Supplier<String> message) {
            return new Found(VmState.OFF, true, () -> new Why(cause, message.get()));
        }
    }

    /** Returns the condition of a single VM. */
    public static Condition of(VmRecord vm, ClusterView view) {
        return new VmStates(view).of(vm);
    }

    public Condition of(VmRecord vm) {
        Found found = find(vm);
        if (vm.isBlockedByCopy() && vm.desired() == DesiredState.RUNNING && NOT_RUNNING.contains(found.state)) {
            return new Condition(found.state, Cause.CONFLICTING_COPY, WaitReasons.forChoice(vm), found.waits);
        }
        if (vm.spec().isRole() && (found.state == VmState.UNMONITORED || vm.phase() instanceof Phase.Stopped)) {
            return new Condition(found.state, Cause.NONE, RoleStates.message(vm.id(), windows()), false);
        }
        if ((found.waits || found.state == VmState.UNMONITORED) && Protections.needsDecision(view, vm)) {
            return beforeReplicaFailover(vm, found);
        }
        Why why = found.why.get();
        return new Condition(found.state, why.cause, why.message, found.waits);
    }

    /** Returns what can be done about a VM's condition. */
    public Remedy remedy(VmRecord vm, Condition condition, Offers offers) {
        return offers.of(new VmRemedies(view, this::round).of(vm, condition));
    }

    private Condition beforeReplicaFailover(VmRecord vm, Found found) {
        if (StartPolicy.isInReplicaFailover(round(), vm.id())) {
            return new Condition(
                    found.state, Cause.REPLICA_FAILOVER, "waiting to fail over to its replica", found.waits);
        }
        String host = vm.phase().node().orElseThrow() + (found.waits ? " is off" : " is down, and may still run it");
        return new Condition(found.state, Cause.DECISION_NEEDED, "a decision is needed, because " + host, found.waits);
    }

    /** Returns a VM's state without computing the message. */
    public VmState state(VmRecord vm) {
        return find(vm).state;
    }

    private Found find(VmRecord vm) {
        Phase phase = vm.phase();
        boolean isOffAsDesired = phase instanceof Phase.Stopped && vm.desired() == DesiredState.OFF;
        if ((vm.failed() && !isOffAsDesired) || FailureHistory.awaitsDiscard(vm, view)) {
            return new Found(VmState.FAILED, Cause.REPEATED_FAILURES, () -> failure(vm, view));
        }
        if (vm.spec().isRole() && windows().mayBeBeyondAgents(vm.id())) {
            return new Found(VmState.UNMONITORED, () -> RoleStates.message(vm.id(), windows()));
        }
        return switch (phase) {
            case Phase.Migrating migrating ->
                Stream.of(migrating.source(), migrating.target())
                        .flatMap(id -> view.node(id).stream())
                        .filter(node -> NodeStates.isGone(node.record()))
                        .flatMap(node -> mayStillRun(vm, node).stream())
                        .findFirst()
                        .orElseGet(() -> new Found(VmState.MIGRATING, () -> migrating(vm, migrating, view)));
            case Phase.Placed placed -> placed(vm, placed.owner());
            case Phase.Assigned assigned ->
                isHeardOrJoining(assigned.owner(), view)
                        ? new Found(VmState.STARTING, false, () -> unclaimed(assigned.owner()))
                        : Found.waiting(
                                Cause.HOST_OUT_OF_CONTACT,
                                () -> "waiting for " + assigned.owner()
                                        + ", which is unresponsive and is the only host that may have the VM");
            case Phase.Stopped _ -> stopped(vm);
        };
    }

    private Why unclaimed(NodeId owner) {
        return round().busy().contains(owner)
                ? new Why(Cause.NO_SLOT, Starts.forSlot(view, owner))
                : new Why(Cause.NONE, "waiting for " + owner + " to start it");
    }

    private WindowsClusters windows() {
        if (windows == null) {
            windows = new WindowsClusters(view);
        }
        return windows;
    }

    private Round round() {
        if (round == null) {
            round = new Round(view);
        }
        return round;
    }

    private static String migrating(VmRecord vm, Phase.Migrating migrating, ClusterView view) {
        for (NodeId node : List.of(migrating.source(), migrating.target())) {
            if (!isHeardOrJoining(node, view)) {
                return node + " is unresponsive; Drover waits until it answers";
            }
        }
        String late =
                OverdueMoves.word(vm, migrating, view).map(text -> ": " + text).orElse("");
        return "to " + migrating.target() + late;
    }

    private Found placed(VmRecord vm, NodeId owner) {
        if (vm.isParked()
                && Reports.guest(view, vm.id(), owner)
                        .filter(GuestReport::isInMemory)
                        .isEmpty()) {
            return new Found(VmState.SAVED, Cause.HOST_OUT_OF_SERVICE, () -> "waiting for " + owner + " to be resumed");
        }
        Optional<Found> unseen = unseen(vm, owner);
        if (unseen.isPresent()) {
            return unseen.get();
        }
        Optional<GuestReport> guest = Reports.guest(view, vm.id(), owner);
        Supplier<String> message = () -> guest.map(GuestReport::message)
                .filter(text -> !text.isEmpty())
                .orElseGet(() -> waitingSteps().getOrDefault(vm.id(), ""));
        if (vm.stopRequest().isPresent() || vm.desired() == DesiredState.OFF) {
            return new Found(
                    VmState.STOPPING, () -> SlowShutdowns.describe(view, vm).orElseGet(message));
        }
        GuestState state = guest.map(GuestReport::state).orElse(GuestState.OFF);
        GuestWait awaited = guest.map(GuestReport::awaited).orElse(GuestWait.NONE);
        if (vm.isBlockedByCopy() && state == GuestState.OFF) {
            return Found.waiting(Cause.CONFLICTING_COPY, () -> WaitReasons.forChoice(vm));
        }
        Optional<NodeId> unheard = UnheardReplicas.awaited(view, vm)
                .filter(_ -> awaited.kind() == GuestWait.Kind.DEPENDENCIES && !state.isInMemory());
        if (unheard.isPresent()) {
            return Found.waiting(Cause.POSSIBLE_OLD_COPY, () -> UnheardReplicas.waitingFor(unheard.get(), vm));
        }
        if (awaited.kind() == GuestWait.Kind.DEPENDENCIES
                && !state.isInMemory()
                && (state == GuestState.SAVED || vm.spec().startAfter().isEmpty())) {
            return new Found(
                    VmState.STARTING, Cause.WHEREABOUTS_UNKNOWN, () -> "checking that no other host runs a copy of it");
        }
        if (awaited.isWaiting() && !state.isInMemory() && !vm.has(OutsideAct.Kind.SAVED)) {
            Cause cause = switch (awaited.kind()) {
                case DEPENDENCIES -> Cause.DEPENDENCY;
                case START_DELAY -> Cause.START_DELAY;
                case NONE, SHUTDOWN, LOCKED_OUT, HOST -> Cause.HELD_UP;
            };
            return Found.waiting(cause, () -> "waiting for " + awaited.text());
        } else if (awaited.isWaiting()
                && state == GuestState.RUNNING
                && message.get().isEmpty()) {
            return new Found(VmState.RUNNING, Cause.HELD_UP, () -> "busy with " + awaited.text());
        } else if (state == GuestState.SAVED && vm.has(OutsideAct.Kind.SAVED)) {
            return new Found(
                    VmState.SAVED,
                    Cause.OUTSIDE_ACT,
                    () -> "it was saved outside Drover, so the cluster does not restore it");
        }
        return switch (state) {
            case RUNNING ->
                new Found(
                        VmState.RUNNING,
                        false,
                        () -> hasHangingDisks(vm, owner, view)
                                ? new Why(Cause.DISKS_STALLED, DISKS_HANG)
                                : new Why(Cause.NONE, aside(vm, message.get())));
            case PAUSED, ARRIVED, DEPARTED -> new Found(VmState.PAUSED, message);
            case SAVED -> new Found(VmState.SAVED, message);
            case OFF, INCOMING -> starting(guest.isPresent(), message);
        };
    }

    /** Returns whether a guest stands still for its disks, although its hypervisor reports no error. */
    static boolean hasHangingDisks(VmRecord vm, NodeId owner, ClusterView view) {
        return view.node(owner)
                .flatMap(host -> host.guest(vm.id())
                        .filter(guest -> host.abilities().vitalsOf(vm.spec(), guest) != guest.vitals()))
                .isPresent();
    }

    /** Returns the message for a VM that is running on its owner. */
    private String aside(VmRecord vm, String message) {
        if (!message.isEmpty()) {
            return message;
        }
        String complaint = complaints().get(vm.id());
        if (complaint != null) {
            return complaint;
        }
        List<NodeId> failedHosts = FailureHistory.suspiciousHostFailures(vm, view);
        if (!failedHosts.isEmpty()) {
            return "its guest may be crashing its hosts: "
                    + failedHosts.stream().map(NodeId::value).collect(Collectors.joining(", "))
                    + " failed within an hour while running it";
        }
        NodeId node = vm.phase().node().orElseThrow();
        return vm.spec().mayRunOn(node)
                ? brokenRules().getOrDefault(vm.id(), "")
                : node + " is not among its possible owners";
    }

    /** In a disarmed cluster, a VM that stopped on its own is not restarted automatically. */
    private Found starting(boolean isReported, Supplier<String> message) {
        boolean isLeftAlone = isReported
                && !view.settings().failover().isEnabled(view.now())
                && message.get().isEmpty();
        return isLeftAlone
                ? Found.waiting(
                        Cause.DISARMED,
                        () -> "waiting for an operator: the VM has stopped, and automatic failover is suspended")
                : new Found(VmState.STARTING, message);
    }

    /** Returns the state of a VM whose owner is unreachable, or has not reported yet. */
    private Optional<Found> unseen(VmRecord vm, NodeId owner) {
        NodeView node = view.nodes().get(owner);
        if (node == null) {
            return Optional.of(new Found(
                    VmState.UNMONITORED,
                    () -> view.isUnreadable(owner)
                            ? "the coordinator is too old to read the record of " + owner
                            : owner + " is not a node of the cluster"));
        }
        return switch (nodes.computeIfAbsent(owner, _ -> NodeStates.of(node, view))) {
            case UP, PAUSED, QUARANTINED -> Optional.empty();
            case JOINING ->
                node.report().isPresent()
                        ? Optional.empty()
                        : Optional.of(new Found(
                                VmState.UNMONITORED,
                                Cause.WHEREABOUTS_UNKNOWN,
                                () -> "waiting for " + owner + " to report to the coordinator"));
            case DOWN -> Optional.of(onHostThatIsDown(vm, node));
            case ISOLATED ->
                Optional.of(new Found(
                        VmState.UNMONITORED,
                        false,
                        () -> WaitReasons.forQuorum(view)
                                .map(text -> new Why(Cause.NO_QUORUM, text))
                                .orElseGet(() -> outOfContact(node, view))));
        };
    }

    private Found onHostThatIsDown(VmRecord vm, NodeView owner) {
        if (vm.spec().isUnleased()) {
            return !vm.spec().isRole() && PowerReadings.isOffNow(owner, view)
                    ? onHostThatIsOff(vm, owner.id())
                    : new Found(VmState.UNMONITORED, Cause.HOST_DOWN, () -> withoutLease(owner.id()));
        }
        return mayStillRun(vm, owner)
                .orElseGet(() ->
                        Found.waiting(Cause.HOST_DOWN, () -> owner.id() + " is down; " + release(vm, owner, view)));
    }

    /** The VM stays on record with its host, because Hyper-V may start it when that host boots. */
    private static Found onHostThatIsOff(VmRecord vm, NodeId owner) {
        return vm.desired() == DesiredState.OFF
                ? new Found(VmState.OFF, () -> "")
                : Found.waiting(
                        Cause.HOST_OUT_OF_SERVICE,
                        () -> owner + " is off, and the VM stays down until that host is started");
    }

    private Optional<Found> mayStillRun(VmRecord vm, NodeView node) {
        SilentHost host = silentHosts.computeIfAbsent(node.id(), _ -> new SilentHost(view, node));
        return host.mayStillRun(vm)
                ? Optional.of(new Found(
                        VmState.UNMONITORED,
                        Cause.HOST_MAY_BE_RUNNING,
                        () -> "it may still be running on " + node.id() + ", whose agent does not answer"))
                : Optional.empty();
    }

    private static String withoutLease(NodeId owner) {
        return owner + " is down, and the VM is not highly available, so it may still run there";
    }

    private static Why outOfContact(NodeView owner, ClusterView view) {
        return owner.record().fencing() == FencingState.FENCING
                ? new Why(
                        Cause.FENCING,
                        "waiting for fencing of " + owner.id() + ": " + NodeStates.fencingProgress(owner, view))
                : new Why(
                        Cause.HOST_OUT_OF_CONTACT,
                        owner.id() + " " + NodeStates.isolated(owner, view) + "; the VM may still be running there");
    }

    private static String release(VmRecord vm, NodeView owner, ClusterView view) {
        if (vm.has(OutsideAct.Kind.SAVED)) {
            return "its saved state is on that host";
        }
        if (StorageStay.applies(view, owner.record(), vm)) {
            return "it fails over when another host reaches its storage";
        }
        return view.settings().failover().isEnabled(view.now())
                ? Suspicion.recovery(owner, view).orElse("it is about to be assigned to another node")
                : "automatic failover is suspended, so it is not assigned to another node";
    }

    private Found stopped(VmRecord vm) {
        if (vm.desired() == DesiredState.RUNNING) {
            // The record of a role follows a live migration only when that has ended.
            boolean hasMoved = vm.spec().isRole() && running().containsKey(vm.id());
            return hasMoved ? new Found(VmState.RUNNING, () -> "") : new Found(VmState.OFF, true, () -> waitsFor(vm));
        }
        NodeId node = running().get(vm.id());
        return node == null
                ? new Found(
                        VmState.OFF,
                        false,
                        () -> isRegisteredNowhere(vm)
                                ? new Why(Cause.MISSING, "no host has it")
                                : new Why(Cause.NONE, ""))
                : new Found(
                        VmState.RUNNING,
                        Cause.OUTSIDE_ACT,
                        () -> "it is to be off and runs on " + node + ", where somebody may have started it manually");
    }

    /** A host that does not report may have it. */
    private boolean isRegisteredNowhere(VmRecord vm) {
        return vm.spec().traits().isKnown()
                && !vm.spec().definition().isEmpty()
                && view.nodes().values().stream()
                        .filter(node -> !node.record().witness())
                        .allMatch(node -> NodeStates.isHeard(node, view.now())
                                && node.guest(vm.id()).isEmpty());
    }

    private Why waitsFor(VmRecord vm) {
        if (NodeStates.isSettling(view)) {
            return new Why(
                    Cause.WHEREABOUTS_UNKNOWN, "waiting for the new coordinator to receive reports from all nodes");
        }
        return Starts.answer(round(), vm) instanceof Starts.Answer.Waits waits
                ? new Why(waits.cause(), waits.why())
                : new Why(Cause.NONE, "waiting to be started");
    }

    private Map<VmId, String> brokenRules() {
        if (brokenRules == null) {
            brokenRules = RuleStates.complaints(view);
        }
        return brokenRules;
    }

    /** Maps each VM to the message of the waiting step that handles it. */
    private Map<VmId, String> waitingSteps() {
        if (waitingSteps == null) {
            Map<VmId, String> found = new HashMap<>();
            for (Operation operation : view.operations().values()) {
                for (OperationStep step :
                        operation.state().isFinal() ? List.<OperationStep>of() : operation.stepsOnVms()) {
                    if (step.state() == StepState.WAITING) {
                        found.putIfAbsent(step.vm(), step.message());
                    }
                }
            }
            waitingSteps = found;
        }
        return waitingSteps;
    }

    /** Maps each VM to the first node that reports running it although no record places it there. */
    private Map<VmId, NodeId> running() {
        if (running == null) {
            Map<VmId, NodeId> found = new HashMap<>();
            for (NodeView node : view.nodes().values()) {
                if (node.record().fencing() == FencingState.CLEAR) {
                    view.vms().node(node.id()).unplaced().stream()
                            .flatMap(vm -> node.guest(vm).stream())
                            .filter(guest -> guest.state() == GuestState.RUNNING)
                            .forEach(guest -> found.putIfAbsent(guest.vm(), node.id()));
                }
            }
            running = found;
        }
        return running;
    }

    /** Maps each VM to the first problem reported for it by a node that is not running it. */
    private Map<VmId, String> complaints() {
        if (complaints == null) {
            Map<VmId, String> found = new HashMap<>();
            view.nodes().values().stream()
                    .filter(node -> NodeStates.isHeard(node, view.now()))
                    .forEach(node -> node.report().stream()
                            .flatMap(report -> report.guests().stream())
                            .filter(guest -> !guest.isInMemory())
                            .filter(guest -> !guest.message().isEmpty())
                            .forEach(guest -> found.putIfAbsent(guest.vm(), node.id() + ": " + guest.message())));
            complaints = found;
        }
        return complaints;
    }

    private static boolean isHeardOrJoining(NodeId node, ClusterView view) {
        NodeView known = view.nodes().get(node);
        return known != null
                && (NodeStates.isHeard(known, view.now()) || NodeStates.of(known, view) == NodeState.JOINING);
    }

    private static String failure(VmRecord vm, ClusterView view) {
        if (vm.phase() instanceof Phase.Placed placed && vm.desired() == DesiredState.OFF) {
            String said = Reports.guest(view, vm.id(), placed.owner())
                    .map(GuestReport::message)
                    .filter(text -> !text.isEmpty())
                    .map(text -> ": " + text)
                    .orElse("");
            String what = Reports.savedOn(view, vm).isPresent()
                    ? "its saved state cannot be discarded on "
                    : "it cannot be stopped and still runs on ";
            return what + placed.owner() + said;
        }
        String cause = vm.failures().isEmpty() ? "no longer restarted" : FailureHistory.lastFailure(vm);
        return cause + (vm.failed() ? "; " + GiveUps.outlook(vm, view) : "");
    }
}
