package io.drover.node.port;

import io.drover.model.VmId;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The watchdog process's own access to guests, which a hung agent cannot block. The rules of {@code hypervisor.Restraint} apply.
 * Each stage completes or fails with its call, and no call waits for another.
 */
public interface AsyncRestraint extends ForcedStops {
    /**
     * Returns the protected guests whose processes were found while a listing failed or was overdue. Empty again after
     * a successful listing. Does not block.
     */
    default Set<VmId> foundByProcess() {
        return Set.of();
    }

    /** Pauses a guest, keeping it in memory. The permit is checked before each request. */
    CompletionStage<Void> hold(VmId vm, Permit permit);

    /** Saves a paused guest, which frees its disks. */
    CompletionStage<Void> save(VmId vm);

    /** Reads the token of another host's last request for a guest's disks; an empty string if there is none. */
    CompletionStage<String> request(VmId vm);
}
