package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.ProofKind;
import io.drover.model.node.VoterSet;
import io.drover.model.vm.VmRecord;
import io.drover.node.port.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Lets a new host join under the name of one that is gone, once the cluster can do without that one. Thread-safe.
 *
 * <p>A fenced host that shows signs of life keeps its VMs, and the new host would start them a second time. So it has to
 * wait until the cluster has released them.
 *
 * <p>The new host also lacks the old one's saved voter state. While the other voters have no majority, nobody could give
 * it a vote or fence it, and it would keep out the very host whose return restores quorum.
 */
public final class NameTakeover {
    private NameTakeover() {}

    /**
     * Tries to join. If another host had the name last, it reads whether that one is needed, and tries again.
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

    private static CompletionStage<Long> released(RecordStore store, NodeId id) {
        return store.read(RecordKey.of(id))
                .thenCompose(found -> found.map(Versioned::value)
                        .filter(node -> node.fencing() == FencingState.FENCED || node.fencing() == FencingState.LEFT)
                        .map(node -> isNeeded(store, node).thenApply(needed -> needed ? 0L : node.incarnation()))
                        .orElseGet(() -> CompletableFuture.completedStage(0L)));
    }

    private static CompletionStage<Boolean> isNeeded(RecordStore store, NodeRecord gone) {
        CompletionStage<Boolean> mayRunVms = gone.proof() == ProofKind.LEASE_EXPIRED
                ? keepsVms(store, gone.id())
                : CompletableFuture.completedStage(false);
        return mayRunVms.thenCombine(isVoteNeeded(store, gone.id()), Boolean::logicalOr);
    }

    private static CompletionStage<Boolean> isVoteNeeded(RecordStore store, NodeId id) {
        return store.read(RecordKey.VOTERS).thenCombine(store.list(RecordKind.LIVE), (found, live) -> {
            VoterSet voters = found.map(Versioned::value).orElse(VoterSet.NONE);
            long others = live.stream()
                    .map(session -> session.value().id())
                    .filter(node -> !node.equals(id) && voters.members().contains(node))
                    .count();
            return voters.members().contains(id) && others < voters.majority();
        });
    }

    /** A fenced incarnation gets no VMs, so the answer no stays true. */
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
