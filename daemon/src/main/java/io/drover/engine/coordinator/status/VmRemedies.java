package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.OverdueMoves;
import io.drover.engine.coordinator.scheduling.operations.SlowShutdowns;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.util.Optional;
import java.util.function.Supplier;

/** Says what an operator can do about a VM's condition. Used by one thread, for one view. */
final class VmRemedies {
    private final ClusterView view;
    private final Supplier<Round> round;

    VmRemedies(ClusterView view, Supplier<Round> round) {
        this.view = view;
        this.round = round;
    }

    /** {@link Offers} has yet to take out what the cluster would refuse. */
    Remedy of(VmRecord vm, VmStates.Condition condition) {
        Optional<NodeId> host = vm.phase().node();
        return switch (condition.cause()) {
            case CONFLICTING_COPY -> Obstacles.conflictingCopy(vm).remedy();
            case DECISION_NEEDED -> Remedy.of("bring that host back").or(failOver("fail over to the replica", vm));
            case HOST_MAY_BE_RUNNING -> host.map(FaultRemedies::restartAgent).orElse(Remedy.NONE);
            case HOST_DOWN -> onHostThatIsDown(vm, condition);
            case HOST_OUT_OF_SERVICE -> host.map(its -> withoutItsHost(vm, its)).orElse(Remedy.NONE);
            case NO_POSSIBLE_OWNER, NO_CAPACITY -> Remedies.toStart(round.get(), vm);
            case PLANNED_FAILOVER ->
                vm.replica()
                        .planned()
                        .map(planned -> Remedies.inPlannedFailover(view, vm, planned))
                        .orElse(Remedy.NONE);
            case POSSIBLE_OLD_COPY -> start("if it has not", vm);
            case OUTSIDE_ACT -> afterOutsideAct(vm, condition);
            case REPEATED_FAILURES -> discard(vm).and(start("to try again now", vm));
            case MANUAL_START -> start("", vm);
            case MISSING -> Remedy.of("if it was deleted", ActionKind.REMOVE_VM, vm.id());
            default -> inState(vm, condition.state());
        };
    }

    private Remedy inState(VmRecord vm, VmState state) {
        if (state == VmState.PAUSED && Reports.isResumable(view, vm)) {
            return start("to resume it", vm);
        } else if (state == VmState.STOPPING && SlowShutdowns.describe(view, vm).isPresent()) {
            return turnOff("to turn it off", vm);
        } else if (vm.phase() instanceof Phase.Migrating move
                && OverdueMoves.word(vm, move, view).isPresent()) {
            return Remedy.of(ActionKind.SHOW_OPERATION, move.operation());
        }
        return state == VmState.OFF && vm.desired() == DesiredState.OFF ? discard(vm) : Remedy.NONE;
    }

    private Remedy onHostThatIsDown(VmRecord vm, VmStates.Condition condition) {
        if (condition.state() == VmState.UNMONITORED) {
            return FaultRemedies.confirmDead(
                    "if the host is permanently gone", vm.phase().node().orElseThrow());
        }
        return vm.has(OutsideAct.Kind.SAVED) ? start("to start it without that state", vm) : Remedy.NONE;
    }

    /** For a VM that is not highly available, and whose host is off or gone. */
    private Remedy withoutItsHost(VmRecord vm, NodeId host) {
        Optional<NodeRecord> known = view.node(host).map(NodeView::record);
        if (vm.spec().isProtected() || !known.map(NodeRecord::isConfirmedOff).orElse(true)) {
            return Remedy.NONE;
        } else if (known.isPresent() && !Replicas.of(view, vm).isEmpty()) {
            return ReplicaRules.ofVm(view, vm).map(Obstacle::remedy).orElse(failOver("to start its replica", vm));
        }
        boolean isBound = vm.spec().traits().pin().isPresent()
                || HostSuitability.noOtherHost(view, vm.spec(), host).isPresent();
        return isBound
                ? Remedy.of("if it is lost with its host", ActionKind.REMOVE_VM, vm.id())
                : start("to run it elsewhere", vm);
    }

    private static Remedy afterOutsideAct(VmRecord vm, VmStates.Condition condition) {
        if (condition.state() == VmState.RUNNING) {
            return Remedy.of("to stop it", ActionKind.STOP_VM, vm.id()).and(start("to keep it running", vm));
        } else if (condition.state() == VmState.SAVED) {
            return start("to restore it", vm);
        }
        return vm.has(OutsideAct.Kind.TAKEN_AWAY) ? start("if it runs nowhere", vm) : Remedy.NONE;
    }

    private Remedy discard(VmRecord vm) {
        return Reports.savedOn(view, vm)
                .map(host -> turnOff("to discard its saved state on " + host.id(), vm))
                .orElse(Remedy.NONE);
    }

    /** Its dialog and its command first ask for the word that the host is off. */
    private static Remedy failOver(String text, VmRecord vm) {
        return Remedy.later(text, Action.of(ActionKind.FAIL_OVER_VM, vm.id()));
    }

    private static Remedy start(String text, VmRecord vm) {
        return Remedy.of(text, ActionKind.START_VM, vm.id());
    }

    private static Remedy turnOff(String text, VmRecord vm) {
        return Remedy.of(text, Action.of(ActionKind.STOP_VM, vm.id()).with(ActionOption.OFF));
    }
}
