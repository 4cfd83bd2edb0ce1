package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs one build's {@code drover} command. */
public interface DroverProgram {
    /** Prepares a process without starting it. */
    ProcessBuilder drover(List<String> arguments);

    /**
     * Returns the program of a start script.
     *
     * @param home takes the place of the account's folder, so that the account's own local cluster is still found
     */
    static DroverProgram of(Path script, Path home) {
        return arguments -> {
            List<String> command = new ArrayList<>(List.of(script.toString()));
            command.addAll(arguments);
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put("DROVER_JAVA_OPTS", "-Duser.home=" + home);
            return builder;
        };
    }

    /**
     * Runs a process to its end, and appends its error output to a log.
     *
     * @throws IOException if it takes longer than the limit, or ends with another exit code
     */
    static void run(ProcessBuilder builder, Path log, Duration limit, int exitCode)
            throws IOException, InterruptedException {
        Process process = JavaProcess.start(builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
        if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            process.destroy();
            throw new IOException(
                    builder.command() + " has not ended after " + limit.toSeconds() + " s: " + Files.readString(log));
        }
        if (process.exitValue() != exitCode) {
            throw new IOException(
                    builder.command() + " ended with " + process.exitValue() + ": " + Files.readString(log));
        }
    }
}
