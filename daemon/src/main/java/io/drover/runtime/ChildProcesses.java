package io.drover.runtime;

import io.drover.cli.setup.LeaveMarks;
import io.drover.config.AgentConfig;
import io.drover.disk.WatchdogMemory;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.watchdog.WatchdogCheck;
import io.drover.platform.files.LogFile;
import io.drover.platform.supervision.JavaCommand;
import io.drover.platform.supervision.Supervisor;
import io.drover.qemu.QemuHypervisor;
import io.drover.runtime.ensemble.AgentEnsemble;
import io.drover.runtime.ensemble.OwnServer;
import io.drover.runtime.ensemble.SelfEviction;
import io.drover.runtime.watchdog.WatchdogProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Starts and supervises the watchdog process and the ZooKeeper server. */
final class ChildProcesses {
    /** Transaction logs are kept back to the third snapshot, and by default 4 GiB of them may lie between two. */
    private static final List<String> ZOOKEEPER_FLAGS = List.of("-Dzookeeper.snapSizeLimitInKb=262144");

    private ChildProcesses() {}

    /** Starts the watchdog process, and the keeper of the ensemble, which starts the server if this node is to run one. */
    static AgentEnsemble start(AgentBasics agent, WatchdogMemory memory, NodeWiring host, Runnable hasLeft) {
        AgentConfig config = agent.config();
        ScheduledExecutorService executor = openExecutor(agent, host.hypervisor());
        if (!config.isWitness()) {
            startWatchdog(agent, memory, host.parts(), executor);
        }
        Path folder = agent.data().path().resolve("zookeeper");
        List<String> command = command(ZOOKEEPER_FLAGS, "zookeeper", agent.configFile());
        OwnServer server = new OwnServer(
                folder,
                () -> new Supervisor("ZooKeeper server", command, folder, executor, agent.clock()),
                host.node()::othersStay);
        agent.closing().add("zookeeper", server);
        SelfEviction leave = new SelfEviction(
                new LeaveMarks(agent.data().path()),
                config.node(),
                host.coordination().records(),
                hasLeft);
        AgentEnsemble ensemble = new AgentEnsemble(
                config,
                agent.folder().id(),
                server,
                agent.tls(),
                host.coordination(),
                leave,
                agent.clock(),
                agent.reasons(),
                host.parts()::ensembleSizeIs);
        agent.closing().add("ensemble", ensemble);
        host.warnings().add(ensemble::warning);
        host.parts().serverIs(ensemble);
        return ensemble;
    }

    /** Its thread also keeps the logs from growing without limit. */
    private static ScheduledExecutorService openExecutor(AgentBasics agent, Hypervisor hypervisor) {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("drover-supervisor").daemon().factory());
        agent.closing().add("supervisor thread", executor::shutdownNow);
        var unusedRotation = LogFile.namedIn(System.getenv()).map(log -> new LogFile(log).keepLimited(executor));
        if (hypervisor instanceof QemuHypervisor qemu) {
            var _ = executor.scheduleWithFixedDelay(qemu::limitSerialLogs, 10, 10, TimeUnit.SECONDS);
        }
        return executor;
    }

    private static void startWatchdog(
            AgentBasics agent, WatchdogMemory memory, LaterParts parts, ScheduledExecutorService executor) {
        Path folder = WatchdogProcess.folder(agent.data().path());
        Supervisor watchdog = new Supervisor(
                "guard", command(List.of(), "guard", agent.configFile()), folder, executor, agent.clock());
        // The watchdog process outlives this process: guests keep running and must be paused if no agent returns in
        // time.
        agent.closing().add("guard", watchdog);
        start(watchdog, "its watchdog process", folder);
        if (memory.hasMoved()) {
            watchdog.replace("it reads its deadlines from the data folder");
        }
        WatchdogCheck check = WatchdogProcess.check(memory);
        parts.watchdogIs(check);
        var _ = executor.scheduleWithFixedDelay(
                () -> check.reasonToReplace().ifPresent(watchdog::replace), 1, 1, TimeUnit.SECONDS);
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
}
