package io.drover.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Recognises {@code SERVICE --config FILE}, which service managers and agents use to start a service. This avoids the
 * general parser, whose classes would stay loaded in a process that runs for months. Any other form goes to that
 * parser.
 */
final class ServiceLine {
    private ServiceLine() {}

    /**
     * Finds the service that a command line starts.
     *
     * @return a function that runs the service until it is stopped and returns the exit code; empty for any other
     *     command line
     */
    static Optional<ToIntFunction<Services>> of(String... arguments) {
        List<String> line = List.of(arguments);
        if (line.size() != 3 || !line.get(1).equals("--config") || line.get(2).isEmpty()) {
            return Optional.empty();
        }
        Path config = Path.of(line.get(2)).toAbsolutePath().normalize();
        return switch (line.get(0)) {
            case "agent" -> Optional.of(services -> services.agent(config));
            case "witness" -> Optional.of(services -> services.witness(config));
            case "guard" -> Optional.of(services -> services.guard(config));
            case "zookeeper" -> Optional.of(services -> services.zookeeper(config));
            default -> Optional.empty();
        };
    }
}
