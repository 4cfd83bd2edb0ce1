package io.drover.config;

import java.nio.file.Path;

/**
 * One error in a configuration file.
 *
 * @param file the path as given
 * @param line 1-based
 * @param column 1-based
 * @param key path of the key, such as {@code zookeeper.embedded.servers.1.host} or {@code probes[0].timeout}; empty if
 *     the error concerns the whole file
 * @param what what is wrong
 * @param expected what would be valid
 */
public record ConfigProblem(Path file, int line, int column, String key, String what, String expected) {
    /** The problem in one line: {@code file:line:column: key: what is wrong (expected: ...)}. */
    @Override
    public String toString() {
        String subject = key.isEmpty() ? "" : key + ": ";
        return file + ":" + line + ":" + column + ": " + subject + what + " (expected: " + expected + ")";
    }
}
