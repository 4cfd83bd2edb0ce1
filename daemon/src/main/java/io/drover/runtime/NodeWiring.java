package io.drover.runtime;

import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.fencing.FencingDevices;
import io.drover.fencing.fenceagent.FenceAgentDevice;
import io.drover.fencing.redfish.RedfishDevice;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.local.simulated.SimulatedHypervisor;
import io.drover.metrics.MeasuredDevice;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.ExitListener;
import io.drover.node.port.Irreversible;
import io.drover.qemu.QemuHypervisor;
import io.drover.runtime.host.HostPower;
import io.drover.runtime.process.Closing;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Workers;
import io.drover.runtime.update.AgentRollingUpdate;
import io.drover.tls.NodeTls;
import io.drover.transport.Channels;
import io.drover.witness.AbsentHypervisor;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The node, and what it works with: the hypervisor, ZooKeeper, other agents and the fencing devices.
 *
 * @param warnings the agent's own health checks; parts that are opened later add theirs
 */
record NodeWiring(
        EventLoop loop,
        Workers workers,
        TestFailovers testFailovers,
        Hypervisor hypervisor,
        Channels channels,
        ZooKeeperCoordination coordination,
        HostPower power,
        Optional<FileMoves> files,
        AgentNode node,
        LaterParts parts,
        AgentRollingUpdate updates,
        List<Supplier<Optional<ProbeStatus>>> warnings) {
    /** Opens all of them. The node is not started yet. */
    static NodeWiring open(AgentBasics agent, LeaseWiring lease, ExitListener exit) {
        AgentConfig config = agent.config();
        Closing closing = agent.closing();
        EventLoop loop = openLoop(agent);
        Workers workers = closing.add("workers", new Workers("drover-worker"));
        TestFailovers testFailovers = new TestFailovers(config);
        Hypervisor hypervisor = closing.add(
                "hypervisor",
                hypervisor(config, agent.clock(), agent.tls(), new Irreversible(agent.reasons()), testFailovers));
        hypervisor.onChange(agent.reasons()::tell);
        Channels channels = openChannels(agent);
        ZooKeeperCoordination coordination = openCoordination(agent);
        HostPower power = openFencing(agent);
        Optional<FileMoves> files = hypervisor
                .migration()
                .files()
                .map(host -> closing.add(
                        "file checks",
                        new FileMoves(config, agent.configFile(), hypervisor, host, coordination.records())));
        List<Supplier<Optional<ProbeStatus>>> warnings = new CopyOnWriteArrayList<>(
                List.of(() -> agent.security().map(AgentTls::probe), testFailovers::warning));
        LaterParts parts = new LaterParts(testFailovers);
        AgentRollingUpdate updates = new AgentRollingUpdate(
                config,
                lease.memory().bootId(),
                loop,
                parts::agent,
                TestVmWiring.open(agent, testFailovers),
                agent.reasons());
        AgentNode node = new AgentNode(
                config,
                loop,
                workers,
                coordination,
                hypervisor,
                files.map(FileMoves::checks).orElse(FileMoveChecks.NONE),
                power,
                channels,
                agent.reasons(),
                agent.metrics(),
                lease.meter(),
                lease.parts(),
                parts,
                updates.parts(),
                agent.clock(),
                agent.folder(),
                lease.memory().bootId(),
                () -> warnings.stream().flatMap(warning -> warning.get().stream()),
                exit);

        return new NodeWiring(
                loop,
                workers,
                testFailovers,
                hypervisor,
                channels,
                coordination,
                power,
                files,
                node,
                parts,
                updates,
                warnings);
    }

    private static EventLoop openLoop(AgentBasics agent) {
        EventLoop loop = agent.newLoop("event loop", "drover-loop");
        // Shows that the loop is not blocked, also while it has nothing to do.
        loop.every(Duration.ofMillis(250), () -> {});
        agent.metrics().queueLengthFrom(loop::queueLength);
        return loop;
    }

    private static Channels openChannels(AgentBasics agent) {
        Channels channels = agent.closing()
                .add("channels", agent.security().map(AgentTls::newChannels).orElseGet(Channels::new));
        // Its upkeep calls other agents, so it has to end before the channels do.
        agent.security().ifPresent(upkeep -> agent.closing().add("certificates", upkeep));
        return channels;
    }

    private static ZooKeeperCoordination openCoordination(AgentBasics agent) {
        AgentConfig config = agent.config();
        ZooKeeperCoordination coordination = new ZooKeeperCoordination(
                config.zookeeper().connect(),
                config.cluster(),
                config.node(),
                config.zookeeper().sessionTimeout(),
                agent.clock(),
                agent.tls());
        return agent.closing().add("coordination", coordination);
    }

    private static HostPower openFencing(AgentBasics agent) {
        Workers fencers = agent.closing().add("fencing workers", new Workers("drover-fencing"));
        FencingDevices devices = FencingDevices.of(
                agent.config().fencing(),
                agent.config().node(),
                device -> new MeasuredDevice(
                        new RedfishDevice(device), agent.metrics().fencing()),
                device -> new MeasuredDevice(
                        new FenceAgentDevice(device), agent.metrics().fencing()));
        return new HostPower(agent.closing().add("fencing", devices), fencers);
    }

    private static Hypervisor hypervisor(
            AgentConfig config,
            InstantSource clock,
            Optional<NodeTls> tls,
            Irreversible irreversible,
            TestFailovers testFailovers) {
        if (config.isWitness()) {
            return new AbsentHypervisor();
        }
        try {
            if (config.hypervisor() instanceof HypervisorConfig.Qemu qemu) {
                return new QemuHypervisor(qemu, config.node(), clock, tls, irreversible::delete);
            } else if (config.hypervisor() instanceof HypervisorConfig.Simulated simulated) {
                return new SimulatedHypervisor(simulated, config.node(), clock);
            } else if (config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
                return HypervHypervisor.of(hyperv, testFailovers.parts(hyperv));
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
}
