package io.drover.model.problem;

import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link FailoverOutcome} that concerns Hyper-V replicas.
 *
 * @param undecided the VMs that stay down until an administrator decides about their replicas
 * @param losses one for each VM that has failed over to its replica, whether or not it runs yet
 * @param isInProgress whether such a failover has yet to end
 */
public record ReplicaOutcome(List<VmId> undecided, List<Loss> losses, boolean isInProgress) {
    public static final ReplicaOutcome NONE = new ReplicaOutcome(List.of(), List.of(), false);

    private static final int LOSSES_LISTED = 30;

    /**
     * What a VM may have lost.
     *
     * @param safeUntil the time after which its writes may be missing; empty if unknown
     */
    public record Loss(VmId vm, Optional<Instant> safeUntil) {}

    /** Puts the largest loss first. An unknown one may be of any size. */
    public ReplicaOutcome {
        undecided = List.copyOf(undecided);
        losses = losses.stream()
                .sorted(Comparator.comparing((Loss loss) -> loss.safeUntil.orElse(Instant.MIN))
                        .thenComparing(Loss::vm))
                .toList();
    }

    boolean hasFailedOver(VmId vm) {
        return losses.stream().anyMatch(loss -> loss.vm.equals(vm));
    }

    /** Returns a clause for each loss. The last may stand for many, and gives the largest of theirs. */
    List<String> lossClauses() {
        List<String> clauses = new ArrayList<>();
        losses.stream().limit(LOSSES_LISTED).forEach(loss -> clauses.add(clause(loss.vm.value(), loss)));
        if (losses.size() > LOSSES_LISTED) {
            clauses.add(clause(Summaries.count(losses.size() - LOSSES_LISTED, "more VM"), losses.get(LOSSES_LISTED)));
        }
        return clauses;
    }

    private static String clause(String who, Loss loss) {
        return who + " may have lost "
                + loss.safeUntil.map(time -> "the writes after " + time).orElse("an unknown amount of data");
    }
}
