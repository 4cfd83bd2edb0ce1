package io.drover.runtime;

import io.drover.api.ClusterAccess;
import io.drover.model.NodeId;
import io.drover.model.settings.ClusterSettings;
import io.drover.node.port.AgentParts;
import io.drover.node.port.LocalServer;
import io.drover.node.watchdog.WatchdogCheck;
import io.grpc.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The parts of an agent that are opened after its node: the API asks the node, notifications ask the API, and no process
 * is started before the ports are open. Each part enters itself here before the node starts. Thread-safe.
 */
final class LaterParts implements AgentParts {
    private final TestFailovers testFailovers;
    private final List<Consumer<ClusterSettings>> settingsListeners = new CopyOnWriteArrayList<>();

    private volatile Optional<ClusterAccess> access = Optional.empty();
    private volatile Optional<WatchdogCheck> watchdog = Optional.empty();
    private volatile Optional<Notifications> notifications = Optional.empty();
    private volatile LocalServer server = LocalServer.NONE;
    private volatile List<String> loginServers = List.of();
    private volatile int ensembleSize;

    LaterParts(TestFailovers testFailovers) {
        this.testFailovers = testFailovers;
    }

    void tellSettingsTo(Consumer<ClusterSettings> listener) {
        settingsListeners.add(listener);
    }

    void accessIs(ClusterAccess opened) {
        access = Optional.of(opened);
    }

    void watchdogIs(WatchdogCheck check) {
        watchdog = Optional.of(check);
    }

    void notificationsAre(Notifications opened) {
        notifications = Optional.of(opened);
    }

    void serverIs(LocalServer opened) {
        server = opened;
    }

    void loginServersAre(List<String> names) {
        loginServers = names;
    }

    void ensembleSizeIs(int size) {
        ensembleSize = size;
    }

    /** See {@link ClusterAccess#agent}. */
    Optional<Channel> agent(NodeId node) {
        return access.flatMap(cluster -> cluster.agent(node));
    }

    @Override
    public Optional<String> whyClosed() {
        return watchdog.flatMap(WatchdogCheck::trouble);
    }

    @Override
    public List<String> loginServers() {
        return loginServers;
    }

    @Override
    public int ensembleSize() {
        return ensembleSize;
    }

    @Override
    public boolean hasTestedPlannedFailover() {
        return testFailovers.hasPassedPlannedFailover();
    }

    @Override
    public Map<String, String> undeliveredAlerts() {
        return notifications.map(Notifications::troubles).orElse(Map.of());
    }

    @Override
    public LocalServer server() {
        return server;
    }

    @Override
    public void settingsAre(ClusterSettings settings) {
        settingsListeners.forEach(listener -> listener.accept(settings));
    }
}
