package io.drover.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.platform.files.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a process that waits until it is ended. */
@Tag("integration")
class SupervisorTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private Supervisor supervisor;

    /** The process that is supervised. */
    static final class Waits {
        private Waits() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    /** A process that leaves a file behind if it is asked to stop. */
    static final class Listens {
        private Listens() {}

        public static void main(String[] arguments) throws IOException {
            CompletableFuture<Void> asked = new CompletableFuture<>();
            new StopFile(Path.of(arguments[0])).listen(() -> asked.complete(null));
            asked.join();
            Files.createFile(Path.of(arguments[0], "clean"));
        }
    }

    private Supervisor supervise(Class<?> program) {
        supervisor = new Supervisor(
                "test",
                JavaCommand.of(List.of(), program.getName(), List.of(folder.toString())),
                folder,
                executor,
                InstantSource.system());
        return supervisor;
    }

    private Supervisor begin() throws IOException {
        supervise(Waits.class).start();
        return supervisor;
    }

    private void awaitListening() {
        await().atMost(LIMIT).until(() -> {
            Optional<ProcessHandle> process = supervisor.process();
            return process.isPresent() && new StopFile(folder).isPolledBy(process.get());
        });
    }

    @AfterEach
    void end() {
        supervisor.stop();
        executor.shutdownNow();
    }

    @Test
    void processThatIsReplacedIsFollowedByAnotherWhichTheNextAgentAdopts() throws IOException {
        ProcessHandle first = begin().process().orElseThrow();

        supervisor.replace("it is old");

        await().atMost(LIMIT)
                .until(() -> supervisor
                        .process()
                        .filter(next -> next.pid() != first.pid())
                        .isPresent());
        assertThat(first.isAlive()).isFalse();
        ProcessHandle second = supervisor.process().orElseThrow();
        supervisor.close();
        assertThat(begin().process()).contains(second);
    }

    @Test
    void logIsRotatedWhileTheProcessRuns() throws IOException {
        ProcessHandle process = begin().process().orElseThrow();
        Path log = Files.write(folder.resolve("server.log"), new byte[(int) LogFile.BYTES_MAX + 1]);

        await().atMost(LIMIT).until(() -> Files.size(log) < LogFile.BYTES_MAX);

        assertThat(Files.size(folder.resolve("server.log.1"))).isGreaterThan(LogFile.BYTES_MAX);
        assertThat(supervisor.process()).contains(process);
    }

    @Test
    void adoptedProcessStopsCleanlyWithoutASignal() throws IOException {
        Files.createFile(folder.resolve("server.stop"));
        supervise(Listens.class).startStoppable();
        awaitListening();
        supervisor.close();
        supervise(Listens.class).startStoppable();
        assertThat(folder.resolve("clean")).as("an earlier request is ignored").doesNotExist();

        supervisor.stop();

        assertThat(folder.resolve("clean")).exists();
    }

    @Test
    void processOfAReleaseWithoutStopRequestsIsReplaced() throws IOException {
        ProcessHandle old = begin().process().orElseThrow();
        supervisor.close();

        supervise(Listens.class).startStoppable();

        awaitListening();
        assertThat(old.isAlive()).isFalse();
    }
}
