package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.api.EnsembleServiceServer;
import io.drover.api.EventFeed;
import io.drover.api.HostServer;
import io.drover.api.ReportServer;
import io.drover.api.StateChanges;
import io.drover.api.history.EventArchive;
import io.drover.api.history.Histories;
import io.drover.config.AgentConfig;
import io.drover.node.port.Irreversible;
import io.drover.runtime.ensemble.AgentEnsemble;
import io.drover.runtime.process.Closing;
import io.drover.transport.InventoryServer;
import io.grpc.BindableService;
import io.grpc.Channel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/**
 * What an agent serves over gRPC and HTTP.
 *
 * @param ensemble completed later, because the ports are opened before any process is started
 */
record ApiWiring(
        AgentAccess access,
        Histories histories,
        IntegrationWiring integrations,
        ClusterServiceServer service,
        CompletableFuture<AgentEnsemble> ensemble) {
    /** Opens the ports. */
    static ApiWiring open(AgentBasics agent, LeaseWiring lease, NodeWiring host) {
        AgentConfig config = agent.config();
        Closing closing = agent.closing();
        Path data = agent.data().path();
        CompletableFuture<AgentEnsemble> ensemble = new CompletableFuture<>();
        AgentAccess access = access(agent, lease, host, ensemble);
        host.parts().accessIs(access);
        EventArchive archive = new EventArchive(data.resolve("event-archive"));
        Histories histories = closing.add(
                "histories",
                new Histories(data, lease.memory().bootId(), archive, access, agent.clock(), AgentBasics.WALL));
        access.failoversFrom(histories::recentFailovers);
        IntegrationWiring integrations =
                new IntegrationWiring(config, access, agent.folder().id(), host.hypervisor(), closing, agent.clock());
        ClusterServiceServer service = new ClusterServiceServer(
                access,
                new EventFeed(config.node(), agent.journal(), archive, AgentBasics.WALL),
                histories.queries(),
                integrations.changes(),
                () -> agent.security().map(AgentTls::ledger),
                AgentBasics.WALL);
        ApiWiring api = new ApiWiring(access, histories, integrations, service, ensemble);
        closing.add("grpc", GrpcPort.open(config.grpc(), agent.tls(), api.services(agent, lease, host)));
        closing.add(
                "http",
                StatusPages.open(
                        config,
                        agent.security().flatMap(AgentTls::pageAccess),
                        access,
                        service,
                        host.channels(),
                        agent.metrics(),
                        host.loop(),
                        host.node()));
        return api;
    }

    private static AgentAccess access(
            AgentBasics agent, LeaseWiring lease, NodeWiring host, CompletableFuture<AgentEnsemble> ensemble) {
        return new AgentAccess(
                agent.config(),
                host.loop(),
                host.node().node(),
                new StateChanges(agent.reasons()::tell),
                SurvivorKnowledge.start(
                        agent,
                        host,
                        lease::isVoter,
                        () -> Optional.ofNullable(ensemble.getNow(null)).flatMap(AgentEnsemble::outage)),
                host.channels()::to,
                agent.security());
    }

    private List<BindableService> services(AgentBasics agent, LeaseWiring lease, NodeWiring host) {
        AgentConfig config = agent.config();
        AgentNode node = host.node();
        List<BindableService> services = new ArrayList<>(List.of(
                service,
                histories,
                integrations.peers(),
                new ReportServer(node),
                lease.serve(),
                new EnsembleServiceServer(
                        context -> ensemble.thenCompose(own -> own.force(context)),
                        () -> lease.parts().access().otherAddresses().stream()
                                .<Channel>map(host.channels()::to)
                                .toList()),
                host.updates(),
                new HostServer(node)));
        if (!config.isWitness()) {
            services.add(node.migrationService());
            services.add(new InventoryServer(
                    config.node(),
                    host.hypervisor(),
                    task -> host.workers().call(Executors.callable(task)),
                    new Irreversible(agent.reasons())));
        }
        services.addAll(host.testFailovers()
                .open(
                        access,
                        host.coordination().records(),
                        lease.parts().keeper()::terms,
                        host.files(),
                        agent.clock(),
                        agent.reasons(),
                        agent.closing()));
        agent.security().ifPresent(own -> services.add(own.start(access, host.coordination())));
        return services;
    }
}
