package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.ReplicaPreview;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.Limits;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Handles requests to fail over to Hyper-V replicas, to test them, and to prepare a VM for that. */
final class ReplicaRequests {
    /** A prepared VM boots only with a quorum, which has to survive the loss of the other host. */
    private static final int VOTERS_TO_PREPARE = 3;

    private ReplicaRequests() {}

    static Verdict answer(ClusterView view, Request.FailOverReplicas request) {
        return answer(
                view,
                request,
                (round, vms) -> request.isTest()
                        ? vms.stream()
                                .map(vm -> ReplicaPreview.ofTest(round, vm))
                                .toList()
                        : ReplicaPreview.ofFailover(round, vms, request.node().isEmpty()));
    }

    /** Returns what a failover would be answered once the VMs' host is confirmed to be off. */
    static Verdict answerOnceOff(ClusterView view, Request.FailOverReplicas request) {
        return answer(view, request, ReplicaPreview::ofHostLoss);
    }

    private static Verdict answer(
            ClusterView view,
            Request.FailOverReplicas request,
            BiFunction<Round, List<VmRecord>, List<ReplicaRecovery>> previews) {
        String what = request.isTest() ? "no replica is tested" : "nothing fails over";
        return unknownName(view, request)
                .or(() -> Verdicts.unlessRunning(view, what))
                .orElseGet(() -> decide(new Round(view), request, previews, what));
    }

    private static Optional<Verdict> unknownName(ClusterView view, Request.FailOverReplicas request) {
        return request.node()
                .filter(node -> view.node(node).isEmpty())
                .map(node -> Verdicts.unknownNode(view, node))
                .or(() -> request.vms().stream()
                        .filter(vm -> view.vm(vm).isEmpty())
                        .findFirst()
                        .map(vm -> Verdicts.unknownVm(view, vm)));
    }

    private static Verdict decide(
            Round round,
            Request.FailOverReplicas request,
            BiFunction<Round, List<VmRecord>, List<ReplicaRecovery>> previews,
            String what) {
        List<VmRecord> vms = chosen(round.view(), request);
        if (vms.isEmpty()) {
            return Verdicts.refused(
                    what,
                    request.node().orElseThrow() + " has no VM that depends on a replica",
                    Remedy.of(ActionKind.LIST_VMS));
        } else if (vms.size() > Limits.VMS_PER_NODE) {
            return Verdicts.refused(
                    what,
                    vms.size() + " VMs are chosen (expected: at most " + Limits.VMS_PER_NODE + ")",
                    "name fewer VMs");
        }
        List<ReplicaRecovery> preview = previews.apply(round, vms);
        Plan plan = Plan.EMPTY.withReplicas(preview);
        return unlessIdle(round, request, vms, what)
                .or(() -> unlessAnyIsPossible(preview, what).map(refusal -> Previews.showing(plan, refusal)))
                .orElseGet(() -> accept(round, request, plan));
    }

    private static List<VmRecord> chosen(ClusterView view, Request.FailOverReplicas request) {
        if (request.node().isEmpty()) {
            return request.vms().stream()
                    .distinct()
                    .flatMap(name -> view.vm(name).stream())
                    .toList();
        }
        return view.vms().values().stream()
                .filter(vm -> Replicas.isOn(vm, request.node().orElseThrow())
                        && (request.isTest() || !vm.spec().isProtected()))
                .toList();
    }

    /** A test would take memory from another test or from a failover. */
    private static Optional<Verdict> unlessIdle(
            Round round, Request.FailOverReplicas request, List<VmRecord> vms, String what) {
        Stream<Operation> rivals = request.isTest()
                ? round.running().stream()
                : vms.stream().flatMap(vm -> round.operationOn(vm.id()).stream());
        return rivals.filter(other -> other.kind().isOfReplicas())
                .findFirst()
                .map(other -> Verdicts.refused(
                        what,
                        "the " + other.kind().text() + " " + other.id() + " is still running",
                        Remedy.of(ActionKind.WATCH_OPERATION, other.id())));
    }

    private static Optional<Verdict> unlessAnyIsPossible(List<ReplicaRecovery> preview, String what) {
        if (preview.stream().anyMatch(ReplicaRecovery::isPossible)) {
            return Optional.empty();
        }
        ReplicaRecovery first = preview.stream()
                .filter(each -> each.replica().isPresent())
                .findFirst()
                .orElse(preview.get(0));
        Obstacle obstacle = first.obstacles().get(0);
        return Optional.of(Verdicts.refused(what, first.vm().id() + ": " + obstacle.why(), remedy(obstacle)));
    }

    private static Verdict accept(Round round, Request.FailOverReplicas request, Plan plan) {
        Instant now = round.view().now();
        Request.Context context = request.context();
        OperationKind kind = request.isTest() ? OperationKind.REPLICA_TEST : OperationKind.REPLICA_FAILOVER;
        // A node's VMs that have no replica, or need none, are in the preview, but do not make the operation fail.
        List<OperationStep> steps = plan.replicas().stream()
                .filter(each -> request.node().isEmpty()
                        || (each.target().isPresent()
                                && (request.isTest() || !ReplicaRules.needsNoRecovery(round.view(), each.vm()))))
                .map(each -> step(round.view(), each, request.isTest()))
                .toList();
        List<VmRecord> possible = plan.replicas().stream()
                .filter(ReplicaRecovery::isPossible)
                .map(ReplicaRecovery::vm)
                .toList();
        if (!request.isTest()) {
            possible.forEach(vm -> VmRequests.cancelOthers(round, vm));
            round.running().stream()
                    .filter(other -> other.kind() == OperationKind.REPLICA_TEST)
                    .forEach(test -> round.put(test.cancelling()));
        }
        Operation operation = Operation.begun(round.nextOperation(), kind, Purpose.REQUEST, now)
                .actor(context.actor())
                .reason(context.reason())
                .requestId(context.requestId())
                .steps(steps)
                .build();
        String text = kind.text() + " begins for "
                + Summaries.names(possible.stream().map(VmRecord::id).toList()) + Verdicts.because(context);
        round.put(
                operation,
                Reason.of(Severity.INFO, EventKind.OPERATION, operation.id(), text)
                        .in(operation.id())
                        .by(context.actor()));
        return Verdicts.accepted(round, operation, plan);
    }

    private static OperationStep step(ClusterView view, ReplicaRecovery preview, boolean isTest) {
        Instant now = view.now();
        boolean needsRelease =
                !isTest && ReplicaRules.liveHost(view, preview.vm()).isPresent();
        OperationStep step = OperationStep.queued(
                preview.vm().id(), MoveKind.RESTART, preview.vm().phase().node());
        return preview.obstacles().stream()
                .findFirst()
                .map(obstacle -> step.ended(StepState.FAILED, now, obstacle.why(), remedy(obstacle), Optional.empty()))
                .orElseGet(() -> needsRelease
                        ? step.to(preview.target().orElseThrow()).waitingSince(now)
                        : step.to(preview.target().orElseThrow()));
    }

    private static Remedy remedy(Obstacle obstacle) {
        return obstacle.remedy().orElse(Remedy.of(ActionKind.SHOW_STATUS));
    }

    /** Returns why a VM cannot be given {@code prepareReplica}, if it asks for that. */
    static Optional<Verdict> unlessPreparable(ClusterView view, String what, VmSpec vm) {
        if (!vm.prepareReplica()) {
            return Optional.empty();
        }
        int voters = view.voters().members().size();
        if (voters < VOTERS_TO_PREPARE) {
            return Optional.of(Verdicts.refused(
                    what,
                    "a prepared VM needs a quorum to start after a boot, so the cluster needs " + VOTERS_TO_PREPARE
                            + " voters, and it has " + voters,
                    Remedy.of("add a witness on any third machine", ActionKind.INVITE_NODE)));
        }
        return ProtectionLevels.unlessManaged(what, vm);
    }
}
