package io.drover.platform.supervision;

import io.drover.model.TimeOrder;
import io.drover.platform.files.LogFile;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one program of this installation running in its own process. The process outlives the agent, and the next agent
 * adopts it. If it exits, it is restarted after 1 s, backing off to 10 s if it keeps exiting.
 *
 * <p>Thread-safe.
 */
public final class Supervisor implements AutoCloseable {
    /** The file in the process's folder that takes its output. */
    public static final String LOG_NAME = "server.log";

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration RESTART_LEAST = Duration.ofSeconds(1);
    private static final Duration RESTART_MOST = Duration.ofSeconds(10);
    /** A process that has run this long counts as healthy again. */
    private static final Duration SOUND_AFTER = Duration.ofMinutes(1);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL_EVERY = Duration.ofMillis(20);

    private final String name;
    private final List<String> command;
    private final Path dataDirectory;
    private final ScheduledExecutorService executor;
    private final InstantSource clock;
    private final ProcessMark mark;
    private final StopFile stopFile;
    private final Path log;

    private @Nullable ProcessHandle running;
    private @Nullable Future<?> restart;
    private @Nullable Future<?> rotation;
    private Instant startedAt = Instant.MIN;
    private Duration delay = RESTART_LEAST;
    private boolean failing;
    private boolean isReplaced;
    private boolean started;
    private boolean closed;

    /**
     * Creates a supervisor that is idle until {@link #start}.
     *
     * @param name the program's name in the log
     * @param command the program and its arguments; see {@link JavaCommand}
     * @param dataDirectory the process's folder; its output goes to {@code server.log} there
     * @param executor launches the process again, and rotates its log
     * @param clock measures how long a process has run
     */
    public Supervisor(
            String name,
            List<String> command,
            Path dataDirectory,
            ScheduledExecutorService executor,
            InstantSource clock) {
        this.name = name;
        this.command = List.copyOf(command);
        this.dataDirectory = dataDirectory;
        this.executor = executor;
        this.clock = clock;
        this.log = dataDirectory.resolve(LOG_NAME);
        this.stopFile = new StopFile(dataDirectory);
        this.mark = new ProcessMark(dataDirectory.resolve("server.pid"));
    }

    /**
     * Adopts the process that an earlier agent left running, or starts one.
     *
     * @throws IOException if the folder cannot be written; a failed launch is retried instead
     */
    public synchronized void start() throws IOException {
        if (started || closed) {
            throw new IllegalStateException("supervisor of " + dataDirectory + ": started already");
        }
        started = true;
        Files.createDirectories(dataDirectory);
        rotation = new LogFile(log).keepLimited(executor);
        Optional<ProcessHandle> left = mark.find();
        if (left.isPresent()) {
            LOG.info("{} adopted: process {}", name, left.get().pid());
            watch(left.get());
        } else {
            launch();
        }
    }

    /**
     * Like {@link #start}, for a program that watches its {@link StopFile}. An adopted process that does not is replaced,
     * because it could never be stopped cleanly.
     */
    public synchronized void startStoppable() throws IOException {
        Optional<ProcessHandle> left = mark.find();
        boolean isOutdated = left.isPresent() && !stopFile.isPolledBy(left.get());
        start();
        if (isOutdated) {
            replace("it takes no stop requests, as in releases up to 0.5.0");
        }
    }

    /** Returns the process, or empty if none is running. */
    public synchronized Optional<ProcessHandle> process() {
        return Optional.ofNullable(running).filter(ProcessHandle::isAlive);
    }

    /** Kills the process and starts a replacement. Does nothing if none is running. */
    public synchronized void replace(String why) {
        process().filter(found -> !closed).ifPresent(found -> {
            LOG.warn("{}: process {} is replaced: {}", name, found.pid(), why);
            isReplaced = true;
            found.destroyForcibly();
        });
    }

    /** Stops supervising and leaves the process running for the next agent to adopt. */
    @Override
    public synchronized void close() {
        closed = true;
        if (rotation != null) {
            rotation.cancel(false);
        }
        if (restart != null) {
            restart.cancel(false);
        }
    }

    /**
     * Stops supervising and stops the process, waiting at most 20 s. It is asked through its {@link StopFile}, or else
     * killed. It gets no signal that it could handle, so that all systems behave like Windows.
     */
    public void stop() {
        ProcessHandle stopping;
        synchronized (this) {
            close();
            stopping = running;
        }
        if (stopping == null) {
            return;
        }
        if (!requestStop(stopping) || !hasEnded(stopping, STOP_LIMIT)) {
            stopping.destroyForcibly();
            if (!hasEnded(stopping, KILL_LIMIT)) {
                LOG.warn("{}: process {} does not end", name, stopping.pid());
                return;
            }
        }
        try {
            mark.clear();
        } catch (IOException e) {
            // This is harmless, because the process the file names is gone.
            LOG.warn("{}: could not delete the file that names its process: {}", name, e.toString());
        }
    }

    private boolean requestStop(ProcessHandle process) {
        try {
            return stopFile.request(process);
        } catch (IOException e) {
            LOG.warn("{}: process {} cannot be asked to stop: {}", name, process.pid(), e.toString());
            return false;
        }
    }

    /** Polls, because {@link ProcessHandle#onExit} notices the end of an adopted process up to five seconds late. */
    private static boolean hasEnded(ProcessHandle process, Duration limit) {
        return MonotonicClock.SYSTEM.until(() -> !process.isAlive(), limit, POLL_EVERY);
    }

    private synchronized void launch() {
        if (closed) {
            return;
        }
        restart = null;
        startedAt = clock.instant();
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().remove(LogFile.VARIABLE);
            // Its output goes to a file, where the journal's priorities would be noise.
            builder.environment().remove("DROVER_LOG", "journal");
            Process process = builder.start();
            remember(process.toHandle());
            watch(process.toHandle());
        } catch (IOException e) {
            ended("could not be started: " + e.getMessage());
        }
    }

    private void remember(ProcessHandle process) throws IOException {
        try {
            mark.write(process);
        } catch (IOException e) {
            // A process that no later agent could find must not keep running.
            process.destroyForcibly();
            throw e;
        }
    }

    private void watch(ProcessHandle process) {
        running = process;
        var _ = process.onExit().thenAccept(gone -> exited(process));
    }

    private synchronized void exited(ProcessHandle process) {
        if (closed || !process.equals(running)) {
            return;
        }
        if (isReplaced) {
            isReplaced = false;
            running = null;
            restart = executor.submit(this::launch);
        } else {
            ended("process " + process.pid() + " has ended, see " + log);
        }
    }

    private void ended(String what) {
        running = null;
        boolean wasSound = Duration.between(startedAt, clock.instant()).compareTo(SOUND_AFTER) >= 0;
        if (wasSound) {
            delay = RESTART_LEAST;
            failing = false;
        }
        if (!failing) {
            LOG.warn("{}: {}; it is started again, at most every 10 s", name, what);
            failing = true;
        }
        restart = executor.schedule(this::launch, delay.toMillis(), TimeUnit.MILLISECONDS);
        delay = TimeOrder.shorter(delay.multipliedBy(2), RESTART_MOST);
    }
}
