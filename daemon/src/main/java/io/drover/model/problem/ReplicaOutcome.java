package io.drover.model.problem;

import io.drover.model.VmId;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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
    /** An unknown loss may be of any size. */
    public static final Comparator<Loss> EARLIEST_FIRST =
            Comparator.comparing(loss -> loss.safeUntil.orElse(Instant.MIN));

    private static final Comparator<Loss> LARGEST_FIRST = Comparator.comparing(
                    (Loss loss) -> loss.unreplicatedDisks.isEmpty())
            .thenComparing(EARLIEST_FIRST)
            .thenComparing(Loss::vm);

    public static final ReplicaOutcome NONE = new ReplicaOutcome(List.of(), List.of(), false);

    private static final int LOSSES_LISTED = 30;

    /**
     * What a VM may have lost.
     *
     * @param safeUntil the time after which its writes may be missing; empty if unknown
     * @param unreplicatedDisks those that were left out of its replication
     */
    public record Loss(VmId vm, Optional<Instant> safeUntil, List<String> unreplicatedDisks) {
        public Loss {
            unreplicatedDisks = List.copyOf(unreplicatedDisks);
        }

        /** Names the unreplicated disks in words that follow the rest of the loss; empty if there are none. */
        public String disksText() {
            return unreplicatedDisks.isEmpty()
                    ? ""
                    : ", and the data on " + Summaries.names(unreplicatedDisks) + " (not replicated)";
        }
    }

    public ReplicaOutcome {
        undecided = List.copyOf(undecided);
        losses = losses.stream().sorted(LARGEST_FIRST).toList();
    }

    boolean hasFailedOver(VmId vm) {
        return losses.stream().anyMatch(loss -> loss.vm.equals(vm));
    }

    /** Returns a clause for each loss. The last may stand for many, and gives the largest of theirs. */
    List<String> lossClauses() {
        List<String> clauses = new ArrayList<>();
        losses.stream()
                .limit(LOSSES_LISTED)
                .forEach(loss -> clauses.add(clause(loss.vm.value(), loss) + loss.disksText()));
        if (losses.size() > LOSSES_LISTED) {
            clauses.add(clause(
                    Summaries.count(losses.size() - LOSSES_LISTED, "more VM"),
                    Collections.min(losses.subList(LOSSES_LISTED, losses.size()), EARLIEST_FIRST)));
        }
        return clauses;
    }

    private static String clause(String who, Loss loss) {
        return who + " may have lost "
                + loss.safeUntil.map(time -> "the writes after " + time).orElse("an unknown amount of data");
    }
}
