package io.drover.runtime;

import io.drover.cli.command.Services;
import io.drover.cli.setup.LeaveMarks;
import io.drover.config.AgentConfig;
import io.drover.config.ConfigException;
import io.drover.config.ConfigFile;
import io.drover.config.TlsConfig;
import io.drover.config.ZooKeeperConfig;
import io.drover.disk.DataDirectory;
import io.drover.disk.FolderIdentity;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.problem.RequestException;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.runtime.process.LogSetup;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ensemble.EnsembleServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Entry points of the services: the agent, the witness, and the processes they supervise. */
public final class AgentProcess {
    /** Stopped on request. */
    public static final int STOPPED = 0;

    /** Failed after starting. */
    public static final int FAILED = 1;

    /** Not started: the configuration is wrong, or something that it names cannot be used. */
    public static final int NOT_STARTED = 2;

    /** The node has left its cluster for good, so a restart is pointless. */
    public static final int LEFT = 3;

    private static final Logger LOG = LoggerFactory.getLogger(AgentProcess.class);

    private AgentProcess() {}

    /**
     * Runs an agent until the system asks the process to stop.
     *
     * @return the exit code
     */
    public static int agent(Path configFile) {
        return run(configFile, false);
    }

    /**
     * Runs a witness until asked to stop. A witness is an agent without a hypervisor that votes but gets no VMs.
     *
     * @return the exit code
     */
    public static int witness(Path configFile) {
        return run(configFile, true);
    }

    private static int run(Path configFile, boolean asWitness) {
        try {
            AgentConfig config = ConfigFile.readWithWarnings(configFile, AgentProcess::warn);
            if (config.isWitness() != asWitness) {
                throw ConfigException.of(
                        configFile,
                        asWitness ? "is the file of a node that runs VMs" : "is the file of a witness",
                        asWitness ? "role: witness; or start it by 'drover agent'" : "start it by 'drover witness'");
            }
            if (Files.exists(new LeaveMarks(config.dataDirectory()).left())) {
                System.err.println("drover: this node was evicted from its cluster; to join one again, delete "
                        + configFile + " and empty " + config.dataDirectory());
                return LEFT;
            }
            Thread.setDefaultUncaughtExceptionHandler(AgentProcess::uncaught);
            LogSetup.inBackground();
            ProcessPriority.raise();
            Agent agent = Agent.start(config, configFile);
            CountDownLatch stopped = new CountDownLatch(1);
            // The agent limits its own closing, but the log may hang before or after that.
            StopDeadline deadline = new StopDeadline(StopDeadline.LIMIT);
            Runnable stop = () -> {
                LOG.info("node {}: stops{}", config.node(), asWitness ? "" : "; its guests keep running");
                agent.close();
                LogSetup.flush();
                stopped.countDown();
            };
            Runtime.getRuntime().addShutdownHook(new Thread(() -> deadline.enforce(stop), "drover-stop"));
            int code;
            try {
                code = agent.await();
            } catch (RequestException e) {
                agent.close();
                throw e;
            }
            if (code != STOPPED) {
                agent.close();
                return code;
            }
            stopped.await();
            return STOPPED;
        } catch (ConfigException | RequestException e) {
            LogSetup.flush();
            return notStarted(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /**
     * An error leaves a step half done: code is missing, memory has run out, or a mapped file has failed. The agent would
     * keep its lease and do nothing, so it ends, and its service starts a whole one.
     */
    private static void uncaught(Thread thread, Throwable failure) {
        boolean isFatal = failure instanceof Error && !(failure instanceof AssertionError);
        try {
            String why =
                    failure instanceof LinkageError ? "its code cannot be loaded" : thread.getName() + " has failed";
            LOG.error("{}", isFatal ? "the agent ends: " + why : why, failure);
            if (isFatal) {
                LogSetup.flush();
            }
        } finally {
            if (isFatal) {
                Runtime.getRuntime().halt(FAILED);
            }
        }
    }

    /** Ends the process without the orderly stop, which needs the event loop. The watchdog process keeps running. */
    static void abort() {
        new StopDeadline(Duration.ofSeconds(5)).enforce(LogSetup::flush);
        Runtime.getRuntime().halt(FAILED);
    }

    /**
     * Runs an agent's watchdog process until there is nothing to guard or the process is asked to stop.
     *
     * @return the exit code
     */
    public static int watchdog(Path configFile) {
        try {
            AgentConfig first = DataDirectory.namedByFolder(ConfigFile.read(configFile));
            WatchdogProcess.run(first, () -> readAgain(configFile, first));
            return STOPPED;
        } catch (ConfigException | HypervisorException e) {
            return notStarted(e);
        } catch (IOException e) {
            System.err.println("drover: the watchdog process is not started: " + e.getMessage());
            return NOT_STARTED;
        }
    }

    /**
     * Runs an agent's ZooKeeper server until the process is asked to stop.
     *
     * @return the exit code
     */
    public static int zookeeper(Path configFile) {
        try {
            AgentConfig config = ConfigFile.read(configFile);
            if (config.zookeeper().embedded().isEmpty()) {
                System.err.println("drover: no ZooKeeper server is started: " + configFile
                        + " names servers to connect to, not one to run; add zookeeper.embedded");
                return NOT_STARTED;
            }
            ZooKeeperConfig.EmbeddedServer server =
                    config.zookeeper().embedded().get();
            Optional<NodeTls> tls = config.tls().isPresent()
                    ? Optional.of(config.tls().get().load(InstantSource.system()))
                    : Optional.empty();
            // A starved server ends sessions, and no failover is recorded without it.
            ProcessPriority.raise();
            EnsembleServer.run(server, config.dataDirectory().resolve("zookeeper"), tls);
            return STOPPED;
        } catch (ConfigException e) {
            return notStarted(e);
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("drover: the ZooKeeper server is not started: " + e.getMessage());
            return NOT_STARTED;
        }
    }

    /**
     * Returns how the configured agent is reached from its own host.
     *
     * @throws IllegalArgumentException if the configuration is invalid; the message says why
     */
    public static Services.LocalAgent describe(Path configFile) {
        try {
            AgentConfig config = ConfigFile.readWithWarnings(configFile, AgentProcess::warn);
            return new Services.LocalAgent(
                    config.localGrpc().toString(),
                    config.tls().map(TlsConfig::folder),
                    config.dataDirectory(),
                    storedName(config),
                    config.zookeeper()
                            .embedded()
                            .filter(server -> !server.isManaged())
                            .isPresent());
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** A mistake in the file may be the very reason why no agent runs. */
    private static AgentConfig readAgain(Path configFile, AgentConfig before) {
        try {
            return ConfigFile.read(configFile);
        } catch (ConfigException e) {
            return before;
        }
    }

    private static Optional<String> storedName(AgentConfig config) {
        try {
            return FolderIdentity.read(config.dataDirectory())
                    .map(found -> found.node().value());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void warn(String text) {
        System.err.println("drover: warning: " + text);
    }

    private static int notStarted(RuntimeException failure) {
        if (failure instanceof RequestException known) {
            // Use the same error format as every other command.
            System.err.println("drover: " + known.problem().what());
            System.err.println("  why:   " + known.problem().why());
            RemedyText.of(known.problem().remedies()).forEach(remedy -> System.err.println("  to do: " + remedy));
            return NOT_STARTED;
        }
        System.err.println("drover: the configuration is not accepted:");
        System.err.println(failure.getMessage());
        return NOT_STARTED;
    }
}
