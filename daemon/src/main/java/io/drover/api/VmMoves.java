package io.drover.api;

import io.drover.api.ClusterAccess.Submitted;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.CompatibilityReport;
import io.drover.proto.v1.MigrateVmRequest;
import io.drover.proto.v1.MigrateVmResponse;
import io.drover.proto.v1.MoveKind;
import io.drover.proto.v1.Objection;
import io.drover.proto.v1.Plan;
import io.drover.proto.v1.PlannedMove;
import io.drover.proto.v1.Severity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Handles VM move requests on the coordinator. The plan is made without consulting the hosts. They check it afterwards,
 * for dry runs and for moves whose kind is chosen automatically. Thread-safe.
 */
final class VmMoves {
    private final ClusterAccess cluster;

    VmMoves(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /** Plans or starts a move. An invalid request fails the stage with a {@link RequestException}. */
    CompletionStage<MigrateVmResponse> migrate(MigrateVmRequest typed) {
        // Plans and the hosts' reports use the cluster's spelling of the name.
        return cluster.vm(typed.getVm())
                .thenCompose(found -> resolved(
                        found.map(vm -> typed.toBuilder().setVm(vm.getName()).build())
                                .orElse(typed)));
    }

    private CompletionStage<MigrateVmResponse> resolved(MigrateVmRequest request) {
        if (request.getAutomatic()) {
            return automatic(request);
        }
        CompletionStage<Submitted> submitted =
                cluster.submit(RequestCodec.read(ClusterServiceGrpc.getMigrateVmMethod(), request));
        if (!request.getContext().getDryRun()) {
            return submitted.thenApply(VmMoves::answer);
        }
        return submitted.thenCompose(planned -> asked(request, planned));
    }

    static MigrateVmResponse answer(Submitted submitted) {
        MigrateVmResponse.Builder answer = MigrateVmResponse.newBuilder()
                .setPlan(RequestCodec.toProto(submitted.plan()))
                .addAllNotes(submitted.plan().notes());
        submitted.operation().ifPresent(answer::setOperation);
        return answer.build();
    }

    /** Adds the hosts' report to a plan. */
    private CompletionStage<MigrateVmResponse> asked(MigrateVmRequest request, Submitted planned) {
        MigrateVmResponse answer = answer(planned);
        return CompatibilityReports.of(answer.getPlan(), request, cluster::agent)
                .thenApply(report -> report.map(
                                each -> answer.toBuilder().setReport(each).build())
                        .orElse(answer));
    }

    private CompletionStage<MigrateVmResponse> automatic(MigrateVmRequest request) {
        MigrateVmRequest.Builder live = as(request, MoveKind.MOVE_KIND_LIVE);
        live.getContextBuilder().setDryRun(true);
        MigrateVmRequest question = live.build();
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getMigrateVmMethod(), question))
                .<CompletionStage<MigrateVmResponse>>handle((planned, failure) ->
                        failure == null ? planned(request, question, planned) : unplanned(request, failure))
                .thenCompose(Function.identity());
    }

    private static MigrateVmRequest.Builder as(MigrateVmRequest request, MoveKind kind) {
        return request.toBuilder().setAutomatic(false).setKind(kind);
    }

    /** The records already rule out a live migration, so the hosts need not be asked. */
    private CompletionStage<MigrateVmResponse> unplanned(MigrateVmRequest request, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof RequestException refused
                        && refused.problem().kind() == ErrorKind.REFUSED
                        && isPermitted(request)
                ? otherwise(request, refused.problem().why())
                : CompletableFuture.failedFuture(cause);
    }

    private static boolean isPermitted(MigrateVmRequest request) {
        return request.getOtherwise() != MoveKind.MOVE_KIND_UNSPECIFIED;
    }

    private CompletionStage<MigrateVmResponse> planned(
            MigrateVmRequest request, MigrateVmRequest question, Submitted planned) {
        // An operation means this is a retry of an already decided request whose answer was lost.
        return planned.operation().isPresent()
                ? CompletableFuture.completedFuture(answer(planned))
                : asked(question, planned).thenCompose(said -> decided(request, question, said));
    }

    private CompletionStage<MigrateVmResponse> decided(
            MigrateVmRequest request, MigrateVmRequest question, MigrateVmResponse said) {
        List<Objection> objections = objections(request.getVm(), said.getReport());
        if (!objections.isEmpty() && isPermitted(request)) {
            return otherwise(request, objections.get(0).getText());
        }
        if (request.getContext().getDryRun()) {
            return CompletableFuture.completedFuture(said);
        }
        if (!objections.isEmpty()) {
            return CompletableFuture.failedFuture(refused(request.getVm(), objections));
        }
        MigrateVmRequest.Builder live = question.toBuilder();
        live.getContextBuilder().setDryRun(false);
        // The hosts were asked about this target.
        targetOf(request.getVm(), said.getPlan()).ifPresent(live::setTarget);
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getMigrateVmMethod(), live.build()))
                .thenApply(VmMoves::answer);
    }

    /** Returns the objections that would make a VM's move fail, in the order reported. */
    static List<Objection> objections(String vm, CompatibilityReport report) {
        return report.getObjectionsList().stream()
                .filter(each -> each.getVm().equals(vm) && each.getSeverity() == Severity.SEVERITY_ERROR)
                .toList();
    }

    /** Where a plan sends a VM; empty if it stays on its node. */
    private static Optional<String> targetOf(String vm, Plan plan) {
        return plan.getMovesList().stream()
                .filter(move -> move.getVm().equals(vm) && !move.getTarget().equals(move.getSource()))
                .map(PlannedMove::getTarget)
                .findFirst();
    }

    private static RequestException refused(String vm, List<Objection> objections) {
        return new RequestException(RequestError.of(
                ErrorKind.REFUSED,
                "VM '" + vm + "' is not migrated",
                "it would not move live: "
                        + String.join(
                                "; ",
                                objections.stream().map(Objection::getText).toList()),
                objections.get(0).getRemedy(),
                "or allow a restart instead: --otherwise restart"));
    }

    /** Uses the operator's fallback kind of move, and notes in the plan why it is not live. */
    private CompletionStage<MigrateVmResponse> otherwise(MigrateVmRequest request, String why) {
        MigrateVmRequest next = as(request, request.getOtherwise()).build();
        return cluster.submit(RequestCodec.read(ClusterServiceGrpc.getMigrateVmMethod(), next))
                .thenApply(submitted -> {
                    MigrateVmResponse.Builder answer = answer(submitted).toBuilder();
                    answer.getPlanBuilder().getMovesBuilderList().stream()
                            .filter(move -> move.getVm().equals(request.getVm()))
                            .forEach(move -> move.setReason(move.getReason() + "; not live: " + why));
                    return answer.build();
                });
    }
}
