package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.update.UpdateGate;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.RollingUpdateOrder;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateWait;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.RoleState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The trials that prove an updated host: a VM starts there, and a live migration that Drover has asked for arrives. Both
 * count only once the host is back from the reboot that its update needs. Where no VM can migrate live, the start is
 * enough; where the hypervisor has no test VM, the migration is. Pure.
 */
public record HostTrials(TurnQuestions turn) {
    private static final int TRIES = 3;

    /** How long a trial waits for a VM that could migrate to the host, before it moves one off the host first. */
    private static final Duration BEFORE_DETOUR = Duration.ofSeconds(30);

    /** How long it waits for one at all, while all hosts are well. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** How long after a role's arrival its state tells how it has come. */
    private static final Duration JUST_ARRIVED = Duration.ofSeconds(15);

    /** Returns empty unless the host's turn is under way, or has left it unproven. */
    public static Optional<HostTrials> of(ClusterView view, NodeId host) {
        return TurnQuestions.ofAnyTurn(view, host).map(HostTrials::new);
    }

    /** Returns the nodes whose agents know nothing of trials. */
    public static List<NodeId> formerAgents(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> node.live()
                        .map(LiveNode::version)
                        .or(() -> node.report().map(NodeReport::version))
                        .filter(UpdateGate::isFormer)
                        .isPresent())
                .map(NodeView::id)
                .toList();
    }

    /** Returns whether a host that is about to be drained will need no trial migration. */
    public static boolean isStartEnough(ClusterView view, NodeView host) {
        return new TrialMigrations(new Round(view), host).isRuledOut();
    }

    /** Returns why a host could not be proven if it were updated now, worded to follow "because". */
    public static Optional<String> whyUnprovable(ClusterView view, NodeView host, DrainPolicy policy) {
        TrialMigrations moves = new TrialMigrations(new Round(view), host);
        boolean canMigrate =
                moves.hasVmThatLeaves() || moves.toHost().or(moves::offHost).isPresent();
        boolean restartsAVm = view.vms().placedOn(host.id()).stream()
                .anyMatch(vm -> !vm.spec().leavesLive()
                        && (policy.immovable().stopsVm() || vm.spec().plannedFailover()));
        if (!canMigrate && !moves.isRuledOut()) {
            return Optional.of("no VM that can migrate live is running; start one");
        } else if (lacksTestVm(host)) {
            return Optional.of("it has no test VM, and no VM can migrate live to it")
                    .filter(_ -> !canMigrate && !restartsAVm);
        }
        return view.settings()
                .updateHistory()
                .of(host.id())
                .turn()
                .filter(last -> !last.hasStartedBefore() && !last.hasStartedAVm() && !restartsAVm)
                .flatMap(TurnReport::before)
                .map(test -> "its test VM did not start in its last turn: " + test.why());
    }

    /** Begins the trial migration of each unproven host to which no VM has failed back, and returns its VM afterwards. */
    public static void advance(Round round) {
        for (NodeId host : round.view().settings().updateHistory().unprovenHosts()) {
            of(round.view(), host).ifPresent(trials -> trials.migrate(round));
        }
    }

    private void migrate(Round round) {
        if (isMigrationDue()) {
            TrialMigrations moves = new TrialMigrations(round, turn.host());
            boolean hasDetoured = !trials().allMatch(this::leadsToHost);
            moves.toHost()
                    .ifPresentOrElse(
                            move -> begin(
                                    round,
                                    move,
                                    move.failsBack() || hasDetoured ? FailbackMode.NONE : FailbackMode.IMMEDIATE,
                                    "a trial of "),
                            () -> moves.offHost()
                                    .filter(_ -> !hasDetoured && isIdleFor(BEFORE_DETOUR))
                                    .ifPresent(move ->
                                            begin(round, move, FailbackMode.NONE, "it is to return as a trial of ")));
        } else if (isPermitted() && !isClusterBusy()) {
            unreturnedTrial()
                    .flatMap(trial -> new TrialMigrations(round, turn.host()).back(trial))
                    .ifPresent(move -> begin(round, move, FailbackMode.NONE, "it has only come for a trial of "));
        }
    }

    /** The operation's failback says whether its VM returns afterwards. */
    private void begin(Round round, TrialMigrations.Move move, FailbackMode failback, String what) {
        String why = what + host() + " after its update";
        Operation operation = Operation.begun(
                        round.nextOperation(), OperationKind.MIGRATE, Purpose.ROLLING_UPDATE, view().now())
                .vm(move.vm())
                .reason(why)
                .target(move.target())
                .failback(failback)
                .steps(move.steps())
                .roles(move.roles())
                .build();
        move.steps().forEach(step -> round.plan(step.vm(), move.target()));
        round.put(
                operation,
                Reason.of(Severity.INFO, EventKind.MIGRATION, move.vm(), "will move to " + move.target() + ": " + why)
                        .in(operation.id()));
    }

    /** Returns the trial that has just proven the host with a VM of another one. If that VM cannot return soon, it stays. */
    private Optional<Operation> unreturnedTrial() {
        return trials().max(Comparator.comparing(Operation::createdAt))
                .filter(last -> last.failback() == FailbackMode.IMMEDIATE && last.state() == OperationState.COMPLETED)
                .filter(_ -> turn.report().hasTakenAMigration() && !isIdleFor(BEFORE_DETOUR));
    }

    /** Returns whether the VM of a trial is on its way, or is about to return to its own host. */
    public boolean isUnderWay() {
        return unreturnedTrial().isPresent()
                || trials().anyMatch(trial -> !trial.state().isFinal());
    }

    /** Returns whether the host is in service, and a trial migration could still prove it. */
    public boolean lacksOnlyTheMigration() {
        TurnReport report = turn.report();
        return report.backAt().isPresent()
                && report.failure().isEmpty()
                && !report.hasPassed()
                && (report.hasStartedAVm() || lacksTestVm(turn.host()))
                && !report.isStartEnough()
                && turn.host().record().mode() == NodeMode.ACTIVE
                && trials().filter(this::leadsToHost).count() < TRIES;
    }

    private boolean isMigrationDue() {
        return lacksOnlyTheMigration()
                && turn.isBack()
                && turn.boot().equals(Optional.of(turn.report().backIn()))
                && isPermitted()
                && !isClusterBusy()
                && !isMoving()
                && turn.host().record().windowsPause().isEmpty()
                && !hasArrival()
                && failedMigration().isEmpty();
    }

    /** After a cancellation or the end time, no VM is moved for a trial until the update or the host is resumed. */
    private boolean isPermitted() {
        RollingUpdateState state = new RollingUpdateState(view());
        boolean isRunning = state.isLed()
                && state.plannedStart().isEmpty()
                && state.lead()
                        .order()
                        .flatMap(RollingUpdateOrder::until)
                        .filter(view().now()::isAfter)
                        .isEmpty();
        return isRunning
                || turn.report()
                        .endedAt()
                        .filter(end -> view().operations().values().stream()
                                .anyMatch(operation -> isResume(operation)
                                        && operation.createdAt().isAfter(end)))
                        .isPresent();
    }

    private boolean isClusterBusy() {
        return NodeStates.isSettling(view())
                || view().clusterStop().isPresent()
                || !view().settings().failover().isEnabled(view().now())
                || !formerAgents(view()).isEmpty()
                || hasCriticalProbe(turn.host());
    }

    /** A fault that all hosts share, such as a file server outage, closes none of them, but a migration would meet it. */
    private static boolean hasCriticalProbe(NodeView host) {
        return host.report().stream()
                .flatMap(report -> report.health().probes().stream())
                .anyMatch(probe -> probe.level().compareTo(HealthLevel.CRITICAL) >= 0);
    }

    /** Returns the report with what the operations and the test VM show now. */
    public TurnReport observed() {
        TurnReport report = turn.report();
        if (report.backAt().isEmpty()) {
            return report;
        }
        boolean hasStarted = report.hasStartedAVm() || report.after().equals(Optional.of(TestStart.STARTED));
        boolean hasMigrated = report.hasTakenAMigration() || hasArrival();
        return report.with()
                .hasStartedAVm(hasStarted)
                .hasTakenAMigration(hasMigrated)
                .hasPassed(report.hasPassed()
                        || (hasMigrated
                                ? hasStarted || lacksTestVm(turn.host())
                                : hasStarted && report.isStartEnough()))
                .build()
                .failed(hasMigrated ? Optional.empty() : failedMigration());
    }

    /** Returns why the host has not passed. It is final if only a person or a resume can change that. */
    public Finding<UpdateWait> shortfall() {
        TurnReport report = observed();
        if (isMoving() || !report.equals(turn.report()) || report.backAt().isEmpty()) {
            return UpdateWait.RETURN.because(
                    "no VM has " + (report.isStartEnough() ? "started on" : "migrated to") + " it yet");
        } else if (!report.hasStartedAVm() && (report.isStartEnough() || !lacksTestVm(turn.host()))) {
            return unproven("no VM has started on it"
                    + report.after().map(test -> "; test VM: " + test.why()).orElse(""));
        } else if (turn.host().record().mode() != NodeMode.ACTIVE) {
            return unproven("its trial migration waits until the host is resumed");
        } else if (!isPermitted() && (turn.stage().isEmpty() || new RollingUpdateState(view()).isLed())) {
            return unproven("its trial migration waits until the rolling update is resumed or started");
        } else if (!lacksOnlyTheMigration()) {
            return unproven("none of " + TRIES + " trial migrations has reached it");
        }
        boolean areAllWell = new RollingUpdateState(view())
                .hosts().stream()
                        .flatMap(node -> view().node(node).stream())
                        .allMatch(
                                node -> NodeStates.isHeard(node, view().now()) && !HostHealth.isCritical(node, view()));
        return areAllWell
                        && !isClusterBusy()
                        && isIdleFor(PATIENCE)
                        && new TrialMigrations(new Round(view()), turn.host())
                                .toHost()
                                .isEmpty()
                ? unproven("no running VM can migrate live to it")
                : UpdateWait.RETURN.because("no VM has migrated to it yet");
    }

    private static Finding<UpdateWait> unproven(String why) {
        return UpdateWait.hostFailed("it is unproven, because " + why);
    }

    private boolean hasArrival() {
        return view().operations().values().stream()
                .anyMatch(operation -> operation.steps().stream()
                                .anyMatch(step -> step.result().isPresent() && hasArrived(step))
                        || operation.roles().stream().anyMatch(step -> hasMigrated(operation, step)));
    }

    private boolean hasArrived(OperationStep step) {
        return step.state() == StepState.DONE
                && step.target().equals(Optional.of(host()))
                && !step.source().equals(step.target())
                && step.startedAt().filter(this::counts).isPresent();
    }

    /**
     * Windows also brings a role by a failover, or while it is off. So the role must have come while Drover was asking for
     * it, from a host that this coordinator has heard throughout.
     */
    private boolean hasMigrated(Operation operation, RoleStep role) {
        OperationStep step = role.step();
        if (!hasArrived(step)
                || tries(step) == 0
                || operation.emptiesNode()
                || step.finishedAt()
                        .filter(at -> view().now().isBefore(at.plus(JUST_ARRIVED)))
                        .isEmpty()) {
            return false;
        }
        Instant asked = step.startedAt().orElseThrow();
        WindowsClusters windows = new WindowsClusters(view());
        return !view().since().isAfter(asked)
                && !view().findings()
                        .reportingSince()
                        .getOrDefault(role.source(), Instant.MIN)
                        .isAfter(asked)
                && view().node(role.source())
                        .filter(source -> NodeStates.isHeard(source, view().now()))
                        .filter(source -> windows.stateOf(source)
                                .filter(state -> !state.isOut())
                                .isPresent())
                        .filter(source -> source.record()
                                .windows()
                                .loss()
                                .filter(loss -> loss.at().isAfter(asked))
                                .isEmpty())
                        .isPresent()
                && windows.role(role.role(), turn.host())
                        .filter(found -> found.state() == RoleState.ONLINE)
                        .isPresent();
    }

    /** One VM that cannot come is no fault of the host, while another is still on its first try. */
    private Optional<String> failedMigration() {
        List<OperationStep> steps = moves().filter(this::leadsToHost)
                .flatMap(operation -> operation.shownSteps().stream())
                .filter(step -> turn.report().isStartEnough() || step.kind() == MoveKind.LIVE)
                .toList();
        List<OperationStep> failed = steps.stream()
                .filter(step -> step.state() == StepState.FAILED
                        && step.startedAt().filter(this::counts).isPresent())
                .toList();
        boolean hasHope = steps.stream()
                .anyMatch(step -> (step.isPlannedFailover() && step.state() == StepState.DONE)
                        || (!step.state().isFinal() && tries(step) <= (step.state() == StepState.RUNNING ? 1 : 0)));
        return failed.stream().mapToInt(HostTrials::tries).sum() < TRIES || hasHope
                ? Optional.empty()
                : Optional.of("no VM could migrate back to it; "
                        + failed.getFirst().vm() + ": " + failed.getFirst().message());
    }

    private static int tries(OperationStep step) {
        return step.attempts() - step.attemptsPutOff();
    }

    private static boolean lacksTestVm(NodeView host) {
        return host.report()
                .flatMap(NodeReport::updates)
                .filter(UpdateFacts::lacksTestVm)
                .isPresent();
    }

    private boolean isMoving() {
        return moves().anyMatch(operation -> !operation.state().isFinal());
    }

    private boolean isIdleFor(Duration time) {
        Instant last = Stream.concat(
                        moves().flatMap(operation -> operation.finishedAt().stream()), turn.report().backAt().stream())
                .reduce(view().since(), TimeOrder::later);
        return !view().now().isBefore(last.plus(time));
    }

    /** Returns the host's failbacks and trial migrations since it has been back. */
    private Stream<Operation> moves() {
        return Stream.concat(
                view().operations().values().stream()
                        .filter(operation -> isResume(operation)
                                && operation.finishedAt().map(this::counts).orElse(true)),
                trials());
    }

    private Stream<Operation> trials() {
        return view().operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.MIGRATE
                        && operation.purpose() == Purpose.ROLLING_UPDATE
                        && counts(operation.createdAt()))
                .filter(operation -> leadsToHost(operation)
                        || operation.shownSteps().stream()
                                .anyMatch(step -> step.source().equals(Optional.of(host()))));
    }

    private boolean isResume(Operation operation) {
        return operation.kind() == OperationKind.RESUME && operation.node().equals(Optional.of(host()));
    }

    private boolean leadsToHost(Operation operation) {
        return isResume(operation) || operation.target().equals(Optional.of(host()));
    }

    private boolean counts(Instant at) {
        return turn.report().backAt().filter(back -> !at.isBefore(back)).isPresent();
    }

    private ClusterView view() {
        return turn.view();
    }

    private NodeId host() {
        return turn.host().id();
    }
}
