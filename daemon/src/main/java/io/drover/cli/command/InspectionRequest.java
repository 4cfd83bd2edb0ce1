package io.drover.cli.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What {@code drover inspect} is to read.
 *
 * @param hosts addresses as NAME or NAME:PORT
 * @param limit for reading all hosts
 * @param record where to save their answers
 */
public record InspectionRequest(List<String> hosts, HostLogin login, Duration limit, Optional<Path> record) {

    /** Is told of each host, on any thread. */
    public interface Progress {
        Progress NONE = new Progress() {};

        default void began(String host) {}

        default void ended(String host) {}
    }
}
