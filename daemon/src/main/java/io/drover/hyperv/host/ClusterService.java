package io.drover.hyperv.host;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import java.util.List;

/**
 * Windows' cluster service, which shows whether a host is a cluster node even while the cluster does not answer. Blocks,
 * and throws {@link io.drover.hypervisor.HypervisorException} if the host does not say.
 */
public record ClusterService(HostCalls calls) {
    private static final CimQuery SERVICE =
            CimQuery.of(CimNamespace.CIMV2, "SELECT StartMode,Started FROM Win32_Service WHERE Name = 'ClusSvc'");

    public boolean isRunning() {
        return read().stream().anyMatch(ClusterService::runs);
    }

    /** Returns whether it runs or may start. It is disabled on a host that has the feature and is in no cluster. */
    public boolean isEnabled() {
        return read().stream()
                .anyMatch(service ->
                        runs(service) || !service.text("StartMode").orElse("").equals("Disabled"));
    }

    private static boolean runs(CimInstance service) {
        return service.bool("Started").orElse(false);
    }

    private List<CimInstance> read() {
        return calls.list("the cluster service", SERVICE);
    }
}
