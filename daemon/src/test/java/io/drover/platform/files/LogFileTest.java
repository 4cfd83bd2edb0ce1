package io.drover.platform.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
    @TempDir
    private Path folder;

    @Test
    void writerContinuesAtTheStartAndOnlyTheEndOfAHugeLogIsKept() throws IOException {
        Path log = folder.resolve("log");
        byte[] full = new byte[(int) LogFile.BYTES_MAX];
        try (OutputStream writer = Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            writer.write(full);
            new LogFile(log).rotateIfFull();
            assertThat(log).hasSize(full.length);

            writer.write(full);
            writer.write('a');
            new LogFile(log).rotateIfFull();
            writer.write('b');
        }

        assertThat(log).hasContent("b");
        assertThat(Files.readAllBytes(folder.resolve("log.1")))
                .hasSize(full.length)
                .endsWith('a');
    }

    @Test
    void logIsEmptiedEvenIfItCannotBeCopied() throws IOException {
        Path log = Files.write(folder.resolve("log"), new byte[(int) LogFile.BYTES_MAX + 1]);
        Files.createDirectory(folder.resolve("log.1"));

        new LogFile(log).rotateIfFull();

        assertThat(log).isEmptyFile();
    }
}
