package io.drover.sim.lab;

import io.drover.platform.supervision.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts Drover in its own process, with the class archives of {@code drover-archive} if they exist. */
final class JavaProcess {
    /** Chosen for a fast start, because many JVMs start at once here. */
    static final List<String> FLAGS =
            JavaCommand.commonFlagsAnd("-Xlog:cds=off", "-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false");

    /** The daemon's jar with its libraries beside it; empty if this process has the daemon from elsewhere. */
    private static final Optional<Path> JAR = packagedDaemon();

    private JavaProcess() {}

    /** Returns a builder for a {@code drover} process. */
    static ProcessBuilder drover(List<String> arguments, Map<String, String> environment) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.add("-Xmx64m");
        // Another class path means another release, which the archives do not fit.
        if (!environment.containsKey("CLASSPATH")) {
            archiveFlag(arguments.get(0)).or(() -> archiveFlag("command")).ifPresent(command::add);
            command.add("-Ddrover.jvm.flags=" + String.join(" ", childFlags()));
        }
        command.add("io.drover.cli.Drover");
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);

        builder.environment().put("CLASSPATH", JAR.map(Path::toString).orElse(System.getProperty("java.class.path")));
        builder.environment().putAll(environment);
        return builder;
    }

    /** Returns the flags for the services that a process starts. They are split at spaces. */
    private static List<String> childFlags() {
        List<String> flags = new ArrayList<>(FLAGS);
        flags.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-Xms64m", "-Xmx512m"));
        archiveFlag("agent")
                .map(flag -> flag.replace("-agent.jsa", "-{service}.jsa"))
                .or(() -> archiveFlag("command"))
                .filter(flag -> !flag.contains(" "))
                .ifPresent(flags::add);
        return flags;
    }

    private static Optional<String> archiveFlag(String service) {
        return JAR.flatMap(jar -> {
            File archive = jar.resolveSibling("drover-daemon-" + Runtime.version() + "-" + service + ".jsa")
                    .toFile();
            return archive.exists() && archive.lastModified() >= jar.toFile().lastModified()
                    ? Optional.of("-XX:SharedArchiveFile=" + archive)
                    : Optional.empty();
        });
    }

    private static Optional<Path> packagedDaemon() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> entry.endsWith("drover-daemon.jar") && Files.isDirectory(entry.resolveSibling("lib")))
                .findFirst();
    }

    /** Starts the process with its stdin closed. */
    static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
