package io.drover.node.port;

import io.drover.model.VmId;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * What agent and watchdog process need to turn guests off for the lease. The rules of {@code hypervisor.Restraint} apply. No call
 * waits for another. A permit is checked immediately before the request, and nothing is sent without it.
 */
public interface ForcedStops {
    /** Lists the protected guests in this host's memory, and whether each is running or could start by itself. */
    CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests();

    /** Ends a guest's process without the hypervisor's help, and returns whether it has. */
    CompletionStage<Boolean> endProcess(VmId vm, Permit permit);

    /**
     * Asks the hypervisor to turn a guest off, and returns whether it has sent the request.
     *
     * @param evenIfPaused otherwise the guest is read first, and left alone unless it runs
     */
    CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit);
}
