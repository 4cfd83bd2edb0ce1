package io.drover.runtime.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file in the place of the device. */
class WatchdogDeviceTest {
    @TempDir
    private Path folder;

    @Test
    void eachFeedIsAByteAndOnlyTheReleaseStandsItDown() throws IOException {
        Path file = Files.createFile(folder.resolve("watchdog"));
        WatchdogDevice device = WatchdogDevice.open(file);

        device.feed();
        device.feed();
        assertThat(Files.readString(file)).hasSize(2).doesNotContain("V");
        device.release();

        assertThat(Files.readString(file)).hasSize(3).endsWith("V");
    }

    @Test
    void timeOfAWatchdogIsWhatTheKernelSays() throws IOException {
        Path facts = Files.createDirectories(folder.resolve("class").resolve("watchdog0"))
                .getParent();
        Files.writeString(facts.resolve("watchdog0").resolve("timeout"), "60\n");

        assertThat(WatchdogDevice.timeout(facts, Path.of("/dev/watchdog"))).contains(Duration.ofSeconds(60));
        assertThat(WatchdogDevice.timeout(facts, Path.of("/dev/watchdog0"))).contains(Duration.ofSeconds(60));
        assertThat(WatchdogDevice.timeout(facts, Path.of("/dev/watchdog1"))).isEmpty();
    }
}
