package io.drover.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessMarkTest {
    private static final ProcessHandle SELF = ProcessHandle.current();

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("server.pid");
    }

    /** What stood there if the clock was set, or the process is another one of the same number. */
    private void shift(Duration start, Duration afterFirst) throws IOException {
        List<String> lines = Files.readAllLines(file());
        assumeThat(lines.get(2)).as("this system has a first process").isNotEmpty();
        Files.write(
                file(),
                List.of(
                        lines.get(0),
                        Instant.parse(lines.get(1)).plus(start).toString(),
                        Duration.parse(lines.get(2)).plus(afterFirst).toString()));
    }

    @Test
    void processIsFoundUntilItIsForgotten() throws IOException {
        ProcessMark mark = new ProcessMark(file());
        assertThat(mark.find()).isEmpty();
        mark.write(SELF);
        assertThat(mark.find()).contains(SELF);
        mark.clear();
        assertThat(mark.find()).isEmpty();
    }

    @Test
    void processIsFoundAfterTheClockWasSet() throws IOException {
        new ProcessMark(file()).write(SELF);
        shift(Duration.ofHours(1), Duration.ZERO);

        assertThat(new ProcessMark(file()).find()).contains(SELF);
    }

    @Test
    void laterProcessOfTheSameNumberIsAnother() throws IOException {
        new ProcessMark(file()).write(SELF);
        shift(Duration.ofHours(-1), Duration.ofHours(-1));

        assertThat(new ProcessMark(file()).find()).isEmpty();
    }

    @Test
    void fileOfVersion01IsRead() throws IOException {
        new ProcessMark(file()).write(SELF);
        Files.write(file(), Files.readAllLines(file()).subList(0, 2));

        assertThat(new ProcessMark(file()).find()).contains(SELF);
    }
}
