package io.drover.config;

import io.drover.model.NodeId;
import io.drover.model.report.LocalFolder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Integration;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of an agent's configuration file.
 *
 * @param cluster the cluster's name, the same on all nodes
 * @param node this node's name
 * @param dataDirectory holds the agent's persistent state; not shared
 * @param grpc where operators and agents connect
 * @param advertisedGrpc the gRPC address that others use
 * @param http where pages, metrics and health checks are served
 * @param advertisedHttp the HTTP address that others use
 * @param hypervisor absent on a witness
 * @param memoryReserve bytes of host memory never given to VMs
 * @param probes the node's health probes, including the built-in ones
 * @param fencing which devices can power off which node
 * @param hardwareWatchdog the timer that resets the host when its watchdog process hangs, if any
 * @param tls empty if the node is open to everybody who can reach it
 * @param page how people get into the page, if the node is closed
 * @param notifications empty if this agent tells nobody
 * @param initialSettings what a cluster starts with if this agent founds it
 * @param leaseAddresses the host's addresses in further networks, at which it renews leases; empty for all that it has
 * @param localFolder where VMs without shared storage keep their files; its free room is given as 0
 * @param moveTargets the only other folders that a move may put files into, as the host sees them; empty for no limit
 * @param maintenance empty if the cluster cannot update this host
 */
public record AgentConfig(
        String cluster,
        NodeId node,
        Path dataDirectory,
        HostPort grpc,
        HostPort advertisedGrpc,
        HostPort http,
        HostPort advertisedHttp,
        ZooKeeperConfig zookeeper,
        HypervisorConfig hypervisor,
        long memoryReserve,
        List<ProbeConfig> probes,
        FencingConfig fencing,
        Optional<HardwareWatchdogConfig> hardwareWatchdog,
        Optional<TlsConfig> tls,
        PageConfig page,
        Optional<NotificationConfig> notifications,
        ClusterSettings initialSettings,
        Optional<List<String>> leaseAddresses,
        Optional<LocalFolder> localFolder,
        Optional<List<String>> moveTargets,
        Optional<RollingUpdateConfig> maintenance) {
    public static final long DEFAULT_MEMORY_RESERVE = 512L << 20;

    /** Wildcard listen addresses, which others cannot connect to. */
    public static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    public AgentConfig {
        probes = List.copyOf(probes);
    }

    /** Whether this node votes but runs no VMs. */
    public boolean isWitness() {
        return hypervisor instanceof HypervisorConfig.Absent;
    }

    /** Returns the address at which this host reaches its own gRPC port. */
    public HostPort localGrpc() {
        return WILDCARDS.contains(grpc.host()) ? new HostPort("127.0.0.1", grpc.port()) : grpc;
    }

    /** Returns whether this file has an entry that takes precedence over an integration. */
    public boolean overrides(Integration integration) {
        return switch (integration.type()) {
            case BMC -> fencing.nodes().containsKey(new NodeId(integration.name()));
            case EMAIL, WEBHOOK ->
                notifications.orElse(NotificationConfig.NONE).targets().stream()
                        .anyMatch(target -> target.name().equals(integration.name()));
            case DOMAIN -> page.directory().isPresent();
        };
    }
}
