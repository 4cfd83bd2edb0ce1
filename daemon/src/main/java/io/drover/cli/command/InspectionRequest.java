package io.drover.cli.command;

import io.drover.config.HypervisorConfig.Hyperv.Login;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What {@code drover inspect} is to read.
 *
 * @param hosts addresses as NAME or NAME:PORT
 * @param trustedCertificates empty for the system's CAs
 * @param limit for reading all hosts
 * @param record where to save their answers
 */
public record InspectionRequest(
        List<String> hosts, Login login, Optional<Path> trustedCertificates, Duration limit, Optional<Path> record) {

    /** Is told of each host, on any thread. */
    public interface Progress {
        Progress NONE = new Progress() {};

        default void began(String host) {}

        default void ended(String host) {}
    }
}
