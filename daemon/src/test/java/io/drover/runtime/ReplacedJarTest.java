package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.disk.BootMark;
import io.drover.disk.ClusteredFile;
import io.drover.disk.DeadlineFile;
import io.drover.disk.WatchdogMemory;
import io.drover.engine.watchdog.Deadlines;
import io.drover.local.simulated.SimulatedHypervisor;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.RenewalNote;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.runtime.watchdog.CodeInMemory;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.transport.Channels;
import io.drover.transport.lease.LeaseClient;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes whose jar is overwritten while they run, as a build does it. */
@Tag("integration")
@Tag("extended")
class ReplacedJarTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final VmId VM = new VmId("vm1");

    @TempDir
    private Path folder;

    private Path jar;
    private Process process;

    @BeforeEach
    void pack() throws IOException {
        jar = folder.resolve("drover.jar");
        Path classes = classes();
        if (Files.isRegularFile(classes)) {
            Files.copy(classes, jar);
            return;
        }
        try (JarOutputStream out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                Stream<Path> files = Files.walk(classes)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(
                        new JarEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, out);
            }
        }
    }

    /** Where this build has put the program's classes: a folder, or under Failsafe a jar. */
    private static Path classes() {
        return Path.of(WatchdogProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
    }

    @AfterEach
    void end() {
        process.destroyForcibly().onExit().join();
    }

    private void start(String mainClass, String... arguments) throws IOException {
        Path classes = classes();
        List<String> path = new ArrayList<>(List.of(jar.toString()));
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(element -> !Path.of(element).equals(classes))
                .forEach(path::add);
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                String.join(File.pathSeparator, path),
                mainClass));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private Path log() {
        return folder.resolve("log");
    }

    private void awaitLog(String text) {
        await(text).atMost(LIMIT).until(() -> Files.readString(log()).contains(text));
    }

    private void overwriteJar() throws IOException {
        byte[] other = new byte[(int) Files.size(jar)];
        try (OutputStream out = Files.newOutputStream(jar)) {
            out.write(other);
        }
    }

    @Test
    void watchdogHoldsAndSavesGuestsWithWhatItHasInMemory() throws IOException {
        Path data = folder.resolve("data");
        Path config = Files.writeString(folder.resolve("agent.yaml"), """
                cluster: c
                node: node1
                dataDirectory: data
                zookeeper: {connect: '127.0.0.1:1'}
                hypervisor: {type: simulated, directory: guests, memory: 1GiB}
                """);
        SimulatedHypervisor host = new SimulatedHypervisor(
                new HypervisorConfig.Simulated(folder.resolve("guests"), 1L << 30, 4),
                new NodeId("node1"),
                InstantSource.system());
        host.start(VmSpec.of(VM, 1L << 20));
        WatchdogMemory memory = WatchdogMemory.prepare(WatchdogProcess.folder(data));
        new ClusteredFile(memory.folder()).write(ProtectedGuests.named(VM));
        Path deadlines = memory.deadlines();
        BootMark boot =
                DeadlineFile.presentRun(deadlines, BootMark.ofKernel(), InstantSource.system(), System.nanoTime());
        WatchdogPage page = DeadlineFile.open(deadlines, boot);
        start("io.drover.cli.Drover", "guard", "--config", config.toString());
        awaitLog("watches the guests of");

        overwriteJar();
        long now = System.nanoTime();
        long hour = Duration.ofHours(1).toNanos();
        page.write(new Deadlines(1, now, now + hour, now + hour));
        await("it is held").atMost(LIMIT).until(() -> host.guests().get(0).state() == GuestState.PAUSED);
        page.write(new Deadlines(1, now, now, now));

        await("it is saved").atMost(LIMIT).until(() -> host.guests().get(0).state() == GuestState.SAVED);
        awaitLog("vm vm1 is saved");
        assertThat(Files.readString(log())).doesNotContain("NoClassDefFoundError");
    }

    /** Has what a lease needs in memory, and calls a voter that does not answer once it is told to. */
    static final class Renews {
        private Renews() {}

        public static void main(String[] arguments) throws Exception {
            CodeInMemory.ofLease();
            try (LeaseClient client = new LeaseClient(Channels::new, "prod", address -> true)) {
                System.out.println("ready");
                int unusedWord = System.in.read();
                try {
                    client.renew(
                                    arguments[0],
                                    new VoterCalls.Request(
                                            new NodeId("node1"),
                                            1,
                                            1,
                                            Duration.ZERO,
                                            false,
                                            Optional.empty(),
                                            RenewalNote.NONE),
                                    Duration.ofSeconds(1))
                            .toCompletableFuture()
                            .get();
                } catch (ExecutionException e) {
                    System.out.println("answer: " + e.getCause());
                }
            }
        }
    }

    @Test
    void leaseIsAskedForWithWhatIsInMemory() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start(Renews.class.getName(), "127.0.0.1:" + silent.getLocalPort());
            awaitLog("ready");

            overwriteJar();
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();

            awaitLog("answer: ");
        }
        assertThat(Files.readString(log()))
                .contains("answer: io.grpc.StatusRuntimeException: DEADLINE_EXCEEDED")
                .doesNotContain("NoClassDefFoundError");
    }
}
