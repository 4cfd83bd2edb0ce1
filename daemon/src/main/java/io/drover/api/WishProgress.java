package io.drover.api;

import io.drover.proto.v1.VmResult;
import io.drover.proto.v1.VmResults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The results of one wish about several VMs, while they come in. Thread-safe. */
final class WishProgress {
    /** Well below every client's limit for one call. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(2);

    /** Keeps an answer below gRPC's limit of 4 MiB. */
    private static final int RESULTS_MAX = 500;

    private final List<String> vms;
    private final int first;
    private final Map<Integer, VmResult> results = new ConcurrentHashMap<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /** Takes the VMs of the request, and how many of them the caller has results for, from an earlier coordinator. */
    WishProgress(List<String> vms, int first) {
        this.vms = List.copyOf(vms);
        this.first = first;
    }

    /** Returns the positions of the VMs that are to be worked on. */
    List<Integer> positions() {
        return IntStream.range(first, vms.size()).boxed().toList();
    }

    void put(int position, VmResult.Builder result) {
        results.put(position, result.setVm(vms.get(position)).build());
    }

    /** Returns the digest of the results, as those of a preview. */
    String digest() {
        return ConfirmedPreviews.digest(List.copyOf(results.values()));
    }

    void end(boolean isPreview) {
        ended.complete(isPreview ? digest() : "");
    }

    void fail(Throwable failure) {
        ended.completeExceptionally(failure);
    }

    /** Returns the results from a position on, once there are all, or a moment has passed. */
    CompletionStage<VmResults> from(int skip) {
        CompletableFuture<?> soon = results.containsKey(skip + RESULTS_MAX) && !ended.isDone()
                ? CompletableFuture.completedFuture("")
                : ended.copy().completeOnTimeout("", ANSWER_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        return soon.thenApplyAsync(_ -> answer(skip), AnswerThreads::start);
    }

    /** Holds the last result back until the end, so that the answer which completes a preview has its digest. */
    private VmResults answer(int skip) {
        int end = ended.isDone() ? vms.size() : vms.size() - 1;
        VmResults.Builder answer = VmResults.newBuilder()
                .setTotal(vms.size())
                .setDone(first + results.size())
                .setPreview(end == vms.size() ? ended.join() : "");
        IntStream.range(skip, end)
                .takeWhile(results::containsKey)
                .limit(RESULTS_MAX)
                .forEach(at -> answer.addResults(results.get(at)));
        return answer.build();
    }
}
