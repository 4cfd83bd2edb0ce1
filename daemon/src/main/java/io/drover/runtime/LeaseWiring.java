package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.config.HostPort;
import io.drover.config.OwnName;
import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.NodeDisk;
import io.drover.disk.WatchdogMemory;
import io.drover.metrics.LeaseMetrics;
import io.drover.metrics.NodeMeter;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.LeaseParts;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.LocalVoter;
import io.drover.node.lease.VoterAccess;
import io.drover.node.port.Disk;
import io.drover.node.port.Failures;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.platform.supervision.ProcessMark;
import io.drover.runtime.host.HostNetworks;
import io.drover.runtime.host.HostTime;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.watchdog.CodeInMemory;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.transport.Channels;
import io.drover.transport.lease.LeaseClient;
import io.drover.transport.lease.LeaseServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Wires up a node's lease components on a host. */
record LeaseWiring(AgentBasics agent, LeaseParts parts, WatchdogMemory memory, HostNetworks networks, NodeMeter meter) {
    /**
     * Prepares the folder that the agent shares with its watchdog process.
     *
     * @throws RequestException if the data directory cannot be used
     */
    private static WatchdogMemory watchdogMemory(AgentConfig config) {
        Path folder = WatchdogProcess.folder(config.dataDirectory());
        try {
            return WatchdogMemory.prepare(folder);
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "it cannot use " + folder + ": " + e,
                    "repair the disk"));
        }
    }

    /**
     * Opens the components and starts renewing.
     *
     * @throws RequestException if the data directory cannot be used
     */
    static LeaseWiring open(AgentBasics agent) {
        NodeMeter meter = new NodeMeter(agent.metrics());
        HostNetworks networks = HostNetworks.find();
        WatchdogMemory memory = watchdogMemory(agent.config());
        LeaseParts lease = openParts(agent, memory, networks, meter);
        agent.security()
                .ifPresent(
                        own -> own.goBy(() -> lease.keeper().voters().members().size() > 1
                                ? agent.clock().instant().minus(lease.keeper().clockAhead())
                                : InstantSource.system().instant()));
        return new LeaseWiring(agent, lease, memory, networks, meter);
    }

    boolean isVoter() {
        return parts.localVoter().voters().members().contains(agent.config().node());
    }

    private static LeaseParts openParts(
            AgentBasics agent, WatchdogMemory memory, HostNetworks networks, NodeMeter meter) {
        AgentConfig config = agent.config();
        Closing closing = agent.closing();
        LeaseMetrics metrics = agent.metrics().lease();
        Supplier<Channels> channels =
                () -> agent.security().map(AgentTls::newLeaseChannels).orElseGet(Channels::new);
        Path data = config.dataDirectory();
        try {
            Path deadlines = memory.deadlines();
            BootMark boot =
                    DeadlineFile.presentRun(deadlines, BootMark.ofKernel(), InstantSource.system(), System.nanoTime());
            WatchdogPage page = DeadlineFile.open(deadlines, boot);
            NodeDisk disk = closing.add("disk", new NodeDisk(data, memory.folder(), boot));
            Disk.LeaseRecord kept = disk.lease();
            HostTime time = new HostTime();
            LocalVoter localVoter = new LocalVoter(config.node(), kept.terms(), disk.voter(), disk, time);
            localVoter.open().toCompletableFuture().join();
            LeaseClient client =
                    closing.add("lease channels", new LeaseClient(channels, config.cluster(), networks::isNeighbour));
            VoterAccess access = new VoterAccess(config.node(), localVoter, client, kept.addresses());
            EventLoop loop = closing.add(
                    "lease loop",
                    new EventLoop("drover-lease", agent.clock(), time, time.sleep(), Thread.MAX_PRIORITY));
            LeaseKeeper keeper = new LeaseKeeper(
                    loop,
                    localVoter,
                    access,
                    page,
                    disk,
                    kept,
                    agent.reasons(),
                    meter,
                    () -> ThreadLocalRandom.current().nextDouble());
            metrics.leftFrom(keeper::left);
            metrics.voterFrom(localVoter::granted, localVoter::refused);
            closing.add("lease", () -> page.setStopped(true));
            keeper.start(agent.folder().home(config.advertisedGrpc().toString()));
            CodeInMemory.ofLease();
            // After the first write of the deadlines, so that the watchdog process does not end this agent for the
            // silence of the
            // last.
            new ProcessMark(memory.agentProcess()).write(ProcessHandle.current());
            return new LeaseParts(localVoter, access, keeper, disk);
        } catch (IOException | CompletionException e) {
            Throwable cause = Failures.cause(e);
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "its voter state cannot be read or written in " + data + ": " + cause.getMessage(),
                    "repair the disk; a voter that has lost its state has to be removed and added again"));
        }
    }

    /** Serves the voter in the host's further networks, and returns its service for the agent's own port. */
    LeaseServer serve() {
        AgentConfig config = agent.config();
        List<String> further = new CopyOnWriteArrayList<>();
        LeaseServer server = new LeaseServer(
                parts.localVoter(),
                config.cluster(),
                () -> new VoterCalls.Sender(
                        config.node(), further, parts.keeper().furtherPaths()),
                InstantSource.system());
        boolean listensEverywhere = AgentConfig.WILDCARDS.contains(
                OwnName.listeningFor(config.grpc().host()));
        // The others may know only one of several addresses by the name, so each of those is offered.
        String name = config.advertisedGrpc().host();
        Set<String> main = OwnName.hasSeveralAddresses(name) ? Set.of() : OwnName.addressesOf(name);
        for (String host : config.leaseAddresses().orElseGet(networks::addresses)) {
            HostPort address = new HostPort(host, config.grpc().port());
            if (main.contains(host)) {
                continue;
            }
            try {
                if (!listensEverywhere
                        && !OwnName.addressesOf(config.grpc().host()).contains(host)) {
                    agent.closing().add("lease port", GrpcPort.open(address, agent.tls(), List.of(server)));
                }
                further.add(address.toString());
            } catch (RequestException e) {
                agent.reasons()
                        .tell(Reason.of(
                                Severity.WARNING,
                                EventKind.NODE,
                                config.node(),
                                "renews no leases in a secondary heartbeat network: "
                                        + e.problem().why()));
            }
        }
        return server;
    }
}
