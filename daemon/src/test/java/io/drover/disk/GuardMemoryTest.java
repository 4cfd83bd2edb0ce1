package io.drover.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.guard.Deadlines;
import io.drover.model.VmId;
import io.drover.model.vm.ProtectedGuests;
import io.drover.node.guard.GuardPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class GuardMemoryTest {
    private static final BootMark BOOT = new BootMark(5L << 40);
    private static final Deadlines DEADLINES = new Deadlines(1, 2, 3, 4);

    @TempDir
    private Path guard;

    @TempDir
    private Path inMemory;

    private GuardMemory prepare() throws IOException {
        return GuardMemory.prepare(guard, inMemory);
    }

    private GuardPage page(GuardMemory memory) throws IOException {
        return DeadlineFile.open(memory.deadlines(), BOOT);
    }

    @Test
    void theGuardFindsThePageOutsideTheDataFolder() throws IOException {
        GuardMemory memory = prepare();

        assertThat(memory.folder()).hasParent(inMemory);
        assertThat(GuardMemory.find(guard)).isEqualTo(memory).isEqualTo(prepare());
    }

    @Test
    void theBootIdOutlastsAnAgentButNotABoot() throws IOException {
        GuardPage page = page(prepare());
        String first = prepare().bootId();
        assertThat(prepare().bootId()).isNotEmpty().isEqualTo(first);

        page.begin(BOOT.value() + 1);

        assertThat(prepare().bootId()).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void whatAnEarlierVersionLeftMovesAlong() throws IOException {
        GuardPage old = DeadlineFile.open(guard.resolve("deadlines"), BOOT);
        old.write(DEADLINES);
        ProtectedGuests guests = ProtectedGuests.named(new VmId("web"));
        new ClusteredFile(guard).write(guests);
        GuardMemory memory;
        GuardLock running = GuardLock.take(guard).orElseThrow();
        try (running) {
            assertThat(prepare().folder())
                    .as("while the guard of a crashed agent watches it")
                    .isEqualTo(guard);
            old.setStopped(true);
            memory = prepare();
        }

        assertThat(memory.hasMoved()).isTrue();
        assertThat(page(memory).read()).contains(DEADLINES);
        assertThat(new ClusteredFile(memory.folder()).read()).contains(guests);
    }

    @Test
    void thePageOutlastsAnEmptiedDataFolderOnlyWhileAGuardWatchesIt() throws IOException {
        GuardPage page = page(prepare());
        page.write(DEADLINES);
        page.setBeat(System.nanoTime() + Duration.ofMinutes(1).toNanos(), "1");

        Files.delete(guard.resolve("deadlines"));
        assertThat(page(prepare()).read()).contains(DEADLINES);

        page.forgetGuard();
        Files.delete(guard.resolve("deadlines"));
        assertThat(page(prepare()).read()).isEmpty();
    }

    @Test
    void onlyDeadlinesInTheDataFolderShowThatTheAgentHasLeftThePage() throws IOException {
        GuardMemory memory = prepare();
        Path onDisk = guard.resolve("deadlines");
        assertThat(memory.isAbandoned(guard)).isFalse();

        Files.delete(onDisk);
        assertThat(memory.isAbandoned(guard)).as("an emptied data folder").isFalse();

        GuardPage old = DeadlineFile.open(onDisk, BOOT);
        assertThat(memory.isAbandoned(guard)).as("an agent without a lease").isFalse();

        old.write(DEADLINES);
        assertThat(memory.isAbandoned(guard)).isTrue();
        assertThat(GuardMemory.find(guard).isAbandoned(guard))
                .as("the next guard")
                .isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aFolderThatOthersMayWriteIsNotUsed() throws IOException {
        Files.setPosixFilePermissions(prepare().folder(), PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(prepare().folder()).isEqualTo(guard);
        assertThat(GuardMemory.find(guard).folder()).isEqualTo(guard);
    }
}
