package io.drover.api;

import com.google.common.collect.Lists;
import io.drover.api.ClusterAccess.Submitted;
import io.drover.engine.coordinator.requests.Request;
import io.drover.engine.coordinator.requests.SeveralVms;
import io.drover.engine.coordinator.requests.Verdict;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.OperationId;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.AddVmResponse;
import io.drover.proto.v1.RemoveVmResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmResult;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Carries out or previews one wish about several VMs. It blocks its thread, and is for that thread alone. */
final class WishRun {
    /** Well below the coordinator's limit for waiting requests. Parts that wait for the hosts' reports wait together. */
    private static final int PARTS_AT_ONCE = 400;

    private final ClusterAccess cluster;
    private final MethodDescriptor<?, ?> single;
    private final RequestContext context;
    private final WishProgress progress;
    private final IdentityHashMap<Request, Part> parts = new IdentityHashMap<>();
    private final List<Request> inOrder = new ArrayList<>();
    private final boolean mayHaveBeenTried;

    /** Turns what the coordinator has answered into a VM's result. The view is from after that answer. */
    interface Answer extends BiFunction<Submitted, ClusterView, VmResult.Builder> {}

    private record Part(int position, Answer answer) {}

    /** Takes the call that does the same for one VM. */
    WishRun(
            ClusterAccess cluster,
            MethodDescriptor<?, ?> single,
            RequestContext context,
            WishProgress progress,
            boolean hasFailedBefore) {
        this.cluster = cluster;
        this.single = single;
        this.context = context;
        this.progress = progress;
        this.mayHaveBeenTried = hasFailedBefore || FirstAnswers.mayHaveBeenTried(context, view());
    }

    ClusterView view() {
        return AnswerThreads.await(cluster.withView(Function.identity()));
    }

    List<Integer> positions() {
        return progress.positions();
    }

    /** Returns the context of one VM's request. Its ID is the same at each try, so that no operation begins twice. */
    RequestContext contextOf(int position) {
        RequestContext.Builder own = context.toBuilder().clearConfirmedPreview();
        return context.getRequestId().isEmpty() || context.getDryRun()
                ? own.clearRequestId().build()
                : own.setRequestId(context.getRequestId() + "/" + position).build();
    }

    /** Does something for one VM. A refusal becomes its result, and any other failure ends the run. */
    void attempt(int position, Runnable work) {
        try {
            work.run();
        } catch (RequestException | CompletionException e) {
            RequestError refusal = FirstAnswers.refusalOf(e).orElseThrow(() -> e);
            progress.put(
                    position,
                    mayHaveBeenTried && FirstAnswers.isDoneAlready(single, e)
                            ? doneAlready()
                            : VmResult.newBuilder().setRefusal(ProblemTrailer.toProto(refusal)));
        }
    }

    private VmResult.Builder doneAlready() {
        return ChangeResponses.empty(single) instanceof AddVmResponse added
                ? VmResult.newBuilder().setAdded(added)
                : VmResult.newBuilder().setRemoved(RemoveVmResponse.getDefaultInstance());
    }

    void put(int position, VmResult.Builder result) {
        progress.put(position, result);
    }

    /** Adds a VM's request to those that {@link #decide} hands to the coordinator. */
    void plan(int position, Request request, Answer answer) {
        parts.put(request, new Part(position, answer));
        inOrder.add(request);
    }

    void decide() {
        ClusterView view = view();
        List<List<Request>> waves = SeveralVms.inWaves(view, inOrder);
        if (context.getDryRun()) {
            List<Request> all = waves.stream().flatMap(List::stream).toList();
            note(
                    all,
                    SeveralVms.preview(view, all).stream()
                            .map(WishRun::answerOf)
                            .toList(),
                    view);
            return;
        }
        List<Submitted> earlier = List.of();
        for (List<Request> wave : waves) {
            earlier.forEach(
                    done -> done.operation().ifPresent(operation -> awaitEnd(new OperationId(operation.getId()))));
            earlier = submit(wave);
        }
    }

    /** Returns the answers of the requests that were accepted. */
    private List<Submitted> submit(List<Request> wave) {
        List<Submitted> accepted = new ArrayList<>();
        for (List<Request> some : Lists.partition(wave, PARTS_AT_ONCE)) {
            List<CompletableFuture<Submitted>> answers = AnswerThreads.await(cluster.submitTogether(some));
            note(some, answers, view());
            answers.stream()
                    .filter(answer -> !answer.isCompletedExceptionally())
                    .forEach(answer -> accepted.add(answer.join()));
        }
        return accepted;
    }

    private void note(List<Request> requests, List<CompletableFuture<Submitted>> answers, ClusterView view) {
        for (int i = 0; i < requests.size(); i++) {
            Part part = Objects.requireNonNull(parts.get(requests.get(i)));
            CompletableFuture<Submitted> answer = answers.get(i);
            attempt(part.position, () -> put(part.position, part.answer.apply(answer.join(), view)));
        }
    }

    static CompletableFuture<Submitted> answerOf(Verdict preview) {
        return switch (preview) {
            case Verdict.Refused refused -> CompletableFuture.failedFuture(new RequestException(refused.problem()));
            case Verdict.Planned planned ->
                CompletableFuture.completedFuture(new Submitted(Optional.empty(), planned.plan(), planned.effects()));
            case Verdict.Accepted same ->
                CompletableFuture.completedFuture(new Submitted(Optional.empty(), same.plan(), same.effects()));
            case Verdict.ForNextCoordinator next -> answerOf(next.then());
        };
    }

    /** An operation that is no longer kept has ended. If the coordinator is gone, the next submission says so. */
    private void awaitEnd(OperationId operation) {
        CompletableFuture<Optional<Throwable>> end = new CompletableFuture<>();
        try (var _ = cluster.watch(operation, _ -> {}, end::complete)) {
            var _ = end.join();
        }
    }
}
