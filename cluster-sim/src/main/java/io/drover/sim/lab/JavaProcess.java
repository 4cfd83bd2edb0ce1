package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts Drover from this process's class path, as the launch scripts do. */
final class JavaProcess {
    private static final List<String> FLAGS =
            List.of("-XX:+UseSerialGC", "-Xmx64m", "-XX:TieredStopAtLevel=1", "-Xss512k", "-XX:-UsePerfData");

    private JavaProcess() {}

    /** Returns a builder for a {@code drover} process. */
    static ProcessBuilder drover(List<String> arguments, Map<String, String> environment) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.add("io.drover.cli.Drover");
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);

        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().putAll(environment);
        return builder;
    }

    /** Starts the process with its stdin closed. */
    static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
