package io.drover.local;

import io.drover.platform.supervision.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts this program as a separate process that outlives the command and its terminal. */
final class Launcher {
    /**
     * The launch script sets this to the space-separated JVM flags for services. They are also passed on to the agent,
     * for the services that it starts.
     */
    static final String FLAGS_PROPERTY = "drover.jvm.flags";

    /** Placeholder for the service's name in those flags. */
    private static final String SERVICE = "{service}";

    private static final String MAIN_CLASS = "io.drover.cli.Drover";

    private final Optional<String> searchPath;

    /** Takes the search path for system programs. */
    Launcher(Optional<String> searchPath) {
        this.searchPath = searchPath;
    }

    /**
     * Starts a service with its output sent to the log.
     *
     * @param service {@code agent} or {@code witness}
     */
    Process start(String service, Path config, Path log) throws IOException {
        List<String> command = new ArrayList<>(detachment());
        command.add(java());
        flags().forEach(flag -> command.add(flag.replace(SERVICE, service)));
        command.add("-D" + FLAGS_PROPERTY + "=" + String.join(" ", flags()));
        command.addAll(List.of(MAIN_CLASS, service, "--config", config.toString()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // Use the environment, because the OS truncates long command lines when it reports a process's arguments.
        builder.environment().put("CLASSPATH", classPath());
        builder.environment().put("DROVER_LOG_FILE", log.toAbsolutePath().toString());
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    /**
     * Returns {@code setsid}, if available, to detach a process from its parent's session so that it survives Ctrl-C
     * and a closed terminal. Elsewhere, notably on Windows, these do not reach a process without its own console once
     * its parent has exited.
     */
    private List<String> detachment() {
        return searchPath.stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "setsid"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> List.of(program.toString()))
                .orElse(List.of());
    }

    private static String java() {
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        Path windows = bin.resolve("java.exe");
        return (Files.exists(windows) ? windows : bin.resolve("java")).toString();
    }

    private static List<String> flags() {
        String property = System.getProperty(FLAGS_PROPERTY, "").strip();
        return property.isEmpty() ? JavaCommand.SERVER_FLAGS : List.of(property.split("\\s+", -1));
    }

    /** Makes relative entries absolute, so that the class path works from any directory. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
