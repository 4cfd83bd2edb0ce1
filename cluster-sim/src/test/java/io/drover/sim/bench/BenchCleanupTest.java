package io.drover.sim.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("integration")
class BenchCleanupTest {
    private final List<ProcessHandle> started = new ArrayList<>();

    /** Like a watchdog process, it does not end with its parent. */
    static final class Service {
        private Service() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    /** Starts a service, prints its folder, and waits in a call that ignores interrupts. */
    @CommandLine.Command(name = "endless")
    static final class EndlessBench extends Bench {
        @Override
        void measure(Path folder, RawFile figures) throws IOException {
            Process service = java(Service.class, folder.resolve("node1.yaml").toString());
            out().println(folder);
            out().flush();
            var _ = service.onExit().join();
        }

        public static void main(String[] arguments) {
            var _ = new CommandLine(new EndlessBench()).execute(arguments);
        }
    }

    private static Process java(Class<?> main, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), main.getName());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder.start();
    }

    private Process start(Class<?> main, String... arguments) throws IOException {
        Process process = java(main, arguments);
        started.add(process.toHandle());
        return process;
    }

    @AfterEach
    void killLeftovers() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void sigtermRemovesTheProcessesAndTheFolder() throws Exception {
        Process bench = start(EndlessBench.class);
        Path folder = Path.of(bench.inputReader().readLine());
        ProcessHandle service = bench.children().findFirst().orElseThrow();
        started.add(service);

        bench.destroy();

        assertThat(bench.waitFor(1, TimeUnit.MINUTES)).isTrue();
        await().atMost(Duration.ofSeconds(30)).until(() -> !service.isAlive());
        assertThat(folder).doesNotExist();
    }

    @Test
    void processesOfAnotherFolderAreLeftAlone(@TempDir Path root) throws Exception {
        Process own = start(Service.class, root.resolve("run1/node1.yaml").toString());
        Process other = start(Service.class, root.resolve("run10/node1.yaml").toString());
        await().until(() -> own.info().commandLine().orElse("").contains("node1.yaml"));

        BenchProcesses.endAll(root.resolve("run1"));

        assertThat(own.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(other.isAlive()).isTrue();
    }
}
