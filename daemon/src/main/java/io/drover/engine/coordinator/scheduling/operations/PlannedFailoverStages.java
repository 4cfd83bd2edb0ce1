package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CopyChoices;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.scheduling.targets.ReturningSteps;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.ReplicaOrder.Kind;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Takes a VM's {@link PlannedFailover} from stage to stage. This needs no operation: without one, it is cancelled if it can
 * be, and otherwise completed. Pure.
 */
public final class PlannedFailoverStages {
    /** For replication that is catching up, and for last changes that make no progress. */
    private static final Duration PROGRESS_LIMIT = Duration.ofMinutes(10);
    /** For calls that fail or are not answered. */
    private static final Duration CALL_LIMIT = Duration.ofMinutes(2);
    /** The guest is off while the source's calls fail, so they get less time. */
    private static final Duration PREPARATION_ERROR_LIMIT = Duration.ofSeconds(30);
    /** Progress is stored no more often than this. */
    private static final Duration PROGRESS_STEP = Duration.ofSeconds(10);

    /** The same for a wait for other VMs. */
    private static final Duration WAIT_STEP = Duration.ofSeconds(30);

    private final Round round;
    private final ClusterView view;
    private final VmRecord vm;
    private final PlannedFailover planned;

    private PlannedFailoverStages(Round round, VmRecord vm, PlannedFailover planned) {
        this.round = round;
        this.view = round.view();
        this.vm = vm;
        this.planned = planned;
    }

    public static void advance(Round round) {
        if (NodeStates.isSettling(round.view())) {
            return;
        }
        for (VmRecord vm : round.vms().unsettled()) {
            vm.replica().underWay().ifPresent(planned -> new PlannedFailoverStages(round, vm, planned).advance());
        }
    }

    private void advance() {
        switch (planned.stage()) {
            case CHECKING -> check();
            case SYNCHRONIZING -> synchronize();
            case CANCELLING -> awaitCancellation();
            case REVERSING -> awaitReversal();
            case NOT_BEGUN, CANCELLED, REVERSED, NOT_REVERSED -> throw new AssertionError("ended: " + planned);
        }
    }

    private void check() {
        Optional<String> failure =
                whyUnwanted().or(this::obstacle).or(this::failedCheck).or(this::refusal);
        if (failure.isPresent()) {
            end(Stage.NOT_BEGUN, failure.get());
        } else if (PlannedFailoverWaits.of(round, vm, planned).isEmpty()) {
            VmRecord next = with(vm, planned.in(Stage.SYNCHRONIZING, view.now()));
            boolean isToStop = vm.phase() instanceof Phase.Placed;
            round.put(
                    isToStop ? next.withStopRequest(StopRequest.of(planned.operation(), false)) : next,
                    event(
                            Severity.INFO,
                            (isToStop ? "is shut down on " : "is off on ") + planned.source()
                                    + " for a planned failover to " + planned.target()));
        } else if (hasLasted(WAIT_STEP)
                && PlannedFailoverNeeds.unmet(round, vm, planned).isEmpty()) {
            // The time that it waits for other VMs counts against no limit of its own.
            round.put(with(vm, planned.withSince(view.now())));
        }
    }

    private Optional<String> refusal() {
        return operation()
                .filter(operation -> vm.phase() instanceof Phase.Placed)
                .flatMap(operation -> DrainStops.refusal(round, operation, vm.id()));
    }

    /** The step itself may be missing, because its write is separate and can fail. */
    private Optional<String> whyUnwanted() {
        boolean isWanted = operation()
                .filter(operation -> !operation.state().isFinal() && !operation.cancelRequested())
                .filter(operation -> operation
                        .step(vm.id())
                        .filter(step -> step.state().isFinal() || step.cancelRequested())
                        .isEmpty())
                .isPresent();
        if (!isWanted || round.isStopped()) {
            return Optional.of("its move was cancelled");
        }
        return Replicas.isOn(vm, planned.source()) && !(vm.phase() instanceof Phase.Migrating)
                ? Optional.empty()
                : Optional.of("it has left " + planned.source());
    }

    /** A host that is out of contact for a moment is waited for. */
    private Optional<String> obstacle() {
        if (!isInContact(planned.source()) || !isInContact(planned.target())) {
            return Optional.empty();
        } else if (ShutdownRules.drainOf(round, planned.source()).isPresent()) {
            return Optional.of(planned.source() + " is shutting down");
        }
        MovePlanner.Decision decision = round.unreserved(
                vm.id(),
                () -> PlannedFailoverRules.choose(
                        round, round.hosts(), operation().orElseThrow(), vm));
        return decision instanceof MovePlanner.Blocked blocked
                ? Optional.of(blocked.obstacle().why())
                : Optional.empty();
    }

    private Optional<String> failedCheck() {
        for (NodeId host : new NodeId[] {planned.source(), planned.target()}) {
            Optional<ReplicaResult> result = PlannedFailovers.result(view, vm, host, Kind.CHECK);
            if (isGone(host)) {
                return Optional.of(host + " is down");
            } else if (result.filter(found -> isRefused(found) || (!found.isSuccess() && hasLasted(CALL_LIMIT)))
                    .isPresent()) {
                return result.map(ReplicaResult::text);
            }
        }
        return PlannedFailoverNeeds.unmet(round, vm, planned)
                .filter(why -> hasLasted(PROGRESS_LIMIT))
                .map(why -> "it has waited too long for " + why);
    }

    private void synchronize() {
        Optional<String> failure = whyUnwanted()
                .or(this::lostHost)
                .or(() -> vm.phase() instanceof Phase.Stopped ? failedPreparation() : failedShutdown());
        Optional<Replicas.Standby> replica = Replicas.of(view, vm).stream()
                .filter(standby -> standby.host().id().equals(planned.target()))
                .findFirst();
        if (failure.isPresent()) {
            PlannedFailover next = planned.in(Stage.CANCELLING, view.now()).withFailure(failure.get());
            boolean isOwnStop = vm.stopRequest()
                    .filter(request -> request.operation().equals(planned.operation()))
                    .isPresent();
            round.put(with(isOwnStop ? vm.withoutStopRequest() : vm, next), event(Severity.WARNING, next.text()));
        } else if (vm.phase() instanceof Phase.Stopped
                && PlannedFailovers.hasSentLastChanges(view, vm, planned)
                && PlannedFailovers.haveLastChangesArrived(view, vm, planned)
                && replica.isPresent()) {
            commit(replica.get());
        } else {
            noteProgress();
        }
    }

    private Optional<String> lostHost() {
        if (isGone(planned.source()) || isGone(planned.target())) {
            return Optional.of((isGone(planned.source()) ? planned.source() : planned.target()) + " is down");
        } else if (!vm.conflictingHosts().isEmpty()) {
            return Optional.of(Obstacles.conflictingCopy(vm).why());
        }
        return round.node(planned.target())
                .filter(node -> node.mode() != NodeMode.ACTIVE)
                .map(node -> node.id() + " was taken out of service");
    }

    private Optional<String> failedShutdown() {
        if (vm.stopRequest()
                .filter(request -> request.operation().equals(planned.operation()))
                .isEmpty()) {
            return Optional.of("it was started, or is being stopped for another reason");
        }
        Duration limit = view.settings().shutdownTimeout().plus(PROGRESS_LIMIT);
        return vm.failed() || !view.now().isBefore(lastSignOfShutdown().plus(limit))
                ? Optional.of("it has not shut down")
                : Optional.empty();
    }

    private Optional<String> failedPreparation() {
        Optional<ReplicaResult> result = PlannedFailovers.result(view, vm, planned.source(), Kind.SYNCHRONIZE);
        boolean hasAnswered = planned.percent() > 0;
        if (result.filter(found ->
                        isRefused(found) || (!found.isSuccess() && hasAnswered && hasLasted(PREPARATION_ERROR_LIMIT)))
                .isPresent()) {
            return result.map(ReplicaResult::text);
        } else if (planned.percent() == ReplicaResult.COMPLETE && hasLasted(CALL_LIMIT)) {
            return Optional.of("the hosts have not both confirmed that its last changes arrived");
        }
        // Until the first answer, the guest's shutdown counts as progress.
        Instant progress = hasAnswered
                ? since()
                : lastSignOfShutdown().plus(view.settings().shutdownTimeout());
        return view.now().isBefore(progress.plus(PROGRESS_LIMIT))
                ? Optional.empty()
                : Optional.of("sending its last changes made no progress");
    }

    private Instant lastSignOfShutdown() {
        return operation()
                .flatMap(operation -> operation.step(vm.id()))
                .flatMap(OperationStep::shuttingDownAt)
                .map(at -> TimeOrder.later(at, since()))
                .orElseGet(this::since);
    }

    private void noteProgress() {
        PlannedFailovers.result(view, vm, planned.source(), Kind.SYNCHRONIZE)
                .map(result -> Math.max(1, result.percent()))
                .filter(percent -> percent > planned.percent() && (planned.percent() == 0 || hasLasted(PROGRESS_STEP)))
                .ifPresent(percent ->
                        round.put(with(vm, planned.withPercent(percent).withSince(view.now()))));
    }

    /** From this write on, the VM is the target's. It fails if the record of either host has changed meanwhile. */
    private void commit(Replicas.Standby replica) {
        VmRecord next = CopyChoices.failedOverTo(view, vm, replica)
                .withFailed(false)
                .withDrainedFrom(ReturningSteps.home(round, operation().orElseThrow(), vm, planned.source()));
        round.put(
                // A prepared copy cannot start, whatever its automatic start action.
                with(
                        next.withReplica(next.replica().withMayOldCopyStart(false)),
                        planned.in(Stage.REVERSING, view.now())),
                Set.of(planned.source(), planned.target()),
                event(Severity.INFO, "has sent its last changes, and fails over to " + planned.target()));
    }

    /** A refusal means that the copy is no primary, so there is nothing to cancel. */
    private void awaitCancellation() {
        if (view.node(planned.source()).isEmpty()
                || PlannedFailovers.result(view, vm, planned.source(), Kind.CANCEL)
                        .filter(result -> result.isSuccess() || isRefused(result))
                        .isPresent()) {
            end(Stage.CANCELLED, planned.failure());
        }
    }

    private void awaitReversal() {
        if (vm.replica().isFailoverPending() || !isInContact(planned.target())) {
            return;
        } else if (PlannedFailovers.isReversed(view, vm, planned)) {
            end(Stage.REVERSED, "");
            return;
        }
        Instant back = SignsOfLife.knownSince(view.node(planned.target()).orElseThrow(), view);
        boolean isLost =
                round.node(planned.source()).map(NodeRecord::isConfirmedOff).orElse(true);
        if (isLost || (hasLasted(CALL_LIMIT) && !view.now().isBefore(back.plus(CALL_LIMIT)))) {
            end(
                    Stage.NOT_REVERSED,
                    PlannedFailovers.result(view, vm, planned.target(), Kind.REVERSE)
                            .filter(result -> !result.isSuccess())
                            .map(ReplicaResult::text)
                            .orElse("the hosts have not both confirmed the state of their copies"));
        }
    }

    private void end(Stage last, String failure) {
        boolean owesStart =
                last != Stage.NOT_BEGUN && vm.phase() instanceof Phase.Stopped && vm.desired() == DesiredState.RUNNING;
        PlannedFailover ended = planned.in(last, view.now())
                .withFailure(failure)
                .withOwesStart(owesStart ? OptionalLong.of(vm.generation()) : OptionalLong.empty());
        round.put(with(vm, ended), event(last == Stage.REVERSED ? Severity.INFO : Severity.WARNING, ended.text()));
    }

    private static VmRecord with(VmRecord record, PlannedFailover next) {
        return record.withReplica(record.replica().withPlanned(Optional.of(next)));
    }

    private Reason event(Severity severity, String text) {
        return Reason.of(severity, EventKind.VM, vm.id(), text).in(planned.operation());
    }

    private Optional<Operation> operation() {
        return round.operation(planned.operation());
    }

    private static boolean isRefused(ReplicaResult result) {
        return result.outcome() == ReplicaResult.Outcome.REFUSED;
    }

    private boolean isInContact(NodeId host) {
        return view.node(host)
                .filter(node -> NodeStates.isInContact(node, view))
                .isPresent();
    }

    private boolean isGone(NodeId host) {
        return round.node(host).map(NodeStates::isGone).orElse(true);
    }

    /** A new coordinator waits anew, because it has yet to hear the hosts' answers. */
    private Instant since() {
        return TimeOrder.later(planned.since(), view.since());
    }

    private boolean hasLasted(Duration limit) {
        return !view.now().isBefore(since().plus(limit));
    }
}
