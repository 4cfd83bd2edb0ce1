package io.drover.node.port;

import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.StorageListener;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * The migration calls of this host's hypervisor. The rules of {@code hypervisor.LiveMigration} apply, and stages
 * complete as in {@link Guests}. Listeners are called on any thread.
 */
public interface GuestMoves {
    /** Returns whether the hypervisors resume the guest on the target by themselves. */
    boolean isAtomic();

    /** Returns whether a live host prevents others from starting a VM it has registered. */
    boolean hasRegistrations();

    /** Prepares the target to receive a guest, and its files if the plan says so. */
    CompletionStage<Incoming> receive(VmSpec vm, StoragePlan plan);

    /**
     * Starts sending a guest from the source. Completes once sending has started.
     *
     * @param endpoint the target's {@link Incoming#endpoint}
     */
    CompletionStage<Outgoing> send(
            VmSpec vm, NodeId target, String endpoint, SendOptions options, SendListener listener);

    /** Aborts any send of the guest that an earlier process on the source started. */
    CompletionStage<Void> abandonSending(VmId vm);

    /** Starts moving the files of a guest that stays here. Completes once the move has started. */
    CompletionStage<Outgoing> moveStorage(VmId vm, StoragePlan plan, Duration timeout, StorageListener listener);

    /** Transfers a powered-off VM's registration to another node's host. */
    CompletionStage<Void> handOver(VmSpec vm, NodeId owner);

    /** A guest that is being received. */
    interface Incoming {
        /** Returns the address the source's hypervisor connects to. */
        String endpoint();

        /** Lets the guest run as soon as all of its state is here. */
        CompletionStage<Void> resume(Permit permit);

        /** Destroys what has been received. */
        CompletionStage<Void> discard();
    }

    /** A guest that is being sent, or files that are being moved. */
    interface Outgoing {
        /** Requests cancellation. The listener still receives the outcome. */
        CompletionStage<Void> cancel();
    }
}
