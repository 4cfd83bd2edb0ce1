package io.drover.runtime.watchdog;

import io.drover.config.AgentConfig;
import io.drover.config.HardwareWatchdogConfig;
import io.drover.config.HypervisorConfig;
import io.drover.disk.BootMark;
import io.drover.disk.ClusteredFile;
import io.drover.disk.DeadlineFile;
import io.drover.disk.WatchdogLock;
import io.drover.disk.WatchdogMemory;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.guests.WorkerAccess;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.Mounts;
import io.drover.hypervisor.Restraint;
import io.drover.local.simulated.SimulatedHypervisor;
import io.drover.model.TimeOrder;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.lease.StandIn;
import io.drover.node.watchdog.HardwareWatchdog;
import io.drover.node.watchdog.Watchdog;
import io.drover.node.watchdog.WatchdogCheck;
import io.drover.node.watchdog.WatchdogList;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.platform.files.LogFile;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.Supervisor;
import io.drover.qemu.guests.QemuRestraint;
import io.drover.runtime.host.HostTime;
import io.drover.runtime.process.AgentClock;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.LogSetup;
import io.drover.runtime.process.Reasons;
import io.drover.runtime.process.Version;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code drover guard} program. The agent starts it, and it outlives the agent while there are guests. */
public final class WatchdogProcess {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogProcess.class);

    /** A poll costs a few microseconds. */
    private static final Duration POLL_EVERY = Duration.ofMillis(25);

    /** How often to check whether the agent is running, and whether the watchdog process is still needed. */
    private static final Duration ASK_EVERY = Duration.ofMillis(250);

    /** How long to wait for guests that are stopping along with the watchdog process, as in a host shutdown. */
    private static final Duration LAST_GUARD = Duration.ofSeconds(5);

    /** How often to look for the worker processes of VMs that have started. */
    private static final Duration SELF_TEST_EVERY = Duration.ofSeconds(5);

    /** The longest wait before a test failover that nobody answered is repeated. */
    private static final Duration REHEARSE_EVERY = Duration.ofSeconds(30);

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isTold;
    private volatile boolean isAbandoned;

    private WatchdogProcess() {}

    /** Returns the watchdog process's folder inside the agent's. */
    public static Path folder(Path dataDirectory) {
        return dataDirectory.resolve("guard");
    }

    /**
     * Creates the agent's check on its watchdog process.
     *
     * @throws RequestException if the shared file cannot be read
     */
    public static WatchdogCheck check(WatchdogMemory memory) {
        Path file = memory.deadlines();
        try {
            return new WatchdogCheck(DeadlineFile.existing(file, BootMark.ofKernel()), Version.build(), new HostTime());
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "it cannot check its watchdog process: " + e.getMessage(),
                    "look at " + file));
        }
    }

    /**
     * Runs until there is nothing left to guard or the process is asked to stop.
     *
     * @param latest reads the configuration again, because the watchdog process outlives changes of it
     * @throws IOException if the watchdog process cannot start
     */
    public static void run(AgentConfig config, Supplier<AgentConfig> latest) throws IOException {
        Path folder = folder(config.dataDirectory());
        WatchdogLock lock = WatchdogLock.take(folder)
                .orElseThrow(() -> new IOException("another watchdog process holds " + folder));
        try {
            LogSetup.inBackground();
            ProcessPriority.raise();
            new WatchdogProcess().watchdog(config, latest);
        } finally {
            lock.close();
        }
    }

    private void watchdog(AgentConfig config, Supplier<AgentConfig> latest) throws IOException {
        Path folder = folder(config.dataDirectory());
        WatchdogMemory memory = WatchdogMemory.find(folder);
        WatchdogPage page = DeadlineFile.existing(memory.deadlines(), BootMark.ofKernel());
        ExecutorService threads = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "guest");
            thread.setDaemon(true);
            return thread;
        });
        Duration timeout =
                config.hardwareWatchdog().map(WatchdogProcess::timeout).orElse(Duration.ZERO);
        HostTime time = new HostTime();
        ClusteredFile listFile = new ClusteredFile(memory.folder());
        WatchdogList list = new WatchdogList(listFile::read);
        try (Restraint restraint = restraint(config);
                EventLoop loop =
                        new EventLoop("drover-guard", new AgentClock(), time, time.sleep(), Thread.MAX_PRIORITY);
                EventLoop renewals =
                        new EventLoop("drover-stand-in", new AgentClock(), time, time.sleep(), Thread.NORM_PRIORITY)) {
            Watchdog watchdog = new Watchdog(
                    loop,
                    page,
                    new ThreadedRestraint(restraint, list, new DiskRequests(mounts(config)::localPath), threads),
                    hardwareWatchdog(config),
                    timeout,
                    Version.build(),
                    new Reasons(reason -> {}));
            Runtime.getRuntime().addShutdownHook(new Thread(this::end, "drover-stop"));
            watchdog.start(POLL_EVERY);
            LocalAgentHost host = new LocalAgentHost(latest, memory, new BootMark(page.boot()), restraint);
            renewals.every(
                    ASK_EVERY, new StandIn(config.node(), renewals, page, host, new Reasons(reason -> {}))::poll);
            // Loading takes seconds on a busy host, and a stop that waited for it would leave the watchdog armed.
            threads.execute(() -> {
                CodeInMemory.ofWatchdog(restraint);
                LOG.info("watches the guests of {}", config.node());
                testRenewal(host);
            });
            threads.execute(() -> guardFolder(memory, folder, () -> list.last().ifPresent(listFile::restore)));
            if (config.hypervisor() instanceof HypervisorConfig.Hyperv
                    && File.separatorChar == '\\'
                    && restraint instanceof PortRestraint port) {
                threads.execute(() -> testLastResort(port));
            }
            while (!isTold && watchdog.isNeeded()) {
                if (isAbandoned) {
                    // No renewal arrives here any more. The agent starts a watchdog process of its own when this one
                    // has ended.
                    watchdog.release();
                    LOG.info("ends: the agent keeps its deadlines in {}", folder);
                    return;
                }
                page.setZeroAt(DeadlineFile.zeroAt(InstantSource.system(), System.nanoTime()));
                LockSupport.parkNanos(ASK_EVERY.toNanos());
            }
            watchdog.end();
            long until = System.nanoTime() + LAST_GUARD.toNanos();
            while (watchdog.hasGuests() && System.nanoTime() - until < 0) {
                LockSupport.parkNanos(POLL_EVERY.toNanos());
            }
            watchdog.release();
            LOG.info("ends: {}", isTold ? "told to" : "the agent has stopped, and there are no guests");
        } finally {
            threads.shutdownNow();
            LogSetup.flush();
            ended.countDown();
        }
    }

    /** The agent opens its port only after it has started this process. */
    private static void testRenewal(LocalAgentHost host) {
        try {
            for (Duration wait = ASK_EVERY;
                    !host.testRenewal();
                    wait = TimeOrder.shorter(wait.multipliedBy(2), REHEARSE_EVERY)) {
                LockSupport.parkNanos(wait.toNanos());
            }
            LOG.info("is ready to renew the lease in place of the agent");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Has its own thread, so that it never delays a pause. */
    private static void testLastResort(PortRestraint restraint) {
        WorkerAccess.obtain()
                .ifPresent(why -> LOG.error(
                        "cannot end the VMs' worker processes, so they would keep running if Hyper-V hangs when"
                                + " the lease ends: {}",
                        why));
        WorkerSelfTest test = new WorkerSelfTest(WorkerProcess::survey, LOG);
        while (!Thread.currentThread().isInterrupted()) {
            restraint.takeRunningGuests().ifPresent(test::check);
            LockSupport.parkNanos(SELF_TEST_EVERY.toNanos());
        }
    }

    /**
     * Limits the log, restores a deleted list, and notices when the agent abandons this watchdog process. Has its own thread,
     * because the disk may hang.
     */
    private void guardFolder(WatchdogMemory memory, Path folder, Runnable restoreList) {
        LogFile log = LogFile.asFallback(folder.resolve(Supervisor.LOG_NAME));
        while (!isAbandoned && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(ASK_EVERY.toNanos());
            isAbandoned = memory.isAbandoned(folder);
            restoreList.run();
            log.rotateIfFull();
        }
    }

    /** Waits for the watchdog process to stop cleanly, because the process exits when this returns. */
    private void end() {
        isTold = true;
        try {
            if (!ended.await(2 * LAST_GUARD.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("the watchdog process did not stop cleanly");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The device's actual timeout overrides the configured one. */
    private static Duration timeout(HardwareWatchdogConfig hardwareWatchdog) {
        Optional<Duration> found = WatchdogDevice.timeout(WatchdogDevice.FACTS, hardwareWatchdog.device());
        found.filter(actual -> !actual.equals(hardwareWatchdog.timeout()))
                .ifPresent(actual -> LOG.warn(
                        "watchdog: {} is set to {} s, and watchdog.timeout says {} ms: the device's value applies",
                        hardwareWatchdog.device(),
                        actual.toSeconds(),
                        hardwareWatchdog.timeout().toMillis()));
        return found.orElse(hardwareWatchdog.timeout());
    }

    private static Restraint restraint(AgentConfig config) throws IOException {
        InstantSource clock = new AgentClock();
        if (config.hypervisor() instanceof HypervisorConfig.Qemu qemu) {
            return new QemuRestraint(qemu);
        } else if (config.hypervisor() instanceof HypervisorConfig.Simulated simulated) {
            return new PortRestraint(new SimulatedHypervisor(simulated, config.node(), clock), identifier -> false);
        } else if (config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv) {
            return new PortRestraint(
                    HypervHypervisor.ofWatchdog(hyperv),
                    WorkerProcess::end,
                    () -> WorkerProcess.survey().guids().values());
        } else if (config.isWitness()) {
            throw new IOException("a witness has no guests, and needs no watchdog process");
        }
        throw new AssertionError("unhandled hypervisor: " + config.hypervisor());
    }

    private static HardwareWatchdog hardwareWatchdog(AgentConfig config) {
        if (config.hardwareWatchdog().isEmpty()) {
            return HardwareWatchdog.NONE;
        }
        HardwareWatchdogConfig wanted = config.hardwareWatchdog().get();
        if (!Files.exists(wanted.device())) {
            LOG.error("watchdog: there is no {}; a host whose watchdog process hangs is not reset", wanted.device());
            return HardwareWatchdog.NONE;
        }
        try {
            return WatchdogDevice.open(wanted.device());
        } catch (IOException e) {
            LOG.error(
                    "watchdog: {} cannot be opened, a host whose watchdog process hangs is not reset: {}",
                    wanted.device(),
                    e);
            return HardwareWatchdog.NONE;
        }
    }

    private static Mounts mounts(AgentConfig config) {
        return config.hypervisor() instanceof HypervisorConfig.Hyperv hyperv
                ? new Mounts(hyperv.mounts())
                : Mounts.NONE;
    }
}
