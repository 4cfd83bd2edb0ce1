package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.OverdueMoves;
import io.drover.engine.coordinator.scheduling.Starts;
import io.drover.engine.coordinator.scheduling.WaitReasons;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.DesiredState;
import io.drover.model.FencingState;
import io.drover.model.GuestReport;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.Operation;
import io.drover.model.OperationStep;
import io.drover.model.Phase;
import io.drover.model.StepState;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says what VMs are doing, and what they wait for. What is needed for many of them is looked up once. Used by one thread, for
 * one view.
 */
public final class VmStates {
    private final ClusterView view;
    private final Map<NodeId, NodeState> nodes = new HashMap<>();
    private @Nullable Round round;
    private @Nullable Map<VmId, String> waitingSteps;
    private @Nullable Map<VmId, NodeId> running;
    private @Nullable Map<VmId, String> complaints;
    private @Nullable Map<VmId, String> brokenRules;

    /** Of the VMs of one view. */
    public VmStates(ClusterView view) {
        this.view = view;
    }

    /**
     * A VM's state in words.
     *
     * @param state what it does
     * @param message what it waits for or what is wrong; empty when there is nothing to say
     * @param waits it should run, nobody runs it, and it cannot be started now: the message says for what it waits
     */
    public record Condition(VmState state, String message, boolean waits) {
        /** Of a VM that does not wait for a place to run. */
        public Condition(VmState state, String message) {
            this(state, message, false);
        }
    }

    /** A state whose message is found only when it is asked for, which takes longer. */
    private record Found(VmState state, boolean waits, Supplier<String> message) {
        Found(VmState state, Supplier<String> message) {
            this(state, false, message);
        }
    }

    /** What a single VM is doing. */
    public static Condition of(VmRecord vm, ClusterView view) {
        return new VmStates(view).of(vm);
    }

    /** What a VM is doing. */
    public Condition of(VmRecord vm) {
        Found found = find(vm);
        return new Condition(found.state, found.message.get(), found.waits);
    }

    /** The same without the words. */
    public VmState state(VmRecord vm) {
        return find(vm).state;
    }

    private Found find(VmRecord vm) {
        Phase phase = vm.phase();
        if (vm.failed() && !(phase instanceof Phase.Stopped && vm.desired() == DesiredState.OFF)) {
            return new Found(VmState.FAILED, () -> failure(vm, view));
        }
        if (phase instanceof Phase.Migrating migrating) {
            return new Found(VmState.MIGRATING, () -> migrating(vm, migrating, view));
        } else if (phase instanceof Phase.Placed placed) {
            return placed(vm, placed.owner());
        } else if (phase instanceof Phase.Assigned assigned) {
            return isInContact(assigned.owner(), view)
                    ? new Found(VmState.STARTING, () -> unclaimed(assigned.owner()))
                    : new Found(
                            VmState.OFF,
                            true,
                            () -> "waiting for " + assigned.owner()
                                    + ", which is out of contact and alone may have it");
        }
        return stopped(vm);
    }

    private String unclaimed(NodeId owner) {
        return round().busy().contains(owner) ? Starts.forSlot(view, owner) : "waiting for " + owner + " to claim it";
    }

    private Round round() {
        if (round == null) {
            round = new Round(view);
        }
        return round;
    }

    private static String migrating(VmRecord vm, Phase.Migrating migrating, ClusterView view) {
        for (NodeId node : List.of(migrating.source(), migrating.target())) {
            if (!isInContact(node, view)) {
                return node + " is out of contact; nothing is done before it answers";
            }
        }
        String late = OverdueMoves.word(vm, migrating, view)
                .map(text -> ": " + text + "; drover op show " + migrating.operation())
                .orElse("");
        return "to " + migrating.target() + late;
    }

    private Found placed(VmRecord vm, NodeId owner) {
        Optional<Found> unseen = unseen(owner);
        if (unseen.isPresent()) {
            return unseen.get();
        }
        Optional<GuestReport> guest = Reports.guest(view, vm.id(), owner);
        Supplier<String> message = () -> guest.map(GuestReport::message)
                .filter(text -> !text.isEmpty())
                .orElseGet(() -> waitingSteps().getOrDefault(vm.id(), ""));
        if (vm.stopRequest().isPresent() || vm.desired() == DesiredState.OFF) {
            return new Found(VmState.STOPPING, message);
        }
        GuestState state = guest.map(GuestReport::state).orElse(GuestState.OFF);
        return switch (state) {
            case RUNNING -> new Found(VmState.RUNNING, () -> aside(vm, message.get()));
            case PAUSED, ARRIVED, DEPARTED -> new Found(VmState.PAUSED, message);
            case SAVED -> new Found(VmState.SAVED, message);
            case OFF, INCOMING -> starting(guest.isPresent(), message);
        };
    }

    /** What is to be said of a VM that runs where it should. */
    private String aside(VmRecord vm, String message) {
        if (!message.isEmpty()) {
            return message;
        }
        String complaint = complaints().get(vm.id());
        if (complaint != null) {
            return complaint;
        }
        NodeId node = vm.phase().node().orElseThrow();
        return vm.spec().mayRunOn(node)
                ? brokenRules().getOrDefault(vm.id(), "")
                : node + " is not among its possible owners";
    }

    /** What ended by itself in a disarmed cluster is not started again by itself. */
    private Found starting(boolean isReported, Supplier<String> message) {
        boolean isLeftAlone = isReported
                && !view.settings().failover().isArmed(view.now())
                && message.get().isEmpty();
        return isLeftAlone
                ? new Found(VmState.OFF, true, () -> "waiting for an operator: it ended, and the cluster is disarmed")
                : new Found(VmState.STARTING, message);
    }

    /** What can be said of a VM whose owner cannot be asked. */
    private Optional<Found> unseen(NodeId owner) {
        NodeView node = view.nodes().get(owner);
        if (node == null) {
            return Optional.of(new Found(
                    VmState.UNMONITORED,
                    () -> view.isUnreadable(owner)
                            ? "the coordinator is too old to read the record of " + owner
                            : owner + " is not a node of the cluster"));
        }
        return switch (nodes.computeIfAbsent(owner, unused -> NodeStates.of(node, view))) {
            case UP, PAUSED, QUARANTINED, JOINING -> Optional.empty();
            case DOWN -> Optional.of(new Found(VmState.OFF, true, () -> owner + " is down; " + release(view)));
            case ISOLATED ->
                Optional.of(new Found(
                        VmState.UNMONITORED,
                        () -> WaitReasons.forQuorum(view).orElseGet(() -> outOfContact(node, view))));
        };
    }

    private static String outOfContact(NodeView owner, ClusterView view) {
        return owner.record().fencing() == FencingState.FENCING
                ? "waiting for fencing of " + owner.id() + ": " + NodeStates.fencingProgress(owner, view)
                : owner.id() + " " + NodeStates.isolated(owner, view) + "; nothing proves that it does not run there";
    }

    private static String release(ClusterView view) {
        return view.settings().failover().isArmed(view.now())
                ? "it is about to be given to another node"
                : "automatic action is disarmed, so it is given to no other node";
    }

    private Found stopped(VmRecord vm) {
        if (vm.desired() == DesiredState.RUNNING) {
            return new Found(VmState.OFF, true, () -> waitsFor(vm));
        }
        NodeId node = running().get(vm.id());
        return node == null
                ? new Found(VmState.OFF, () -> "")
                : new Found(
                        VmState.RUNNING,
                        () -> "it is to be off and runs on " + node
                                + ", where somebody may have started it by hand: 'drover vm stop " + vm.id()
                                + "' ends it, 'drover vm start " + vm.id() + "' keeps it");
    }

    private String waitsFor(VmRecord vm) {
        if (NodeStates.isSettling(view)) {
            return "waiting for the new coordinator to hear from all nodes";
        }
        return Starts.answer(round(), vm) instanceof Starts.Answer.Waits waits ? waits.why() : "waiting to be started";
    }

    // ---- looked up once

    private Map<VmId, String> brokenRules() {
        if (brokenRules == null) {
            brokenRules = RuleStates.complaints(view);
        }
        return brokenRules;
    }

    /** By VM: what the waiting step says that has it in hand. */
    private Map<VmId, String> waitingSteps() {
        if (waitingSteps == null) {
            Map<VmId, String> found = new HashMap<>();
            for (Operation operation : view.operations().values()) {
                for (OperationStep step : operation.state().isFinal() ? List.<OperationStep>of() : operation.steps()) {
                    if (step.state() == StepState.WAITING) {
                        found.putIfAbsent(step.vm(), step.message());
                    }
                }
            }
            waitingSteps = found;
        }
        return waitingSteps;
    }

    /** By VM: the first node that says that it executes it, though no record places it there. */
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

    /** By VM: what is wrong with what the first node has of it on which it does not execute. */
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

    private static boolean isInContact(NodeId node, ClusterView view) {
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
            return "it cannot be stopped and still runs on " + placed.owner() + said;
        }
        return vm.failures().isEmpty() ? "given up" : FailureHistory.lastFailure(vm);
    }
}
