package io.drover.node.port;

import io.drover.model.settings.ClusterSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of an agent outside its node: what the node reports for them, and what it tells them. The defaults are
 * those of an agent without such parts. Called on the node's loop, so no call may block.
 */
public interface AgentParts {
    /** Returns why the node should get no new VMs. See {@link io.drover.model.report.HealthReport#closedFor}. */
    default Optional<String> whyClosed() {
        return Optional.empty();
    }

    /** See {@link io.drover.model.report.NodeReport#loginServers}. */
    default List<String> loginServers() {
        return List.of();
    }

    /** See {@link io.drover.model.report.NodeReport#ensembleSize}. */
    default int ensembleSize() {
        return 0;
    }

    /** See {@link io.drover.model.report.HostAbilities#hasTestedPlannedFailover}. */
    default boolean hasTestedPlannedFailover() {
        return false;
    }

    /** See {@link io.drover.model.report.HealthReport#undeliveredAlerts}. */
    default Map<String, String> undeliveredAlerts() {
        return Map.of();
    }

    /** Returns the ZooKeeper server that a host shutdown withdraws. */
    default LocalServer server() {
        return LocalServer.NONE;
    }

    /** Receives the cluster's settings when they are first read, and whenever they change. */
    default void settingsAre(ClusterSettings settings) {}
}
