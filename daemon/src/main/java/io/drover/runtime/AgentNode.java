package io.drover.runtime;

import io.drover.api.HostServer;
import io.drover.api.ReportLink;
import io.drover.api.ReportServer;
import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.config.ProbeConfig;
import io.drover.coordination.Coordination;
import io.drover.engine.coordinator.Coordinator;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.migration.MigrationOffer;
import io.drover.engine.migration.Refusal;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.health.HostAnswer;
import io.drover.health.Probes;
import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.Hypervisor;
import io.drover.metrics.DroverMetrics;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.StoragePlan;
import io.drover.node.ExitListener;
import io.drover.node.Folder;
import io.drover.node.Identity;
import io.drover.node.LeaseParts;
import io.drover.node.Node;
import io.drover.node.NodePorts;
import io.drover.node.port.ForcedStops;
import io.drover.node.port.NodeObserver;
import io.drover.node.update.UpdateParts;
import io.drover.node.watchdog.WatchdogList;
import io.drover.runtime.host.HostGuests;
import io.drover.runtime.host.HostMemory;
import io.drover.runtime.host.HostPower;
import io.drover.runtime.host.NetworkHostProbes;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.runtime.process.Version;
import io.drover.runtime.process.Workers;
import io.drover.runtime.watchdog.PortRestraint;
import io.drover.runtime.watchdog.ThreadedRestraint;
import io.drover.transport.Channels;
import io.drover.transport.MigrationClient;
import io.drover.transport.MigrationServer;
import io.drover.transport.MovePlace;
import io.drover.transport.TargetInquiries;
import io.grpc.BindableService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Wires this process's node to its ports and to the services that expose it. Thread-safe. */
final class AgentNode implements AutoCloseable, HostServer.Host, ReportServer.Receiver, MovePlace.Knowledge {
    private static final Duration LIST_POLL = Duration.ofSeconds(3);

    private final AgentConfig config;
    private final EventLoop loop;
    private final Hypervisor hypervisor;
    private final TargetInquiries targets;
    private final Reasons reasons;
    private final Workers urgent = new Workers("drover-urgent", Workers.URGENT_THREADS);
    private final Workers checks = new Workers("drover-check", Workers.URGENT_THREADS);
    private final Probes probes;
    private final NetworkHostProbes hostProbes;
    private final Supplier<Set<VmId>> listed;
    private final BmcHealth bmcHealth;
    private final ReportLink reports;
    private final BindableService migrations;
    private final Node node;
    private volatile Coordination.Connection connection = Coordination.Connection.LOST;
    private volatile boolean othersStay;
    private Set<VmId> lastListed = Set.of();

    AgentNode(
            AgentConfig config,
            EventLoop loop,
            Workers workers,
            Coordination coordination,
            Hypervisor hypervisor,
            FileMoveChecks files,
            HostPower power,
            Channels channels,
            Reasons reasons,
            DroverMetrics metrics,
            NodeObserver observer,
            LeaseParts lease,
            LaterParts parts,
            UpdateParts updates,
            InstantSource clock,
            Folder folder,
            String bootId,
            Supplier<Stream<ProbeStatus>> ownProbes,
            ExitListener ending) {
        this.config = config;
        this.loop = loop;
        this.hypervisor = hypervisor;
        this.reasons = reasons;
        this.hostProbes = new NetworkHostProbes(hypervisor);
        this.reports = new ReportLink(channels::to);

        this.listed = () -> lease.disk()
                .protectedGuests()
                .orElse(ProtectedGuests.NONE)
                .entries()
                .keySet();
        this.probes = newProbes(
                probe -> !BmcHealth.asksBmc(probe), aspect -> hypervisor.inspect(aspect, listed.get()), clock);
        this.bmcHealth = new BmcHealth(bmc -> newProbes(BmcHealth::asksBmc, bmc, clock));
        Supplier<List<ProbeStatus>> statuses =
                () -> Stream.of(probes.statuses().stream(), bmcHealth.statuses(), ownProbes.get())
                        .flatMap(Function.identity())
                        .toList();
        MovePlace place = new MovePlace(coordination.records(), hypervisor, files, workers, this);
        this.targets = new TargetInquiries(place, channels);
        ForcedStops forcedStops = new ThreadedRestraint(
                PortRestraint.ofAgent(hypervisor),
                new WatchdogList(lease.disk()::protectedGuests),
                new DiskRequests(hypervisor::localPath),
                urgent);
        HostGuests guests = new HostGuests(hypervisor, forcedStops, files, targets, workers, urgent, checks);
        this.node = new Node(
                identity(config, folder.with(lease.keeper()), bootId),
                new NodePorts(
                        loop,
                        coordination,
                        guests,
                        guests,
                        new MigrationClient(channels),
                        reports,
                        power,
                        hostProbes,
                        parts,
                        reasons,
                        observer),
                lease,
                updates,
                view -> Coordinator.decide(view, config.initialSettings()),
                statuses,
                ending);
        parts.tellSettingsTo(settings -> probes.follow(settings.health()));
        parts.tellSettingsTo(settings -> bmcHealth.follow(settings.health()));
        this.migrations = new MigrationServer(node.moves(), place, targets);
        metrics.probesFrom(statuses);
        coordination.onConnection(now -> {
            connection = now;
            metrics.connection(now);
        });
    }

    private Probes newProbes(Predicate<ProbeConfig> which, HostAnswer host, InstantSource clock) {
        return new Probes(
                config.probes().stream().filter(which).toList(),
                config.node(),
                () -> hypervisor.guests(),
                host,
                new HostMemory(),
                clock,
                (before, after) -> probeChanged(after));
    }

    BmcHealth bmcHealth() {
        return bmcHealth;
    }

    private static Identity identity(AgentConfig config, Folder folder, String bootId) {
        return new Identity(
                config.node(),
                config.isWitness(),
                config.zookeeper().embedded().isPresent(),
                config.advertisedGrpc().toString(),
                config.advertisedHttp().toString(),
                Version.text(),
                config.memoryReserve(),
                folder,
                config.localFolder(),
                bootId);
    }

    TargetInquiries targets() {
        return targets;
    }

    /** Returns the node, which must be called on its loop. */
    Node node() {
        return node;
    }

    /** Returns the service that receives other nodes' guests. */
    BindableService migrationService() {
        return migrations;
    }

    void start() {
        if (config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
            hostProbes.learnEndpoints(hyperv.address(), config.advertisedGrpc().host());
        }
        probes.start();
        config.fencing().controllerOf(config.node()).map(RedfishDevice::new).ifPresent(bmcHealth::start);
        loop.execute(node::start);
        loop.every(LIST_POLL, this::pollList);
    }

    private void pollList() {
        Set<VmId> now = listed.get();
        if (!lastListed.containsAll(now)) {
            probes.protectedGuestsChanged();
        }
        lastListed = now;
    }

    private void probeChanged(ProbeStatus now) {
        loop.execute(() -> {
            Severity severity = now.level() == HealthLevel.HEALTHY ? Severity.INFO : Severity.WARNING;
            reasons.tell(Reason.of(severity, EventKind.HEALTH, config.node(), HostHealth.text(now)));
            node.changed();
        });
    }

    /** Returns why the node is not participating, or empty if it is. */
    Optional<String> notReady() {
        if (!node.isMember()) {
            return Optional.of("not joined yet");
        }
        return connection == Coordination.Connection.CONNECTED
                ? Optional.empty()
                : Optional.of("ZooKeeper does not answer: " + connection);
    }

    @Override
    public CompletionStage<HostServer.Left> leave(boolean leaves) {
        return loop.ask(() -> node.hostLeaves(leaves))
                .thenApply(left -> new HostServer.Left(config.node(), left.vms(), left.isNoted()));
    }

    @Override
    public CompletionStage<Optional<ReportServer.Answer>> report(NodeReport report) {
        return loop.ask(() -> CompletableFuture.completedFuture(node.seat()
                .epoch()
                .flatMap(epoch ->
                        node.seat().heard(report).map(orders -> new ReportServer.Answer(epoch.number(), orders)))));
    }

    @Override
    public NodeId self() {
        return config.node();
    }

    @Override
    public Optional<String> address(NodeId other) {
        return node.neighbours().address(other);
    }

    @Override
    public HostFacts facts() {
        return node.facts().orElseGet(hypervisor::facts);
    }

    @Override
    public CompletionStage<List<Refusal>> examine(MigrationOffer offer, StoragePlan plan) {
        return node.moves().examine(offer, plan);
    }

    /** Returns whether other members were staying when this node left. */
    boolean othersStay() {
        return othersStay;
    }

    /** Leaves the cluster, which the other nodes see immediately. Guests keep running. */
    @Override
    public void close() {
        probes.close();
        try {
            othersStay = loop.ask(node::stop)
                    .get(Node.STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .othersStay();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            reasons.detail(() -> "the node did not leave cleanly: " + e);
        }
        bmcHealth.stop();
        reports.close();
        urgent.close();
        checks.close();
        hostProbes.close();
    }
}
