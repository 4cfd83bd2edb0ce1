package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostFailback;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.placement.Choice;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.text.Words;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.Shortfall;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says whether a host works again after its update. The next host waits for that, whoever leads the rolling update, so
 * that a bad patch goes no further. Pure.
 *
 * <p>A host works if its Windows cluster counts it as up, a test VM still starts, the VMs and roles that ran on it run and are ready, and the
 * failback has brought at least one of them back. VMs that only run elsewhere say nothing about the host. Those that a
 * person has stopped meanwhile do not count.
 */
public final class HostAfterUpdate {
    private final ClusterView view;
    private final NodeView host;
    private final HostTurn turn;
    private final WindowsHost windows;
    private final HostFailback failback;

    private HostAfterUpdate(ClusterView view, NodeView host, HostTurn turn) {
        this.view = view;
        this.host = host;
        this.turn = turn;
        this.windows = new WindowsHost(view, host);
        this.failback = new HostFailback(windows, turn);
    }

    /**
     * Returns what is still missing; empty if nothing is, or if the host is not returning from its commands. While the update keeps the
     * host paused, only what must hold before its resume counts.
     */
    public static Optional<Shortfall> shortfall(ClusterView view, NodeView host) {
        boolean isReturning = new RollingUpdateState(view).run().stage() == RollingUpdate.Stage.RETURNING;
        return TurnQuestions.of(view, host.id())
                .filter(turn -> isReturning)
                .flatMap(TurnQuestions::shortfall)
                .or(() -> new UpdatedHost(view, host)
                        .turn()
                        .filter(turn -> isReturning)
                        .flatMap(turn -> new HostAfterUpdate(view, host, turn).shortfall()));
    }

    private Optional<Shortfall> shortfall() {
        Optional<Shortfall> absence = windows.absence().map(Shortfall::notYet);
        if (absence.isPresent() || host.record().isPausedByUpdate()) {
            return absence;
        }
        VmStates states = new VmStates(view);
        // A VM that has failed over to the host can show a bad patch too.
        Stream<VmRecord> failedHere =
                view.vms().values().stream().filter(vm -> failureOnHost(vm).isPresent());
        Stream<Optional<Shortfall>> ofVms = Stream.concat(
                        turn.vms().stream().flatMap(name -> view.vm(name).stream()), failedHere)
                .map(vm -> ofVm(vm, states));
        // An administrator who has drained the host meanwhile keeps it paused and empty.
        Stream<Optional<Shortfall>> ofHost = host.record().mode() == NodeMode.ACTIVE
                ? Stream.of(ofWindowsPause(), ofFailback(), ofRoles())
                : Stream.empty();
        return Stream.concat(ofHost, ofVms)
                .flatMap(Optional::stream)
                .min(Comparator.comparing(shortfall -> !shortfall.isFinal()));
    }

    private Optional<Shortfall> ofWindowsPause() {
        boolean isPaused =
                windows.cluster().isPresent() && host.record().windowsPause().isPresent();
        return isPaused
                ? Optional.of(Shortfall.notYet(
                        WindowsDrains.refusal(view, host.id()).orElse("it is still paused in its Windows cluster")))
                : Optional.empty();
    }

    private Optional<Shortfall> ofVm(VmRecord vm, VmStates states) {
        if (isLeftToAPerson(vm)) {
            return Optional.empty();
        }
        boolean hasLeftOrGivenUp = vm.failed()
                || (!(vm.phase() instanceof Phase.Stopped)
                        && !vm.phase().nodes().contains(host.id()));
        VmStates.Condition condition = states.of(vm);
        Optional<VmFailure> failure = failureOnHost(vm);
        if (failure.isPresent() && (hasLeftOrGivenUp || condition.state() != VmState.RUNNING)) {
            return Optional.of(new Shortfall(
                    "VM " + vm.id() + " has failed on it: " + failure.get().reason(), hasLeftOrGivenUp));
        } else if (condition.state() != VmState.RUNNING) {
            return Optional.of(Shortfall.notYet("VM " + vm.id() + " is " + Words.of(condition.state())
                    + (condition.message().isEmpty() ? "" : ": " + condition.message())));
        } else if (!Reports.isWorking(view, vm)) {
            return Optional.of(Shortfall.notYet("VM " + vm.id() + " is unresponsive"));
        }
        return StartOrder.whyNotReady(view, vm).map(why -> Shortfall.notYet("VM " + vm.id() + why));
    }

    private boolean isLeftToAPerson(VmRecord vm) {
        return vm.desired() == DesiredState.OFF
                || vm.spec().isWatched()
                || vm.has(OutsideAct.Kind.SAVED)
                || ShutdownRules.keptFor(view, vm).isPresent()
                // A guest that is being restored can be paused for a moment.
                || (Reports.isResumable(view, vm)
                        && StartOrder.whyNotReady(view, vm).isEmpty()
                        && !hasFailedToMigrateBack(vm));
    }

    /** A migration that fails in its blackout leaves the guest paused, until its host can resume it. */
    private boolean hasFailedToMigrateBack(VmRecord vm) {
        return failback.steps().stream()
                .anyMatch(step -> step.vm().equals(vm.id())
                        && step.attempts() > 0
                        && step.result().isEmpty());
    }

    /** A failure during the drain says nothing about the update, which came later. */
    private Optional<VmFailure> failureOnHost(VmRecord vm) {
        return failback.drain()
                .flatMap(drain -> vm.failures().stream()
                        .filter(failure -> !failure.isFailover()
                                && failure.node().equals(host.id())
                                && failure.at().isAfter(drain.finishedAt().orElse(drain.createdAt())))
                        .reduce((earlier, later) -> later));
    }

    /** One VM that fails to move back is no fault of the host, if another has arrived. */
    private Optional<Shortfall> ofFailback() {
        List<OperationStep> steps = failback.steps();
        if (steps.stream()
                .anyMatch(step ->
                        step.result().isPresent() || (step.isPlannedFailover() && step.state() == StepState.DONE))) {
            return Optional.empty();
        } else if (steps.stream().anyMatch(step -> !step.state().isFinal())) {
            return Optional.of(Shortfall.notYet("none of its VMs has migrated back to it"));
        }

        return steps.stream()
                .filter(step -> step.state() == StepState.FAILED && isFaultOfHost(step))
                .findFirst()
                .map(step -> Shortfall.failure("no VM could migrate back to it; " + step.vm() + ": " + step.message()));
    }

    /**
     * A failback also fails if the VM's present host goes away, but then before its attempts are used up. A host that has
     * lost its virtual switch is not even tried, and would still not be chosen.
     */
    private boolean isFaultOfHost(OperationStep failed) {
        int attempts = failed.attempts() - failed.attemptsPutOff();
        if (attempts >= view.settings().attemptsPerStep()) {
            return true;
        }
        return (attempts > 0 || view.vms().placedOn(host.id()).isEmpty())
                && view.vm(failed.vm())
                        .filter(vm -> !vm.phase().nodes().contains(host.id()) && Reports.isWorking(view, vm))
                        .map(vm -> Destinations.toMove(new Round(view), vm, MoveKind.LIVE, Optional.of(host.id())))
                        .filter(choice -> !(choice instanceof Choice.Chosen))
                        .isPresent();
    }

    private Optional<Shortfall> ofRoles() {
        Set<String> groups = Set.copyOf(turn.roles());
        List<WindowsCluster.Role> roles = windows.allRoles().stream()
                .filter(role ->
                        groups.contains(role.group()) && !windows.windows().isStoppedOnPurpose(role))
                .toList();
        List<WindowsCluster.Role> here = failback.rolesHere();
        Optional<Shortfall> notRunning = roles.stream()
                .filter(role -> role.state() != RoleState.ONLINE)
                .map(role -> role.state() == RoleState.FAILED && here.contains(role)
                        ? Shortfall.failure("the role " + role.name() + " has failed on it")
                        : Shortfall.notYet("the role " + role.name() + " is "
                                + role.state().text()))
                .min(Comparator.comparing(shortfall -> !shortfall.isFinal()));

        // Windows does not say that a failback has failed, so only the time limit ends this wait.
        boolean isFailbackMissing = failback.expectsRoles() && !roles.isEmpty() && !failback.hasTakenARole();
        return notRunning.or(() -> isFailbackMissing
                ? Optional.of(Shortfall.notYet("none of its roles has migrated back to it"))
                : Optional.empty());
    }
}
