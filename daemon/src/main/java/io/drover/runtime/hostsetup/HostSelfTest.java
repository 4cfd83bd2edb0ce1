package io.drover.runtime.hostsetup;

import io.drover.cli.command.HostServices.SelfTestPart;
import io.drover.config.ConfigFile;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.assumptions.AssumptionTable;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.testfailover.LocalMachine;
import io.drover.hyperv.testfailover.SingleHostTestFailover;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.node.port.Irreversible;
import io.drover.runtime.process.Reasons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the Java parts of the self-test. Test-DroverHost.ps1 installs and uninstalls Drover between them, so each is a
 * process of its own, and they share their results through the output folder. Blocks; not thread-safe.
 */
public final class HostSelfTest {
    /** The name of the self-test's cluster. The script knows it too. */
    static final String CLUSTER = "drover-self-test";

    private final Path configFile;
    private final Path outputFolder;
    private final Supplier<LocalMachine> machine;
    private final Consumer<String> lines;
    private final Function<HypervisorConfig.Hyperv, FailoverParts> partsOf;
    private final SelfTestFiles files;

    HostSelfTest(Path configFile, Path outputFolder, Supplier<LocalMachine> machine, Consumer<String> lines) {
        this(
                configFile,
                outputFolder,
                machine,
                lines,
                host -> FailoverParts.of(new Mounts(host.mounts()), Optional.empty()));
    }

    /** Takes the file access and the clock from {@code partsOf}. */
    public HostSelfTest(
            Path configFile,
            Path outputFolder,
            Supplier<LocalMachine> machine,
            Consumer<String> lines,
            Function<HypervisorConfig.Hyperv, FailoverParts> partsOf) {
        this.configFile = configFile;
        this.outputFolder = outputFolder;
        this.machine = machine;
        this.lines = lines;
        this.partsOf = partsOf;
        this.files = new SelfTestFiles(outputFolder);
    }

    /** See {@link io.drover.cli.command.HostServices#selfTest}. */
    public boolean run(SelfTestPart part) throws IOException {
        try {
            switch (part) {
                case CONFIGURE -> configure();
                case HOST, AGENT, CLEANUP -> runLocked(part, ownHost());
                case REPORT -> {
                    AssumptionTable table = files.writeReport();
                    table.lines().forEach(lines);
                    return table.passed();
                }
            }
            return true;
        } catch (TestFailoverFailure | HypervisorException e) {
            lines.accept(String.valueOf(e.getMessage()));
            return false;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void configure() {
        if (Files.exists(configFile)) {
            throw new IllegalArgumentException(configFile + " exists (expected: a host without Drover)");
        }
        new SelfTestAgent(configFile).createCluster();
    }

    private HypervisorConfig.Hyperv ownHost() {
        HypervisorConfig.Hyperv host = HostList.configured(configFile);
        String cluster = ConfigFile.read(configFile).cluster();
        if (!cluster.equals(CLUSTER)) {
            throw new IllegalArgumentException(
                    "this host is a node of the cluster '" + cluster + "', and the self-test would stop its VMs");
        }
        return host;
    }

    /** A part can outlive a script that was killed, and must not race with the next script's clean-up. */
    private void runLocked(SelfTestPart part, HypervisorConfig.Hyperv host) throws IOException {
        Path state = Files.createDirectories(configFile.resolveSibling("self-test"));
        try (FileChannel lock =
                FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var _ = lock.lock();
            LocalMachine local = machine.get();
            SelfTestAgent agent = new SelfTestAgent(configFile);
            if (part == SelfTestPart.CLEANUP) {
                local.setAgentFrozen(false);
                local.setWinRmRunning(true);
                agent.releaseVms();
            }
            FailoverParts parts = partsOf.apply(host);
            try (WireRecording recording = new WireRecording(host, outputFolder, parts.clock());
                    SingleHostTestFailover testFailover = new SingleHostTestFailover(
                            host, parts, state, new Irreversible(new Reasons(reason -> {})), recording, files::add)) {
                recording.label(part.name());
                switch (part) {
                    case HOST -> {
                        testFailover.testShare();
                        testFailover.testHost(local, () -> smokeTestFailures(host, recording));
                    }
                    case AGENT -> testFailover.testAgent(local, agent);
                    default -> testFailover.cleanUp();
                }
            }
        }
    }

    private static List<String> smokeTestFailures(HypervisorConfig.Hyperv host, WireRecording recording) {
        try {
            return new RecordedSmokeTest(recording, step -> {})
                    .run(host, false).stream()
                            .filter(step -> !step.getPassed())
                            .map(step -> step.getName() + ": " + step.getText())
                            .toList();
        } finally {
            recording.label(SelfTestPart.HOST.name());
        }
    }
}
