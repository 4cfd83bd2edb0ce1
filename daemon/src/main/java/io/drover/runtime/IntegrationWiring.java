package io.drover.runtime;

import io.drover.api.ClusterAccess;
import io.drover.api.ClusterServiceServer;
import io.drover.config.AgentConfig;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.NodeId;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.runtime.integrations.FormerBmc;
import io.drover.runtime.integrations.IntegrationChanges;
import io.drover.runtime.integrations.IntegrationChecks;
import io.drover.runtime.integrations.IntegrationFiles;
import io.drover.runtime.integrations.IntegrationFollower;
import io.drover.runtime.integrations.IntegrationPeers;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Workers;
import java.time.InstantSource;
import java.util.function.Supplier;

/** Connects the parts of an agent that test, store and use the cluster's integrations. Used only while the agent starts. */
final class IntegrationWiring {
    private final NodeId self;
    private final Closing closing;
    private final InstantSource clock;
    private final IntegrationFiles files;
    private final Supplier<String> serialNumber;
    private final IntegrationPeers peers;
    private final IntegrationChanges changes;

    IntegrationWiring(
            AgentConfig config,
            ClusterAccess access,
            String folderId,
            Hypervisor hypervisor,
            Closing closing,
            InstantSource clock) {
        this.self = config.node();
        this.closing = closing;
        this.clock = clock;
        this.files = IntegrationFiles.of(config);
        this.serialNumber =
                () -> hypervisor.management().map(HostManagement::serialNumber).orElse("");
        this.peers = new IntegrationPeers(access, files.keys(), folderId, serialNumber);
        this.changes = new IntegrationChanges(
                config,
                access,
                new IntegrationChecks(
                        files, peers, () -> Notifications.testMessage(config, AgentBasics.WALL.instant())),
                closing.add("integration tests", new Workers("drover-integration-test")));
    }

    IntegrationPeers peers() {
        return peers;
    }

    IntegrationChanges changes() {
        return changes;
    }

    /** Starts to follow the cluster's settings. Call it before the node starts. */
    IntegrationFollower follow(IntegrationUsers users, ClusterServiceServer service, LaterParts parts) {
        IntegrationFollower follower = new IntegrationFollower(files, peers, users, clock);
        FormerBmc formerBmc = new FormerBmc(
                self,
                serialNumber,
                request -> StatusPages.call(service, ClusterServiceGrpc.getRemoveIntegrationMethod(), request));
        closing.<AutoCloseable>add("integrations", follower::stop);
        EventLoop thread =
                closing.add("integration follower", new EventLoop("drover-integrations", clock, Thread.NORM_PRIORITY));
        thread.execute(follower::poll);
        thread.every(IntegrationFollower.POLL_EVERY, follower::poll);
        thread.every(IntegrationFollower.POLL_EVERY, formerBmc::poll);
        parts.tellSettingsTo(settings -> thread.execute(() -> {
            follower.settingsAre(settings);
            formerBmc.integrationsAre(settings.integrations());
        }));
        return follower;
    }
}
