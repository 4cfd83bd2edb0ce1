package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.util.Map;

/** The refusals of a Windows cluster, with their Win32 errors. */
enum ClusterFault {
    INVALID_FUNCTION(1, "Incorrect function."),
    ACCESS_DENIED(5, "Access is denied."),
    NODE_PAUSED(70, "The remote server has been paused or is in the process of being started."),
    NO_ENDPOINT(1753, "The cluster service cannot be reached."),
    NODE_NOT_AVAILABLE(5005, "A cluster node is not available for this operation."),
    NO_POSSIBLE_OWNER(5016, "The node is not a possible owner of the group."),
    INVALID_STATE(5023, "The group or resource is not in the correct state to perform the requested operation."),
    NODE_NOT_FOUND(5042, "The cluster node was not found."),
    NO_OTHER_NODE(5050, "No other cluster node is up."),
    NODE_NOT_PAUSED(5058, "The cluster node is not paused."),
    DRAIN_IN_PROGRESS(5962, "A node drain is already in progress."),
    SPACE_DEGRADED(5987, "A clustered space is in a degraded condition.");

    private static final long WIN32_FAILURE = 0x80070000L;

    private final long error;
    private final String text;

    ClusterFault(long error, String text) {
        this.error = error;
        this.text = text;
    }

    ProviderFault fault() {
        return new ProviderFault(WIN32_FAILURE | error, text);
    }

    /** Answers a method that has taken effect, with a fault if the host misbehaves in this way. */
    static Map<String, Object> accepted(EmulatedHost host, Misbehaviour failsFalsely) {
        if (host.has(failsFalsely)) {
            throw new ProviderFault(ProviderFault.FAILED, "Generic failure");
        }
        return Map.of();
    }

    /** Throws if the host refuses every method that changes its cluster. */
    static void checkAccess(EmulatedHost host) {
        if (host.has(Misbehaviour.CLUSTER_REFUSES)) {
            throw ACCESS_DENIED.fault();
        }
    }
}
