package io.drover.sim.bench;

import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes each measurement of a benchmark as a JSON line, with the time and the machine's load. */
final class RawFile implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final String bench;
    private final Optional<BufferedWriter> file;

    /**
     * Appends to a file.
     *
     * @param path the file, or empty to write nothing
     * @param bench the benchmark's name
     */
    RawFile(Optional<Path> path, String bench) throws IOException {
        this.bench = bench;
        this.file = path.isPresent()
                ? Optional.of(Files.newBufferedWriter(
                        path.get(), StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND))
                : Optional.empty();
    }

    /** Returns a new line with the common fields: benchmark, time and machine load. */
    ObjectNode line(String what) {
        ObjectNode line = JSON.createObjectNode();
        line.put("bench", bench).put("what", what).put("at", Instant.now().toString());
        return line.put("load", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    void write(ObjectNode line) throws IOException {
        if (file.isPresent()) {
            file.get().write(JSON.writeValueAsString(line));
            file.get().newLine();
            file.get().flush();
        }
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
