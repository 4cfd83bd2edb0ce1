package io.drover.node;

import io.drover.model.VmId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Decides when a host that shuts down may go off: it is empty, and the quorum no longer needs it. Runs on the node's loop. */
final class ShutdownReadiness {

    private final HostLeave leave;
    private final QuorumHandOver handOver;
    private final boolean isWitness;
    private final Supplier<CompletionStage<List<VmId>>> pollGuests;

    ShutdownReadiness(
            HostLeave leave,
            QuorumHandOver handOver,
            boolean isWitness,
            Supplier<CompletionStage<List<VmId>>> pollGuests) {
        this.leave = leave;
        this.handOver = handOver;
        this.isWitness = isWitness;
        this.pollGuests = pollGuests;
    }

    /** Announces or cancels the shutdown, and completes with what remains on the host. */
    CompletionStage<HostLeave.Left> check(boolean leaves) {
        if (!leaves) {
            handOver.cancel();
        }
        return leave.leave(leaves)
                .thenCompose(left -> advanceHandOver(left)
                        ? confirmEmpty()
                        : CompletableFuture.completedFuture(new HostLeave.Left(left.vms(), false)));
    }

    /** A VM that somebody has moved here or started since the last poll would go off with the host. */
    private CompletionStage<HostLeave.Left> confirmEmpty() {
        return pollGuests.get().thenApply(vms -> new HostLeave.Left(vms, vms.isEmpty()));
    }

    /** Returns whether the hand-over has ended. */
    private boolean advanceHandOver(HostLeave.Left left) {
        if (!leave.isLeaving() || !left.vms().isEmpty()) {
            handOver.cancel();
            return false;
        }
        // A witness gets no VMs anyway, and may have outlived the last coordinator.
        return (left.isNoted() || isWitness || handOver.hasBegun()) && handOver.advance();
    }
}
