package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.api.EnsembleServiceServer;
import io.drover.api.EventFeed;
import io.drover.api.HostServer;
import io.drover.api.ReportServer;
import io.drover.api.StateWatch;
import io.drover.api.events.EventJournal;
import io.drover.api.history.EventArchive;
import io.drover.api.history.Histories;
import io.drover.api.history.HistoryReplicator;
import io.drover.api.notify.ProblemEvents;
import io.drover.cli.setup.LeaveMarks;
import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.coordination.zookeeper.ZooKeeperCoordination;
import io.drover.disk.DataDirectory;
import io.drover.disk.GuardMemory;
import io.drover.fencing.FencingDevices;
import io.drover.fencing.fenceagent.FenceAgentDevice;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.host.DomainControllers;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.absent.AbsentHypervisor;
import io.drover.hypervisor.qemu.QemuHypervisor;
import io.drover.hypervisor.simulated.SimulatedHypervisor;
import io.drover.metrics.DroverMetrics;
import io.drover.metrics.MeasuredDevice;
import io.drover.metrics.NodeMeter;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.ExitListener;
import io.drover.node.Folder;
import io.drover.node.LeaseParts;
import io.drover.node.guard.GuardCheck;
import io.drover.node.port.Irreversible;
import io.drover.platform.files.LogFile;
import io.drover.platform.supervision.JavaCommand;
import io.drover.platform.supervision.Supervisor;
import io.drover.runtime.ensemble.AgentEnsemble;
import io.drover.runtime.ensemble.OwnServer;
import io.drover.runtime.ensemble.SelfEviction;
import io.drover.runtime.guard.GuardProcess;
import io.drover.runtime.host.HostNetworks;
import io.drover.runtime.host.HostPower;
import io.drover.runtime.integrations.IntegrationFollower;
import io.drover.runtime.maintenance.AgentMaintenance;
import io.drover.runtime.process.AgentClock;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.runtime.process.Version;
import io.drover.runtime.process.Workers;
import io.drover.tls.NodeTls;
import io.drover.transport.Channels;
import io.drover.transport.InventoryServer;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent and all its components. */
final class Agent implements AutoCloseable {

    /** Transaction logs are kept back to the third snapshot, and by default 4 GiB of them may lie between two. */
    private static final List<String> ZOOKEEPER_FLAGS = List.of("-Dzookeeper.snapSizeLimitInKb=262144");

    /** How often the domain controllers are looked up. */
    private static final Duration LOOK_UP_EVERY = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    final Closing closing = new Closing();
    private final StopDeadline stopDeadline = new StopDeadline(StopDeadline.LIMIT);
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    private Agent() {}

    /**
     * Starts an agent. Setup mistakes (ports, folders, the hypervisor) are detected here, before the cluster sees the
     * node.
     *
     * @throws RequestException if it cannot start; nothing is left running
     */
    static Agent start(AgentConfig config, Path configFile) {
        Agent agent = new Agent();
        try {
            agent.open(config, configFile);
            return agent;
        } catch (RuntimeException e) {
            agent.close();
            throw e;
        }
    }

    private void open(AgentConfig written, Path configFile) {
        InstantSource clock = new AgentClock();
        DataDirectory data = closing.add("data directory", DataDirectory.open(written));
        AgentConfig config = data.named(written);
        EventJournal journal = closing.add("events", journal(config, clock));
        Consumer<Reason> events = journal::append;
        boolean notifies = config.notifications().isPresent();
        Reasons reasons = new Reasons(notifies ? events.andThen(Notifications.copier(config, clock, closing)) : events);
        Folder folder = data.folder(written);
        data.otherName(written).ifPresent(reasons::tell);
        DroverMetrics metrics = new DroverMetrics(Version.text());
        NodeMeter meter = new NodeMeter(metrics);
        Optional<AgentTls> security =
                config.tls().map(settings -> new AgentTls(config, settings, InstantSource.system(), reasons));
        Optional<NodeTls> tls = security.map(AgentTls::tls);
        Supplier<Channels> leaseChannels =
                () -> security.map(AgentTls::newLeaseChannels).orElseGet(Channels::new);
        HostNetworks networks = HostNetworks.find();
        GuardMemory memory = LeaseWiring.guardMemory(config);
        LeaseParts lease = LeaseWiring.open(
                config, folder, memory, clock, leaseChannels, networks, reasons, meter, metrics.lease(), closing);
        security.ifPresent(
                own -> own.goBy(() -> lease.keeper().voters().members().size() > 1
                        ? clock.instant().minus(lease.keeper().clockAhead())
                        : InstantSource.system().instant()));
        EventLoop loop = closing.add("event loop", new EventLoop("drover-loop", clock, Thread.NORM_PRIORITY));
        // Shows that the loop is not blocked, also while it has nothing to do.
        loop.every(Duration.ofMillis(250), () -> {});
        metrics.queueLengthFrom(loop::queueLength);
        Workers workers = closing.add("workers", new Workers("drover-worker"));
        Rehearsals rehearsals = new Rehearsals(config);
        Hypervisor hypervisor =
                closing.add("hypervisor", hypervisor(config, clock, tls, new Irreversible(reasons), rehearsals));
        hypervisor.onChange(reasons::tell);
        Channels channels =
                closing.add("channels", security.map(AgentTls::newChannels).orElseGet(Channels::new));
        // Its upkeep calls other agents, so it has to end before the channels do.
        security.ifPresent(upkeep -> closing.add("certificates", upkeep));
        ZooKeeperCoordination coordination = closing.add(
                "coordination",
                new ZooKeeperCoordination(
                        config.zookeeper().connect(),
                        config.cluster(),
                        config.node(),
                        config.zookeeper().sessionTimeout(),
                        clock,
                        tls));
        Workers fencers = closing.add("fencing workers", new Workers("drover-fencing"));
        FencingDevices fencing = closing.add(
                "fencing",
                FencingDevices.of(
                        config.fencing(),
                        config.node(),
                        device -> new MeasuredDevice(new RedfishDevice(device), metrics.fencing()),
                        device -> new MeasuredDevice(new FenceAgentDevice(device), metrics.fencing())));
        HostPower power = new HostPower(fencing, fencers);
        CompletableFuture<IntegrationFollower> integrations = new CompletableFuture<>();
        // The ports are opened before any process is started.
        CompletableFuture<AgentEnsemble> ensemble = new CompletableFuture<>();
        Supplier<Stream<ProbeStatus>> ownProbes = () -> Stream.of(
                        security.map(AgentTls::probe),
                        Optional.ofNullable(ensemble.getNow(null)).flatMap(AgentEnsemble::warning),
                        Optional.ofNullable(integrations.getNow(null)).flatMap(IntegrationFollower::warning),
                        rehearsals.warning())
                .flatMap(Optional::stream);
        Optional<FileMoves> files = hypervisor
                .migration()
                .files()
                .map(host -> closing.add(
                        "file checks", new FileMoves(config, configFile, hypervisor, host, coordination.records())));
        AgentNode node = new AgentNode(
                config,
                loop,
                workers,
                coordination,
                hypervisor,
                files.map(FileMoves::checks).orElse(FileMoveChecks.NONE),
                power,
                channels,
                reasons,
                metrics,
                meter,
                lease,
                clock,
                folder,
                memory.bootId(),
                ownProbes,
                new End());
        node.node().plannedFailoverIsRehearsed(rehearsals::hasPassedPlannedFailover);
        AgentAccess access = new AgentAccess(
                config.cluster(),
                config.node(),
                loop,
                node.node(),
                new StateWatch(reasons::tell),
                SurvivorWatch.start(loop, node.node(), coordination.records(), reasons::tell),
                coordination.records(),
                channels::to,
                security,
                () -> Optional.ofNullable(ensemble.getNow(null)).flatMap(AgentEnsemble::outage));
        EventArchive archive = new EventArchive(data.path().resolve("event-archive"));

        Histories histories =
                closing.add("histories", new Histories(data.path(), memory.bootId(), archive, access, clock));
        IntegrationWiring integrationWiring =
                new IntegrationWiring(config, access, folder.id(), hypervisor, closing, clock);
        ClusterServiceServer service = new ClusterServiceServer(
                access,
                new EventFeed(config.node(), journal, archive, clock),
                histories.queries(),
                integrationWiring.changes(),
                clock);
        List<BindableService> services = new ArrayList<>(List.of(
                service,
                histories,
                integrationWiring.peers(),
                new ReportServer(node),
                LeaseWiring.serve(config, lease, networks, tls, reasons, closing),
                new EnsembleServiceServer(context -> ensemble.thenCompose(own -> own.force(context))),
                AgentMaintenance.of(config, node.node(), loop, access, reasons),
                new HostServer(node)));
        if (!config.isWitness()) {
            services.add(node.migrationService());
            services.add(new InventoryServer(
                    config.node(),
                    hypervisor,
                    task -> workers.call(Executors.callable(task)),
                    new Irreversible(reasons)));
        }
        services.addAll(
                rehearsals.open(access, coordination.records(), lease.keeper()::terms, files, clock, reasons, closing));
        security.ifPresent(own -> services.add(own.start(access, coordination)));
        closing.add("grpc", GrpcPort.open(config.grpc(), tls, services));
        closing.add(
                "http",
                StatusPages.open(
                        config,
                        security.flatMap(AgentTls::pageAccess),
                        access,
                        service,
                        channels,
                        metrics,
                        loop,
                        node));
        OwnServer server =
                closing.add("zookeeper", supervise(config, configFile, data, clock, node, hypervisor, memory));
        SelfEviction leave = new SelfEviction(
                new LeaveMarks(data.path()),
                config.node(),
                coordination.records(),
                () -> ended.complete(AgentProcess.LEFT));
        ensemble.complete(closing.add(
                "ensemble",
                new AgentEnsemble(
                        config,
                        folder.id(),
                        server,
                        tls,
                        coordination,
                        leave,
                        clock,
                        reasons,
                        node.node()::ensembleSizeIs)));
        node.node().serverIs(ensemble.join());
        BooleanSupplier isVoter = () -> lease.localVoter().voters().members().contains(config.node());
        closing.add("backups", new ScheduledBackups(data.path(), isVoter, service, clock, reasons).start());
        closing.add("history keeper", new EventLoop("drover-history", clock, Thread.NORM_PRIORITY))
                .every(
                        Duration.ofSeconds(1),
                        () -> histories.tend(isVoter.getAsBoolean(), node.node().lastReport()));
        EventLoop copier =
                closing.add("event copier", new EventLoop("drover-event-copies", clock, Thread.NORM_PRIORITY));
        HistoryReplicator replicator = histories.replicator(journal, copier::execute);
        copier.every(Duration.ofMillis(250), replicator::archiveOwnEvents);
        copier.every(
                Duration.ofSeconds(1),
                () -> replicator.replicate(isVoter.getAsBoolean(), access.peerNames(), access::agent));
        closing.add("guest log", new EventLoop("drover-guest-log", clock, Thread.NORM_PRIORITY))
                .every(
                        Duration.ofSeconds(1),
                        () -> node.node()
                                .recentPolls()
                                .forEach(poll -> histories.addPoll(
                                        poll, node.node().facts().flatMap(HostFacts::bootedAt))));
        ProblemEvents problems = new ProblemEvents(access::ownStatus, reasons::tell);
        closing.add("problem events", new EventLoop("drover-problems", clock, Thread.NORM_PRIORITY))
                .every(ProblemEvents.POLL_EVERY, () -> problems.poll(clock.instant()));
        Supplier<List<VmId>> newGuests = () -> loop.ask(
                        () -> CompletableFuture.completedFuture(node.node().guestsToAdd()))
                .join();
        closing.add("new VMs", new NewVms(config.node(), newGuests, service, clock, reasons).start());
        coordination.start();
        Notifications notifications = new Notifications(config, service, access, channels, metrics, reasons, clock);
        IntegrationUsers users = new IntegrationUsers(
                config,
                folder.home(config.advertisedGrpc().toString()),
                loop,
                power,
                node.bmcHealth(),
                metrics.fencing(),
                (target, sender) -> notifications.start(coordination, target, sender),
                security.map(AgentTls::logins));
        closing.add("node", node);
        integrations.complete(integrationWiring.follow(users, service, node));
        node.start();
        closing.add("loop watch", new EventLoop("drover-loop-watch", clock, Thread.NORM_PRIORITY))
                .every(
                        BlockedLoopWatch.POLL_EVERY,
                        new BlockedLoopWatch(loop::sinceLastTurn, data.path(), AgentProcess::abort)::poll);
        if (hypervisor instanceof QemuHypervisor qemu) {
            LongSupplier membership = () -> node.node().isMember() ? node.node().incarnation() : 0;
            closing.add(
                    "disk sweeper",
                    new DiskSweeper(
                                    qemu::leftovers,
                                    coordination.records(),
                                    membership,
                                    node.targets()::readsDisks,
                                    files.orElseThrow()::isNeededByOthers)
                            .start());
        }
        if (config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
            EventLoop lookups = closing.add("lookups", new EventLoop("drover-lookups", clock, Thread.NORM_PRIORITY));
            Runnable lookUp = () -> node.node().loginServersAre(DomainControllers.neededFor(hyperv));
            lookups.execute(lookUp);
            lookups.every(LOOK_UP_EVERY, lookUp);
        }
        notifications.start(coordination, closing);
    }

    private static EventJournal journal(AgentConfig config, InstantSource clock) {
        return EventJournal.open(config.dataDirectory().resolve("events"), config.node(), clock);
    }

    private static Hypervisor hypervisor(
            AgentConfig config,
            InstantSource clock,
            Optional<NodeTls> tls,
            Irreversible irreversible,
            Rehearsals rehearsals) {
        if (config.isWitness()) {
            return new AbsentHypervisor();
        }
        try {
            if (config.hypervisor() instanceof HypervisorConfig.Qemu qemu) {
                return new QemuHypervisor(qemu, config.node(), clock, tls, irreversible::delete);
            } else if (config.hypervisor() instanceof HypervisorConfig.Simulated simulated) {
                return new SimulatedHypervisor(simulated, config.node(), clock);
            } else if (config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
                return HypervHypervisor.of(hyperv, rehearsals.parts(hyperv));
            }
        } catch (HypervisorException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "its hypervisor cannot be used: " + e.getMessage(),
                    e.remedy()));
        } catch (IllegalArgumentException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "the agent does not start",
                    "its hypervisor cannot be used: " + e.getMessage(),
                    "correct the hypervisor section of the configuration"));
        }
        throw new AssertionError("unhandled hypervisor: " + config.hypervisor());
    }

    /** Starts the guard, and returns the ZooKeeper server without starting it. */
    private OwnServer supervise(
            AgentConfig config,
            Path configFile,
            DataDirectory data,
            InstantSource clock,
            AgentNode node,
            Hypervisor hypervisor,
            GuardMemory memory) {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "drover-supervisor");
            thread.setDaemon(true);
            return thread;
        });
        closing.add("supervisor thread", executor::shutdownNow);
        var unusedRotation = LogFile.namedIn(System.getenv()).map(log -> new LogFile(log).keepLimited(executor));
        if (hypervisor instanceof QemuHypervisor qemu) {
            var unused = executor.scheduleWithFixedDelay(qemu::limitSerialLogs, 10, 10, TimeUnit.SECONDS);
        }
        if (!config.isWitness()) {
            Path folder = GuardProcess.folder(data.path());
            Supervisor guard =
                    new Supervisor("guard", command(List.of(), "guard", configFile), folder, executor, clock);
            // The guard outlives this process: guests keep running and must be paused if no agent returns in time.
            closing.add("guard", guard);
            start(guard, "its watchdog process", folder);
            if (memory.hasMoved()) {
                guard.replace("it reads its deadlines from the data folder");
            }
            GuardCheck check = GuardProcess.check(memory);
            node.node().closedFor(check::trouble);
            var unused = executor.scheduleWithFixedDelay(
                    () -> check.reasonToReplace().ifPresent(guard::replace), 1, 1, TimeUnit.SECONDS);
        }
        Path zookeeper = data.path().resolve("zookeeper");
        List<String> command = command(ZOOKEEPER_FLAGS, "zookeeper", configFile);
        return new OwnServer(
                zookeeper,
                () -> new Supervisor("ZooKeeper server", command, zookeeper, executor, clock),
                node::othersStay);
    }

    private static List<String> command(List<String> flags, String what, Path configFile) {
        return JavaCommand.of(
                flags,
                "io.drover.cli.Drover",
                List.of(what, "--config", configFile.toAbsolutePath().toString()));
    }

    private static void start(Supervisor supervisor, String what, Path folder) {
        try {
            supervisor.start();
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    what + " cannot be started: " + e.getMessage(),
                    "look at " + folder));
        }
    }

    /** Handles the node's request to exit the process. */
    private final class End implements ExitListener {
        @Override
        public void accept(String why) {
            LOG.error("the agent ends: {}", why);
            ended.complete(AgentProcess.FAILED);
        }

        @Override
        public void refused(RequestError problem) {
            ended.completeExceptionally(new RequestException(problem));
        }
    }

    /**
     * Waits for the agent to end. Returns 0 if it was closed, or another exit code if it cannot continue.
     *
     * @throws RequestException if it may not join until an operator intervenes
     */
    int await() throws InterruptedException {
        try {
            return ended.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestException refused) {
                throw refused;
            }
            throw new AssertionError("nothing else fails", e);
        }
    }

    /** Stops cleanly, or halts the process after {@link StopDeadline#LIMIT}. Guests keep running. */
    @Override
    public void close() {
        ended.complete(AgentProcess.STOPPED);
        stopDeadline.enforce(closing::close);
    }
}
