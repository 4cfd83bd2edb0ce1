package io.drover.api;

import io.drover.codec.Enums;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.model.remedy.Remedy;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends problems to clients: as a gRPC status for any client, and in full in a trailer for Drover's own. */
public final class ProblemTrailer {
    /** The trailer's name on the wire. */
    public static final Metadata.Key<io.drover.proto.v1.Problem> KEY = Metadata.Key.of(
            "drover-problem-bin", ProtoUtils.metadataMarshaller(io.drover.proto.v1.Problem.getDefaultInstance()));

    private static final int WHAT_BYTES = 300;
    private static final int WHY_BYTES = 1200;

    private static final Logger LOG = LoggerFactory.getLogger(ProblemTrailer.class);

    private ProblemTrailer() {}

    /** The error that a client gets for a failure. */
    public static StatusRuntimeException toStatus(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StatusRuntimeException already) {
            return already;
        }
        if (cause instanceof RequestException known) {
            return toStatus(known.problem());
        }
        LOG.error("a request failed unexpectedly", cause);
        return toStatus(RequestError.of(
                ErrorKind.FAILED, "the request failed", "an error inside the agent: " + cause, "see the agent's log"));
    }

    /** The error that a client gets for a problem. */
    public static StatusRuntimeException toStatus(RequestError whole) {
        RequestError problem = shortened(whole);
        return status(problem.kind())
                .withDescription(problem.what() + ": " + problem.why())
                .asRuntimeException(trailers(problem));
    }

    /** A problem may quote a name of any length, and gRPC breaks a call off whose trailers have more than 8 KiB. */
    private static RequestError shortened(RequestError problem) {
        return new RequestError(
                problem.kind(),
                problem.code(),
                shortened(problem.what(), WHAT_BYTES),
                shortened(problem.why(), WHY_BYTES),
                problem.remedies().stream().map(ProblemTrailer::shortened).toList());
    }

    private static Remedy shortened(Remedy remedy) {
        return new Remedy(remedy.steps().stream()
                .map(step -> new Remedy.Step(shortened(step.text(), WHAT_BYTES), step.action(), step.isLater()))
                .toList());
    }

    /** Leaves out the middle, because the end often says what is expected. */
    private static String shortened(String text, int bytes) {
        int width = text.chars().allMatch(each -> each < 128) ? 1 : 3;
        int half = bytes / width / 2;
        return text.length() <= 2 * half
                ? text
                : text.substring(0, half) + "..." + text.substring(text.length() - half);
    }

    /** Returns the trailers that carry a problem. */
    public static Metadata trailers(RequestError problem) {
        Metadata trailers = new Metadata();
        trailers.put(KEY, toProto(problem));
        return trailers;
    }

    /** Returns a problem as clients get it. */
    public static io.drover.proto.v1.Problem toProto(RequestError problem) {
        return io.drover.proto.v1.Problem.newBuilder()
                .setKind(Enums.PROBLEM_KIND.toProto(problem.kind()))
                .setCode(problem.code().label())
                .setWhat(problem.what())
                .setWhy(problem.why())
                .addAllRemedies(RemedyText.of(problem.remedies()))
                .addAllRemedySteps(RemedyMessages.toProto(problem.remedies()))
                .build();
    }

    /** Returns the problem that a call to another agent failed with. */
    public static Optional<io.drover.proto.v1.Problem> of(Throwable failure) {
        return Optional.ofNullable(Status.trailersFromThrowable(failure))
                .flatMap(trailers -> Optional.ofNullable(trailers.get(KEY)));
    }

    private static Status status(ErrorKind kind) {
        return switch (kind) {
            case FAILED -> Status.INTERNAL;
            case USAGE -> Status.INVALID_ARGUMENT;
            case REFUSED -> Status.FAILED_PRECONDITION;
            case NO_COORDINATOR, UNREACHABLE -> Status.UNAVAILABLE;
            case DEADLINE -> Status.DEADLINE_EXCEEDED;
        };
    }
}
