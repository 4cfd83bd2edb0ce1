package io.drover.api;

import static io.drover.api.AnswerThreads.await;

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
import io.drover.proto.v1.VmStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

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
        return AnswerThreads.build(() -> {
            // Plans and the hosts' reports use the cluster's spelling of the name.
            String name =
                    await(cluster.vm(typed.getVm())).map(VmStatus::getName).orElse(typed.getVm());
            MigrateVmRequest request = typed.toBuilder().setVm(name).build();
            if (request.getAutomatic()) {
                return automatic(request);
            }
            Submitted submitted = submit(request);
            return request.getContext().getDryRun() ? asked(request, submitted) : answer(submitted);
        });
    }

    private Submitted submit(MigrateVmRequest request) {
        return await(cluster.submit(RequestCodec.read(ClusterServiceGrpc.getMigrateVmMethod(), request)));
    }

    static MigrateVmResponse answer(Submitted submitted) {
        MigrateVmResponse.Builder answer = MigrateVmResponse.newBuilder()
                .setPlan(RequestCodec.toProto(submitted.plan()))
                .addAllNotes(submitted.plan().notes());
        submitted.operation().ifPresent(answer::setOperation);
        return answer.build();
    }

    /** Adds the hosts' report to a plan. */
    private MigrateVmResponse asked(MigrateVmRequest request, Submitted planned) {
        MigrateVmResponse.Builder answer = answer(planned).toBuilder();
        await(CompatibilityReports.of(answer.getPlan(), request, cluster::agent))
                .ifPresent(answer::setReport);
        return answer.build();
    }

    /** Migrates live if neither the records nor the hosts object, and otherwise in the way that the operator permits. */
    private MigrateVmResponse automatic(MigrateVmRequest request) {
        MigrateVmRequest.Builder live = as(request, MoveKind.MOVE_KIND_LIVE);
        live.getContextBuilder().setDryRun(true);
        MigrateVmRequest question = live.build();
        Submitted planned;
        try {
            planned = submit(question);
        } catch (CompletionException e) {
            // The records already rule out a live migration, so the hosts need not be asked.
            if (e.getCause() instanceof RequestException refused
                    && refused.problem().kind() == ErrorKind.REFUSED
                    && isPermitted(request)) {
                return otherwise(request, refused.problem().why());
            }
            throw e;
        }
        // An operation means this is a retry of an already decided request whose answer was lost.
        return planned.operation().isPresent() ? answer(planned) : decided(request, question, asked(question, planned));
    }

    private static MigrateVmRequest.Builder as(MigrateVmRequest request, MoveKind kind) {
        return request.toBuilder().setAutomatic(false).setKind(kind);
    }

    private static boolean isPermitted(MigrateVmRequest request) {
        return request.getOtherwise() != MoveKind.MOVE_KIND_UNSPECIFIED;
    }

    private MigrateVmResponse decided(MigrateVmRequest request, MigrateVmRequest question, MigrateVmResponse said) {
        List<Objection> objections = objections(request.getVm(), said.getReport());
        if (!objections.isEmpty() && isPermitted(request)) {
            return otherwise(request, objections.get(0).getText());
        }
        if (request.getContext().getDryRun()) {
            return said;
        }
        if (!objections.isEmpty()) {
            throw refused(request.getVm(), objections);
        }
        MigrateVmRequest.Builder live = question.toBuilder();
        live.getContextBuilder().setDryRun(false);
        // The hosts were asked about this target.
        targetOf(request.getVm(), said.getPlan()).ifPresent(live::setTarget);
        return answer(submit(live.build()));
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
    private MigrateVmResponse otherwise(MigrateVmRequest request, String why) {
        MigrateVmResponse.Builder answer =
                answer(submit(as(request, request.getOtherwise()).build())).toBuilder();
        answer.getPlanBuilder().getMovesBuilderList().stream()
                .filter(move -> move.getVm().equals(request.getVm()))
                .forEach(move -> move.setReason(move.getReason() + "; not live: " + why));
        return answer.build();
    }
}
