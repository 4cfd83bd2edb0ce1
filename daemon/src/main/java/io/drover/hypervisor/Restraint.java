package io.drover.hypervisor;

import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Pauses and kills a host's guests when the agent fails to. Uses its own channel, so a hung agent cannot block it.
 * Thread-safe; all guests may be paused or killed concurrently. Methods throw {@link HypervisorException}.
 */
public interface Restraint extends AutoCloseable {
    /**
     * Returns the listed guests that are in this host's memory, by the names of their VMs, and whether each is running
     * or could start running by itself. Uses one query for all of them. A pending answer completes within a second, and fails if the state is
     * unknown. An unresponsive guest delays neither this call nor the other answers.
     */
    Map<VmId, CompletionStage<Boolean>> guests(ProtectedGuests listed);

    /**
     * Returns the protected guests whose processes were found while a listing failed or was overdue. Empty again after
     * a successful listing. Does not block.
     */
    default Set<VmId> foundByProcess() {
        return Set.of();
    }

    /**
     * Pauses a guest in memory. On return it is not running and will not resume by itself.
     *
     * @param checkPermit run before each request; throws if the pause is no longer wanted
     */
    void hold(VmId vm, Runnable checkPermit);

    /** Saves a paused guest, which frees its disks. One that cannot be saved stays as it is. */
    void save(VmId vm);

    /** Ends a guest's process without the hypervisor's help, and returns whether it has. Need not wait for its end. */
    boolean endProcess(VmId vm);

    /**
     * Asks the hypervisor to turn off a guest whose process could not be ended, and returns whether it has sent the
     * request. See {@link Hypervisor#turnOffIfRunning}.
     *
     * @param evenIfPaused otherwise the guest is read first, and left alone unless it runs
     */
    boolean turnOff(VmId vm, boolean evenIfPaused, BooleanSupplier isWanted);

    /** Closes connections and leaves the guests unchanged. */
    @Override
    void close();
}
