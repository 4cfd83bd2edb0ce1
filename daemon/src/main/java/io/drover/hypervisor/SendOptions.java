package io.drover.hypervisor;

import io.drover.model.vm.StoragePlan;
import java.time.Duration;

/**
 * How to send a guest.
 *
 * @param bandwidth bytes per second, or 0 for no limit
 * @param downtimeLimit the longest blackout to aim for
 * @param timeout the transfer is cancelled after this time
 * @param storage where the guest's files go
 * @param fitting makes the target {@linkplain LiveMigration#fit fit} what this hypervisor has staged there. Blocks, is
 *     thread-safe, and throws {@link HypervisorException} on failure
 */
public record SendOptions(
        long bandwidth, Duration downtimeLimit, Duration timeout, StoragePlan storage, Runnable fitting) {
    /** Creates options that leave the files in place and adapt nothing on the target. */
    public SendOptions(long bandwidth, Duration downtimeLimit, Duration timeout) {
        this(bandwidth, downtimeLimit, timeout, StoragePlan.NONE, () -> {});
    }
}
