package io.drover.runtime.hostsetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.drover.hyperv.wsman.WsmanExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WireRecordingTest {
    private static final int MEBIBYTE = 1 << 20;

    @Test
    void aRecordingEndsAtTheSizeThatAReplayAcceptsAndSaysSo(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("answers.jsonl");
        WireRecording recording = new WireRecording(file, "hv1", InstantSource.fixed(Instant.EPOCH));
        WsmanExchange large = new WsmanExchange("x".repeat(10 * MEBIBYTE), "", 200, "", Duration.ZERO);

        for (int i = 0; i < 12; i++) {
            recording.accept(large);
        }

        assertThatIOException().isThrownBy(recording::close).withMessageContaining("larger than 100MiB");
        assertThat(Files.size(file)).isBetween(90L * MEBIBYTE, 100L * MEBIBYTE);
    }
}
