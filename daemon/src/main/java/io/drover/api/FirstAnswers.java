package io.drover.api;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.protobuf.Message;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.RequestContext;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the retry of a request the answer of its first try, which the caller has lost. Thread-safe.
 *
 * <p>The coordinator remembers its own answers. Its successor knows a request by the operation that it has begun, and
 * otherwise takes a refusal for a success if that only says that the wanted state holds.
 */
final class FirstAnswers {
    /** Far longer than a client tries. */
    static final Duration KEPT = Duration.ofMinutes(10);

    private static final int KEPT_MAX = 2_000;
    private static final Map<MethodDescriptor<?, ?>, RefusalCode> DONE_ALREADY = Map.of(
            ClusterServiceGrpc.getAddVmMethod(), RefusalCode.VM_EXISTS,
            ClusterServiceGrpc.getRemoveVmMethod(), RefusalCode.NO_SUCH_VM,
            ClusterServiceGrpc.getRemoveNodeMethod(), RefusalCode.NO_SUCH_NODE,
            ClusterServiceGrpc.getRemoveVoterMethod(), RefusalCode.NOT_A_VOTER,
            ClusterServiceGrpc.getArmMethod(), RefusalCode.ALREADY_ARMED);

    private final ClusterAccess cluster;
    private final Cache<HashCode, CompletableFuture<Message>> answers = CacheBuilder.newBuilder()
            .expireAfterWrite(KEPT)
            .maximumSize(KEPT_MAX)
            .build();

    /** The requests of which this coordinator does not know whether it has stored them. */
    private final Cache<HashCode, Boolean> unknown = CacheBuilder.newBuilder()
            .expireAfterWrite(KEPT)
            .maximumSize(KEPT_MAX)
            .build();

    FirstAnswers(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /** Returns the first answer to a request, which {@code decide} gives if there is none yet. */
    @SuppressWarnings("unchecked") // the identity includes the type of the request, and so of its answer
    <Q, R extends Message> CompletionStage<R> of(
            MethodDescriptor<Q, R> method, Q request, Supplier<CompletionStage<R>> decide) {
        RequestContext context = RequestContexts.of(request);
        if (context.getRequestId().isEmpty() || context.getDryRun()) {
            return decide.get();
        }
        HashCode identity = RequestContexts.identity(request);
        CompletableFuture<Message> answer = new CompletableFuture<>();
        CompletableFuture<Message> first = answers.asMap().putIfAbsent(identity, answer);
        if (first != null) {
            return first.thenApply(message -> (R) message);
        }
        boolean wasUnknown = unknown.getIfPresent(identity) != null;
        var _ = CompletableFuture.completedStage(request)
                .thenCompose(_ -> decide.get())
                .exceptionallyCompose(failure -> isDoneAlready(method, failure)
                        ? cluster.withView(view -> wasUnknown || mayHaveBeenTried(context, view))
                                .thenCompose(wasTried -> wasTried
                                        ? CompletableFuture.completedStage(ChangeResponses.empty(method))
                                        : CompletableFuture.failedStage(failure))
                        : CompletableFuture.failedStage(failure))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        answer.complete(done);
                        return;
                    } else if (refusalOf(failure).isEmpty()) {
                        unknown.put(identity, true);
                    }
                    // A refusal has changed nothing, so a retry may as well be decided anew.
                    answers.invalidate(identity);
                    answer.completeExceptionally(failure);
                });
        return answer.thenApply(message -> (R) message);
    }

    /** Returns whether an earlier coordinator may have got this request. */
    static boolean mayHaveBeenTried(RequestContext context, ClusterView view) {
        return context.hasRetryAfter()
                && Times.fromProto(context.getRetryAfter()).compareTo(Duration.between(view.since(), view.now())) > 0;
    }

    /** Returns whether a failure only says that the state holds which this method is to bring about. */
    static boolean isDoneAlready(MethodDescriptor<?, ?> method, Throwable failure) {
        return refusalOf(failure)
                .filter(refusal -> refusal.code() == DONE_ALREADY.get(method))
                .isPresent();
    }

    /** Returns the refusal that a failure is; empty if the request may have taken effect. */
    static Optional<RequestError> refusalOf(Throwable failure) {
        return Throwables.getCausalChain(failure).stream()
                .flatMap(cause ->
                        cause instanceof RequestException refused ? Stream.of(refused.problem()) : Stream.empty())
                .findFirst()
                .filter(problem -> problem.kind() == ErrorKind.REFUSED || problem.kind() == ErrorKind.USAGE);
    }
}
