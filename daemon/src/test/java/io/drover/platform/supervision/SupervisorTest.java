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

    private Supervisor begin() throws IOException {
        supervisor = new Supervisor(
                "test",
                JavaCommand.of(List.of(), Waits.class.getName(), List.of()),
                folder,
                executor,
                InstantSource.system());
        supervisor.start();
        return supervisor;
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
}
