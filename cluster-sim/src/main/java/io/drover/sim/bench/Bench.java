package io.drover.sim.bench;

import io.drover.sim.lab.DroverProgram;
import io.drover.sim.lab.TestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The base class of the benchmarks. */
abstract class Bench implements Callable<Integer> {
    /** The launcher script sets this property to the drover command next to it. */
    static final String COMMAND_PROPERTY = "drover.command";

    private static final long ABORT_SECONDS = 2;

    @Option(
            names = "--raw",
            paramLabel = "FILE",
            description = "Append every single figure to this file as JSON lines.")
    private @Nullable Path raw;

    @Option(
            names = "--drover",
            paramLabel = "PROGRAM",
            description = "The drover command to measure. Default: the one beside this command.")
    private @Nullable Path program;

    @Option(names = "--keep", description = "Keep the temporary folder with its logs.")
    private boolean keep;

    @CommandLine.Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    private final CountDownLatch measured = new CountDownLatch(1);
    private volatile boolean isAborted;

    /** Runs the benchmark and prints the results. */
    abstract void measure(Path folder, RawFile figures) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("drover-bench");
        Thread measuring = Thread.currentThread();
        Thread hook = new Thread(() -> abort(measuring, folder), "bench-end");
        Runtime.getRuntime().addShutdownHook(hook);
        boolean isKept = keep;
        try (RawFile figures = new RawFile(Optional.ofNullable(raw), spec.name())) {
            measure(folder, figures);
            return 0;
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (isAborted) {
                return 1;
            }
            isKept = true;
            out().println("the folder is kept for its logs: " + folder);
            throw e;
        } finally {
            out().flush();
            if (!isAborted) {
                cleanUp(folder, isKept);
                Runtime.getRuntime().removeShutdownHook(hook);
            }
            measured.countDown();
        }
    }

    /** Handles SIGTERM and Ctrl-C. The measurement has to stop first, or it could start further processes. */
    private void abort(Thread measuring, Path folder) {
        isAborted = true;
        measuring.interrupt();
        try {
            var _ = measured.await(ABORT_SECONDS, TimeUnit.SECONDS);
            cleanUp(folder, keep);
        } catch (IOException | InterruptedException e) {
            spec.commandLine().getErr().println(folder + " could not be cleaned up: " + e);
        }
    }

    private static void cleanUp(Path folder, boolean isKept) throws IOException {
        BenchProcesses.endAll(folder);
        if (!isKept) {
            BenchFolders.remove(folder);
        }
    }

    final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Returns the command to measure. */
    final Path program() {
        if (program != null) {
            return program.toAbsolutePath();
        }
        String beside = System.getProperty(COMMAND_PROPERTY, "");
        if (beside.isEmpty()) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--drover is missing, and this command was not started by its script");
        }
        return Path.of(beside);
    }

    /** Rejects an option unless the condition holds. */
    final void require(boolean right, String option, Object value, String expected) {
        if (!right) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), option + ": " + value + " (expected: " + expected + ")");
        }
    }

    /**
     * Starts a cluster of some build.
     *
     * @param parent where the cluster's folder is created
     * @param vms the number of small guests
     * @param options further options of {@code drover local up}
     */
    static TestCluster startCluster(Path program, Path parent, int nodes, String hypervisor, int vms, String... options)
            throws IOException, InterruptedException {
        return startCluster(program, parent, nodes, hypervisor, vms, Map.of(), options);
    }

    /** The same, with further environment variables for all of the cluster's processes. */
    static TestCluster startCluster(
            Path program,
            Path parent,
            int nodes,
            String hypervisor,
            int vms,
            Map<String, String> environment,
            String... options)
            throws IOException, InterruptedException {
        DroverProgram build = DroverProgram.of(program, Files.createDirectories(parent.resolve("home")));
        String own = System.getProperty(COMMAND_PROPERTY, program.toString());
        TestCluster cluster = new TestCluster(parent, arguments -> {
            ProcessBuilder command = build.drover(arguments);
            command.environment().putAll(environment);
            // Builds are comparable only on the same emulated hosts, and each would start the emulator beside its
            // launcher. Only this variable overrides the launcher's command line.
            if (arguments.contains("up") && !program.equals(Path.of(own))) {
                command.environment().put("_JAVA_OPTIONS", "\"-D" + COMMAND_PROPERTY + "=" + own + "\"");
            }
            return command;
        });
        cluster.up(nodes, hypervisor, vms, List.of(options));
        return cluster;
    }
}
