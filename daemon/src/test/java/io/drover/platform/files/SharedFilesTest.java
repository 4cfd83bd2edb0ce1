package io.drover.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.platform.polling.MonotonicClock;
import io.drover.platform.polling.SkippingClock;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFilesTest {
    private final AtomicInteger tries = new AtomicInteger();

    private final MonotonicClock timer = new SkippingClock();

    @TempDir
    private Path folder;

    /** A file system that refuses so often, as Windows does while somebody reads the file. */
    private String refused(int times) throws IOException {
        if (tries.incrementAndGet() <= times) {
            throw new AccessDeniedException("file");
        }
        return "done";
    }

    @Test
    void whatIsRefusedForAMomentIsTriedAgain() throws IOException {
        assertThat(SharedFiles.retrying(() -> refused(3), timer)).isEqualTo("done");
        assertThat(tries).hasValue(4);
    }

    @Test
    void whatIsRefusedForGoodFailsWithTheRefusalAfterASecond() {

        assertThatThrownBy(() -> SharedFiles.retrying(() -> refused(Integer.MAX_VALUE), timer))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(timer.since(0)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void missingFileIsNotWaitedFor() {
        assertThatThrownBy(() -> SharedFiles.retrying(() -> {
                    tries.incrementAndGet();
                    return Files.readString(folder.resolve("missing"));
                }))
                .isInstanceOf(NoSuchFileException.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void fileTakesThePlaceOfAnother() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");

        SharedFiles.replace(Files.writeString(folder.resolve("file.new"), "new"), file);

        assertThat(file).hasContent("new");
        assertThat(folder.resolve("file.new")).doesNotExist();
    }

    /** A zip file stands in for Windows: it has no POSIX view, and its folders cannot be opened. */
    @Test
    void whereNoFolderCanBeFlushedTheRenamedFileIs() throws IOException {
        try (FileSystem other = FileSystems.newFileSystem(folder.resolve("other.zip"), Map.of("create", "true"))) {
            Path file = other.getPath("/voter");
            assertThatThrownBy(() -> SharedFiles.syncNameOf(file)).isInstanceOf(NoSuchFileException.class);

            SharedFiles.keep(file, new byte[] {1, 2});

            assertThat(Files.readAllBytes(file)).containsExactly(1, 2);
        }
    }
}
