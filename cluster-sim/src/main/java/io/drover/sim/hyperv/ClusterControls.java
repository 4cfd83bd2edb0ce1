package io.drover.sim.hyperv;

import io.drover.sim.hyperv.host.ClusterStorage;
import io.drover.sim.hyperv.host.EmulatedCluster;
import io.drover.sim.hyperv.host.EmulatedHost;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The requests of the {@link ControlEndpoint} that form a Windows cluster, and change its nodes and its storage.
 * docs/design/hyperv.md lists their parameters.
 */
final class ClusterControls {
    private final EmulatedHosts hosts;
    private final EmulatedCluster cluster;

    ClusterControls(EmulatedHosts hosts) {
        this.hosts = hosts;
        this.cluster = hosts.site().cluster();
    }

    /** Returns the requests by their paths. */
    Map<String, Consumer<ControlQuery>> requests() {
        return Map.of(
                "/cluster",
                this::form,
                "/cluster/drain",
                query -> cluster.pause(host(query), true),
                "/cluster/pause",
                query -> cluster.pause(host(query), false),
                "/cluster/resume",
                query -> cluster.resume(host(query), query.flag("failback").orElse(false) ? 1 : 0),
                "/cluster/service",
                query ->
                        cluster.setServiceStopped(host(query), !query.flag("on").orElse(true)),
                "/cluster/volume",
                query -> cluster.storage()
                        .setAccess(ControlQuery.choice("state", query.text("state"), ClusterStorage.Access.values())),
                "/cluster/pool-disk",
                query -> cluster.storage()
                        .setPoolDisk(host(query), query.number("health").orElse(0L)));
    }

    private EmulatedHost host(ControlQuery query) {
        return hosts.host(query.text("host"));
    }

    private void form(ControlQuery query) {
        query.list("nodes").stream().map(hosts::host).toList().forEach(cluster::join);
        query.number("pace").ifPresent(cluster::setPace);
        query.flag("enforced").ifPresent(cluster::setAntiAffinityEnforced);
        query.flag("witness").ifPresent(cluster::setWitness);
        query.number("resiliency").map(Duration::ofSeconds).ifPresent(cluster::setResiliency);
        query.number("repair").map(Duration::ofSeconds).ifPresent(cluster.storage()::setRepairTime);
    }
}
