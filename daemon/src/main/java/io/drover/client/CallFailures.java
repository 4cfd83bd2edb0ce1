package io.drover.client;

import io.drover.model.problem.RefusalCode;
import io.drover.platform.remote.LostCalls;
import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.util.Optional;

/** Extracts the problem from a failed call. */
final class CallFailures {
    /** The trailer in which an agent explains a refused call. Part of the wire protocol. */
    static final Metadata.Key<Problem> TRAILER =
            Metadata.Key.of("drover-problem-bin", ProtoUtils.metadataMarshaller(Problem.getDefaultInstance()));

    private CallFailures() {}

    /** Returns the problem that the agent sent, or else one derived from the gRPC status. */
    static Problem of(StatusRuntimeException failure, AgentAddress agent) {
        Metadata trailers = failure.getTrailers();
        return Optional.ofNullable(trailers)
                .map(metadata -> metadata.get(TRAILER))
                .orElseGet(() -> withoutTrailer(failure, agent));
    }

    /** Whether another agent, or the same one later, may give a better answer to the same request. */
    static boolean worthAnotherTry(StatusRuntimeException failure, Problem problem) {
        return switch (problem.getKind()) {
            case PROBLEM_KIND_NO_COORDINATOR, PROBLEM_KIND_UNREACHABLE -> true;
            case PROBLEM_KIND_FAILED,
                    PROBLEM_KIND_USAGE,
                    PROBLEM_KIND_REFUSED,
                    PROBLEM_KIND_DEADLINE,
                    PROBLEM_KIND_UNSPECIFIED,
                    UNRECOGNIZED -> silent(failure) || LostCalls.isLost(failure.getStatus());
        };
    }

    /** Whether the agent accepted the call but did not answer in time. */
    static boolean silent(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static Problem withoutTrailer(StatusRuntimeException failure, AgentAddress agent) {
        Status status = failure.getStatus();
        if (LostCalls.isLost(status)) {
            return problem(ProblemKind.PROBLEM_KIND_UNREACHABLE, "agent " + agent, cause(failure));
        }
        String description = Optional.ofNullable(status.getDescription()).orElse("no further details");
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED ->
                problem(ProblemKind.PROBLEM_KIND_FAILED, "agent " + agent + " did not answer in time", "");
            case INVALID_ARGUMENT, NOT_FOUND, OUT_OF_RANGE -> problem(ProblemKind.PROBLEM_KIND_USAGE, description, "");
            case FAILED_PRECONDITION, ALREADY_EXISTS, PERMISSION_DENIED, UNAUTHENTICATED, RESOURCE_EXHAUSTED ->
                problem(ProblemKind.PROBLEM_KIND_REFUSED, description, "");
            case UNIMPLEMENTED ->
                problem(
                                ProblemKind.PROBLEM_KIND_FAILED,
                                "agent " + agent + " does not support this request",
                                "the agent has a different version than this command, the request needs TLS, or the"
                                        + " address belongs to another program")
                        .toBuilder()
                        .setCode(RefusalCode.UNKNOWN_CALL.label())
                        .build();
            default ->
                problem(
                        ProblemKind.PROBLEM_KIND_FAILED,
                        "agent " + agent + " could not process the request",
                        status.getCode() + ": " + description);
        };
    }

    private static Problem problem(ProblemKind kind, String what, String why) {
        return Problem.newBuilder().setKind(kind).setWhat(what).setWhy(why).build();
    }

    private static String cause(Throwable failure) {
        Throwable deepest = failure;
        while (deepest.getCause() != null) {
            deepest = deepest.getCause();
            if (deepest instanceof CertPathBuilderException || deepest instanceof CertPathValidatorException) {
                return "your credentials cannot verify its certificate (" + deepest.getMessage()
                        + "); if the cluster's CA was replaced, they must be issued again";
            }
        }
        String text = deepest instanceof StatusRuntimeException status
                ? status.getStatus().getDescription()
                : deepest.getMessage();
        return text == null ? deepest.getClass().getSimpleName() : text;
    }
}
