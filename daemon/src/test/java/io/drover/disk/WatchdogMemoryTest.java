package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.node.watchdog.WatchdogPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class WatchdogMemoryTest {
    private static final BootMark BOOT = new BootMark(5L << 40);
    private static final Deadlines DEADLINES = new Deadlines(1, 2, 3, 4);

    @TempDir
    private Path watchdog;

    @TempDir
    private Path inMemory;

    private WatchdogMemory prepare() throws IOException {
        return WatchdogMemory.prepare(watchdog, inMemory);
    }

    private WatchdogPage page(WatchdogMemory memory) throws IOException {
        return DeadlineFile.open(memory.deadlines(), BOOT);
    }

    @Test
    void theWatchdogFindsThePageOutsideTheDataFolder() throws IOException {
        WatchdogMemory memory = prepare();

        assertThat(memory.folder()).hasParent(inMemory);
        assertThat(WatchdogMemory.find(watchdog)).isEqualTo(memory).isEqualTo(prepare());
    }

    @Test
    void theBootIdOutlastsAnAgentButNotABoot() throws IOException {
        WatchdogPage page = page(prepare());
        String first = prepare().bootId();
        assertThat(prepare().bootId()).isNotEmpty().isEqualTo(first);

        page.begin(BOOT.value() + 1);

        assertThat(prepare().bootId()).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void whatAnEarlierVersionLeftMovesAlong() throws IOException {
        WatchdogPage old = DeadlineFile.open(watchdog.resolve("deadlines"), BOOT);
        old.write(DEADLINES);
        ProtectedGuests guests = ProtectedGuests.named(new VmId("web"));
        new ClusteredFile(watchdog).write(guests);
        WatchdogMemory memory;
        WatchdogLock running = WatchdogLock.take(watchdog).orElseThrow();
        try (running) {
            assertThat(prepare().folder())
                    .as("while the guard of a crashed agent watches it")
                    .isEqualTo(watchdog);
            old.setStopped(true);
            memory = prepare();
        }

        assertThat(memory.hasMoved()).isTrue();
        assertThat(page(memory).read()).contains(DEADLINES);
        assertThat(new ClusteredFile(memory.folder()).read()).contains(guests);
    }

    @Test
    void thePageOutlastsAnEmptiedDataFolderOnlyWhileAWatchdogWatchesIt() throws IOException {
        WatchdogPage page = page(prepare());
        page.write(DEADLINES);
        page.setBeat(System.nanoTime() + Duration.ofMinutes(1).toNanos(), "1");

        Files.delete(watchdog.resolve("deadlines"));
        assertThat(page(prepare()).read()).contains(DEADLINES);

        page.forgetWatchdog();
        Files.delete(watchdog.resolve("deadlines"));
        assertThat(page(prepare()).read()).isEmpty();
    }

    @Test
    void onlyDeadlinesInTheDataFolderShowThatTheAgentHasLeftThePage() throws IOException {
        WatchdogMemory memory = prepare();
        Path onDisk = watchdog.resolve("deadlines");
        assertThat(memory.isAbandoned(watchdog)).isFalse();

        Files.delete(onDisk);
        assertThat(memory.isAbandoned(watchdog)).as("an emptied data folder").isFalse();

        WatchdogPage old = DeadlineFile.open(onDisk, BOOT);
        assertThat(memory.isAbandoned(watchdog)).as("an agent without a lease").isFalse();

        old.write(DEADLINES);
        assertThat(memory.isAbandoned(watchdog)).isTrue();
        assertThat(WatchdogMemory.find(watchdog).isAbandoned(watchdog))
                .as("the next guard")
                .isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aFolderThatOthersMayWriteIsNotUsed() throws IOException {
        Files.setPosixFilePermissions(prepare().folder(), PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(prepare().folder()).isEqualTo(watchdog);
        assertThat(WatchdogMemory.find(watchdog).folder()).isEqualTo(watchdog);
    }
}
