package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Resumes;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.Finding;
import io.drover.model.node.NodeMode;
import io.drover.model.text.Words;
import io.drover.model.update.GuestStop;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateQuestion;
import io.drover.model.update.UpdateWait;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import io.drover.model.windows.RoleState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says whether a host works again after its update. The next host waits for that, whoever leads the rolling update, so
 * that a bad patch goes no further. Pure.
 *
 * <p>A host works if its Windows cluster counts it as up, it has passed its {@link HostTrials}, and the VMs and roles that
 * ran on it run and are ready. Those that a person has stopped meanwhile do not count.
 */
public final class HostAfterUpdate {
    private final ClusterView view;
    private final NodeView host;
    private final TurnReport report;
    private final WindowsHost windows;

    /** Empty once the turn has ended. */
    private final Optional<HostTurn> turn;

    private HostAfterUpdate(TurnQuestions questions) {
        this.view = questions.view();
        this.host = questions.host();
        this.report = questions.report();
        this.windows = new WindowsHost(view, host);
        this.turn =
                new UpdatedHost(view, host).turn().filter(_ -> questions.stage().isPresent());
    }

    /**
     * Returns what is still missing; empty if nothing is, or if the host is not returning from its commands. While the update
     * keeps the host paused, only what must hold before its resume counts.
     */
    public static Optional<Finding<UpdateWait>> shortfall(ClusterView view, NodeView host) {
        return TurnQuestions.of(view, host.id())
                .filter(turn -> turn.stage().equals(Optional.of(RollingUpdate.Stage.RETURNING)))
                .flatMap(HostAfterUpdate::shortfall);
    }

    /** Returns what is still missing in a host's turn, or after it. */
    static Optional<Finding<UpdateWait>> shortfall(TurnQuestions turn) {
        TurnReport report = turn.report();
        boolean awaitsResume = turn.stage().isPresent() && turn.host().record().isPausedByUpdate();
        // A host that has only lost its update is as good as before, and returns to service.
        Optional<String> failure = report.failure()
                .filter(_ -> !awaitsResume || report.checkAfter().isEmpty());
        if (failure.isPresent()) {
            return failure.map(UpdateWait::hostFailed);
        } else if (!turn.boot().equals(Optional.of(report.backIn()))
                || turn.open().equals(Optional.of(UpdateQuestion.Kind.TEST_AFTER))) {
            return Optional.of(UpdateWait.RETURN.because("its test VM has not started yet"));
        } else if (awaitsResume) {
            return new WindowsHost(turn.view(), turn.host()).absence().map(UpdateWait.RETURN::because);
        }
        HostTrials trials = new HostTrials(turn);
        // A failure of its guests ends the turn only once the report has it.
        return ofGuests(turn)
                .map(found -> found.lasting(false))
                .or(() -> turn.open().map(_ -> UpdateWait.RETURN.because("it is being checked for updates again")))
                .or(() -> report.hasPassed()
                        ? Optional.of(UpdateWait.RETURN.because("the VM of its trial is moving back"))
                                .filter(_ -> trials.isUnderWay())
                        : Optional.of(trials.shortfall()));
    }

    /** Returns what the host's Windows cluster and its guests have against it. */
    public static Optional<Finding<UpdateWait>> ofGuests(TurnQuestions turn) {
        return new HostAfterUpdate(turn).ofGuests();
    }

    private Optional<Finding<UpdateWait>> ofGuests() {
        Optional<Finding<UpdateWait>> absence = windows.absence().map(UpdateWait.RETURN::because);
        if (absence.isPresent() || (turn.isPresent() && host.record().isPausedByUpdate())) {
            return absence;
        }
        VmStates states = new VmStates(view);
        Stream<VmRecord> own = turn
                .map(HostTurn::vms)
                .orElseGet(() -> Stream.concat(
                                view.vms().on(host.id()).stream().map(VmRecord::id),
                                report.stops().stream().map(GuestStop::vm))
                        .toList())
                .stream()
                .flatMap(name -> view.vm(name).stream());
        // A VM that has failed over to the host can show a bad patch too.
        Stream<VmRecord> failedHere =
                view.vms().values().stream().filter(vm -> failureOnHost(vm).isPresent());
        Stream<Optional<Finding<UpdateWait>>> ofVms =
                Stream.concat(own, failedHere).map(vm -> ofVm(vm, states));
        return Stream.concat(ofHost(), ofVms)
                .flatMap(Optional::stream)
                .min(Comparator.comparing(shortfall -> !shortfall.isLasting()));
    }

    /**
     * An administrator who has drained the host meanwhile keeps it paused and empty. A stop of the cluster pauses the host
     * too, but only puts off the return of its roles.
     */
    private Stream<Optional<Finding<UpdateWait>>> ofHost() {
        if (host.record().mode() == NodeMode.ACTIVE) {
            return Stream.of(ofWindowsPause(), ofRoles());
        }
        return view.clusterStop().isPresent() ? Stream.of(ofRoles()) : Stream.empty();
    }

    private Optional<Finding<UpdateWait>> ofWindowsPause() {
        boolean isPaused =
                windows.cluster().isPresent() && host.record().windowsPause().isPresent();
        return isPaused
                ? Optional.of(UpdateWait.RETURN.because(
                        WindowsDrains.refusal(view, host.id()).orElse("it is still paused in its Windows cluster")))
                : Optional.empty();
    }

    private Optional<Finding<UpdateWait>> ofVm(VmRecord vm, VmStates states) {
        if (isLeftToAPerson(vm)) {
            return Optional.empty();
        }
        boolean hasLeftOrGivenUp = vm.failed()
                || (!(vm.phase() instanceof Phase.Stopped)
                        && !vm.phase().nodes().contains(host.id()));
        VmStates.Condition condition = states.of(vm);
        Optional<VmFailure> failure = failureOnHost(vm);
        if (failure.isPresent() && (hasLeftOrGivenUp || condition.state() != VmState.RUNNING)) {
            return Optional.of(UpdateWait.RETURN
                    .because("VM " + vm.id() + " has failed on it: "
                            + failure.get().reason())
                    .lasting(hasLeftOrGivenUp));
        } else if (condition.state() != VmState.RUNNING) {
            return Optional.of(UpdateWait.RETURN.because("VM " + vm.id() + " is " + Words.of(condition.state())
                    + (condition.message().isEmpty() ? "" : ": " + condition.message())));
        } else if (!Reports.isWorking(view, vm)) {
            return Optional.of(UpdateWait.RETURN.because("VM " + vm.id() + " is unresponsive"));
        }
        return StartOrder.whyNotReady(view, vm).map(why -> UpdateWait.RETURN.because("VM " + vm.id() + why));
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
        return turn.flatMap(stored -> Resumes.after(view, host.id(), stored.drain())).stream()
                .flatMap(resume -> resume.steps().stream())
                .anyMatch(step -> step.vm().equals(vm.id())
                        && step.attempts() > 0
                        && step.result().isEmpty());
    }

    /** A failure during the drain says nothing about the update, which came later. */
    private Optional<VmFailure> failureOnHost(VmRecord vm) {
        return turn.map(stored -> view.operations().get(stored.drain()))
                .map(drain -> drain.finishedAt().orElse(drain.createdAt()))
                .or(report::backAt)
                .flatMap(since -> vm.failures().stream()
                        .filter(failure -> !failure.isFailover()
                                && failure.node().equals(host.id())
                                && failure.at().isAfter(since))
                        .reduce((earlier, later) -> later));
    }

    private Optional<Finding<UpdateWait>> ofRoles() {
        Set<String> groups = Set.copyOf(turn.map(HostTurn::roles).orElse(List.of()));
        String self = WindowsClusters.nameOf(host);
        return windows.allRoles().stream()
                .filter(role ->
                        groups.contains(role.group()) && !windows.windows().isStoppedOnPurpose(role))
                .filter(role -> role.state() != RoleState.ONLINE)
                .map(role -> role.state() == RoleState.FAILED && role.owner().equalsIgnoreCase(self)
                        ? UpdateWait.hostFailed("the role " + role.name() + " has failed on it")
                        : UpdateWait.RETURN.because("the role " + role.name() + " is "
                                + role.state().text()))
                .min(Comparator.comparing(shortfall -> !shortfall.isLasting()));
    }
}
