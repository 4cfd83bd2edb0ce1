package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Lets a new host join under the name of a fenced one. A fenced host that shows signs of life keeps its VMs, and the
 * new host would start them a second time. So it has to wait until the cluster has released them. Thread-safe.
 */
public final class NameTakeover {
    private NameTakeover() {}

    /**
     * Tries to join. If another host had the name last, it reads whether that one has lost its VMs, and tries again.
     *
     * @param attempt calls the coordination service once
     * @return fails like the last attempt
     */
    public static CompletionStage<NodeRecord> join(
            RecordStore store, Candidate candidate, Function<Candidate, CompletionStage<NodeRecord>> attempt) {
        return attempt.apply(candidate).exceptionallyCompose(failure -> {
            boolean isNameTaken = Failures.cause(failure) instanceof NotAdmittedException refused
                    && refused.refusal().why() == Candidate.Refusal.OTHER_MAY_BE_ALIVE;
            if (!isNameTaken) {
                return CompletableFuture.failedStage(failure);
            }
            return released(store, candidate.first().id())
                    .exceptionally(unreadable -> 0L)
                    .thenCompose(incarnation -> incarnation == 0
                            ? CompletableFuture.failedStage(failure)
                            : attempt.apply(candidate.withReleased(incarnation)));
        });
    }

    /** A fenced incarnation gets no VMs, so the answer stays true. */
    private static CompletionStage<Long> released(RecordStore store, NodeId id) {
        return store.read(RecordKey.of(id))
                .thenCompose(found -> found.map(Versioned::value)
                        .filter(node -> node.fencing() == FencingState.FENCED)
                        .map(node -> keepsVms(store, id).thenApply(keeps -> keeps ? 0L : node.incarnation()))
                        .orElseGet(() -> CompletableFuture.completedStage(0L)));
    }

    private static CompletionStage<Boolean> keepsVms(RecordStore store, NodeId id) {
        return store.read(RecordKey.assignmentsOf(id))
                .thenCompose(assignments -> assignments.stream()
                        .flatMap(own -> own.value().byVm().keySet().stream())
                        .map(vm -> store.read(RecordKey.of(vm))
                                .thenApply(found -> found.filter(record -> mayRunOn(record.value(), id))
                                        .isPresent()))
                        .reduce(
                                CompletableFuture.completedStage(false),
                                (one, other) -> one.thenCombine(other, Boolean::logicalOr)));
    }

    private static boolean mayRunOn(VmRecord vm, NodeId id) {
        return vm.phase().nodes().contains(id) && !vm.spec().isUnleased() && !vm.isKeptSaved();
    }
}
