package io.drover.runtime.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.WatchdogMemory;
import io.drover.engine.watchdog.Deadlines;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.platform.files.LogFile;
import io.drover.platform.supervision.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The watchdog process as a process, with a file in the place of the watchdog's device. */
@Tag("integration")
@ResourceLock("the services that a process started here finds")
class WatchdogProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private Path device;
    private Path config;
    private WatchdogPage file;
    private Process watchdog;

    @BeforeEach
    void begin() throws IOException {
        device = Files.createFile(folder.resolve("watchdog"));
        config = Files.writeString(folder.resolve("agent.yaml"), """
                cluster: c
                node: node1
                dataDirectory: data
                zookeeper: {connect: '127.0.0.1:1'}
                hypervisor: {type: simulated, directory: guests, memory: 1GiB}
                watchdog: {device: watchdog, timeout: 2s}
                """);
        Files.createDirectories(folder.resolve("guests"));
        Path deadlines = WatchdogMemory.prepare(WatchdogProcess.folder(folder.resolve("data")))
                .deadlines();
        BootMark boot =
                DeadlineFile.presentRun(deadlines, BootMark.ofKernel(), InstantSource.system(), System.nanoTime());
        file = DeadlineFile.open(deadlines, boot);
        file.setTerms(Duration.ofSeconds(1), Duration.ofSeconds(30));
        leaseEndsIn(Duration.ofMinutes(5));
        watchdog = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.drover.cli.Drover",
                        "guard",
                        "--config",
                        config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    @AfterEach
    void end() {
        watchdog.destroyForcibly().onExit().join();
    }

    private void leaseEndsIn(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        file.write(new Deadlines(1, end - 500_000_000L, end, end + 6_000_000_000L));
    }

    private long fed() {
        return device.toFile().length();
    }

    @Test
    void theWatchdogIsFedDuringTheLeaseAndSuspendedOnACleanStop() throws Exception {
        awaitFed();

        watchdog.destroy();
        assertThat(watchdog.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as(log())
                .isTrue();

        assertThat(Files.readString(device)).endsWith("V").startsWith("\0\0").containsOnlyOnce("V");
        assertThat(log()).contains("ends: told to");
    }

    @Test
    void watchdogThatIsKilledLeavesTheWatchdogArmed() throws IOException {
        awaitFed();

        watchdog.destroyForcibly().onExit().join();

        assertThat(Files.readString(device)).doesNotContain("V");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void watchdogMakesWayWhenAnEarlierReleaseRenewsTheLeaseElsewhere() throws Exception {
        awaitFed();

        file = DeadlineFile.open(
                WatchdogProcess.folder(folder.resolve("data")).resolve("deadlines"), new BootMark(file.boot()));
        awaitFed();
        leaseEndsIn(Duration.ofMinutes(5));

        assertThat(watchdog.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as(log())
                .isTrue();
        assertThat(log()).contains("ends: the agent keeps its deadlines in");
        assertThat(Files.readString(device)).doesNotContain("V");
    }

    @Test
    void watchdogRotatesItsLogWithoutAnAgent() throws IOException {
        Path log = WatchdogProcess.folder(folder.resolve("data")).resolve(Supervisor.LOG_NAME);
        Files.move(Files.write(folder.resolve("full"), new byte[18 << 20]), log);

        await().atMost(LIMIT).until(() -> Files.size(log) == 0);
        assertThat(LogFile.older(log)).hasSize(18 << 20);
    }

    private void awaitFed() {
        long before = fed();
        await("the watchdog is fed").atMost(LIMIT).until(() -> fed() > before + 3);
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }
}
