package io.drover.api.http;

import com.google.common.hash.Hashing;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.sun.net.httpserver.HttpExchange;
import io.drover.api.ProblemTrailer;
import io.drover.model.problem.RefusalCode;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CreateJoinTokenResponse;
import io.drover.proto.v1.Problem;
import io.drover.proto.v1.ProblemKind;
import io.drover.proto.v1.RequestContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/** Passes HTTP calls on to this agent's gRPC service, so that both give the same answers. Blocks; thread-safe. */
final class ApiCalls {
    static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private static final int REQUEST_BYTES_MAX = 1 << 20;

    private final Supplier<Channel> agent;
    private final Optional<PageAccess> access;

    ApiCalls(Supplier<Channel> agent, Optional<PageAccess> access) {
        this.access = access;
        this.agent = agent;
    }

    /** Answers a call whose caller has the method's role. */
    Page answer(ApiMethod method, HttpExchange exchange, Visitor visitor) throws IOException {
        // A foreign page can make a browser send a form, but not this type.
        String type = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Content-Type"), "");
        if (!type.toLowerCase(Locale.ROOT).matches("application/json *(;.*)?")) {
            return refusal(415, ProblemKind.PROBLEM_KIND_USAGE, "the Content-Type is not application/json");
        }
        byte[] body = exchange.getRequestBody().readNBytes(REQUEST_BYTES_MAX + 1);
        if (body.length > REQUEST_BYTES_MAX) {
            return refusal(413, ProblemKind.PROBLEM_KIND_USAGE, "it has more than 1 MiB");
        }
        Message.Builder request;
        try {
            request = method.request(body);
        } catch (IllegalArgumentException e) {
            return refusal(400, ProblemKind.PROBLEM_KIND_USAGE, String.valueOf(e.getMessage()));
        }
        attribute(request, visitor, exchange.getRequestHeaders().getFirst(IDEMPOTENCY_KEY));
        if (method.isStream()) {
            return Page.events(events -> stream(method, request.build(), events));
        }
        try {
            Message answer = ClientCalls.blockingUnaryCall(agent.get(), method.grpc(), options(), request.build());
            if (answer instanceof CreateJoinTokenResponse created
                    && !created.getToken().isEmpty()) {
                // The service has seen only the agent's certificate.
                access.orElseThrow().restrictToken().accept(created.getToken(), visitor.isStillValid());
            }
            return isKnown(answer, exchange) ? new Page(304, Page.JSON, new byte[0]) : Page.of(answer);
        } catch (StatusRuntimeException e) {
            Problem problem = problem(e);
            return new Page(status(problem.getKind()), Page.JSON, ProtoJson.prettyBytes(problem));
        }
    }

    /** Tags the answer, and returns whether the caller has it already. The web UI repeats its queries. */
    private static boolean isKnown(Message answer, HttpExchange exchange) {
        String tag = "\"" + Hashing.murmur3_128().hashBytes(answer.toByteArray()) + "\"";
        exchange.getResponseHeaders().set("ETag", tag);
        return tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
    }

    /** The calls for the further results of one request differ only in how many they skip. */
    private static Message withoutSkip(Message.Builder request) {
        Optional.ofNullable(request.getDescriptorForType().findFieldByName("skip"))
                .ifPresent(request::clearField);
        return request.build();
    }

    /** Names the caller in the events, whatever the request says. */
    private static void attribute(Message.Builder request, Visitor visitor, @Nullable String key) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName("context");
        if (field != null && request.getField(field) instanceof RequestContext given) {
            String id = key == null
                    ? given.getRequestId()
                    : requestId(key, visitor, withoutSkip(request.clone().clearField(field)));
            request.setField(
                    field,
                    given.toBuilder().setActor(visitor.name()).setRequestId(id).build());
        }
    }

    /** A key that is used again for another request must not return the first one's operation. */
    private static String requestId(String key, Visitor visitor, Message request) {
        String whole = String.join(
                "\n",
                key,
                visitor.name(),
                request.getDescriptorForType().getName(),
                ProtoJson.tree(request).toString());
        return UUID.nameUUIDFromBytes(whole.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private void stream(ApiMethod method, Message request, Page.Events events) throws IOException {
        // Closing the context ends the call when the reader has gone.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context before = call.attach();
            try {
                Iterator<Message> answers =
                        ClientCalls.blockingServerStreamingCall(agent.get(), method.grpc(), options(), request);
                while (answers.hasNext()) {
                    events.send("message", ProtoJson.tree(answers.next()));
                }
                events.send("end", JsonNodeFactory.instance.objectNode());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    events.send("problem", ProtoJson.tree(problem(e)));
                }
            } finally {
                call.detach(before);
            }
        }
    }

    private static CallOptions options() {
        return CallOptions.DEFAULT.withDeadlineAfter(PageServer.ANSWER_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Problem problem(StatusRuntimeException failure) {
        return ProblemTrailer.of(failure)
                .orElseGet(() -> Problem.newBuilder()
                        .setKind(
                                switch (failure.getStatus().getCode()) {
                                    case UNAVAILABLE, RESOURCE_EXHAUSTED -> ProblemKind.PROBLEM_KIND_UNREACHABLE;
                                    case DEADLINE_EXCEEDED -> ProblemKind.PROBLEM_KIND_DEADLINE;
                                    default -> ProblemKind.PROBLEM_KIND_FAILED;
                                })
                        .setCode(RefusalCode.OTHER.label())
                        .setWhat("the request was not answered; a change may or may not have been made")
                        .setWhy(String.valueOf(failure.getMessage()))
                        .addRemedies("repeat it with the same " + IDEMPOTENCY_KEY)
                        .build());
    }

    private static int status(ProblemKind kind) {
        return switch (kind) {
            case PROBLEM_KIND_USAGE -> 400;
            case PROBLEM_KIND_REFUSED -> 409;
            case PROBLEM_KIND_NO_COORDINATOR, PROBLEM_KIND_UNREACHABLE -> 503;
            case PROBLEM_KIND_DEADLINE -> 504;
            case PROBLEM_KIND_FAILED, PROBLEM_KIND_UNSPECIFIED, UNRECOGNIZED -> 500;
        };
    }

    /** Returns the answer to a call that has not reached the cluster. */
    static Page refusal(int status, ProblemKind kind, String why) {
        Problem problem = Problem.newBuilder()
                .setKind(kind)
                .setWhat("the request is not accepted")
                .setWhy(why)
                .build();
        return new Page(status, Page.JSON, ProtoJson.prettyBytes(problem));
    }
}
