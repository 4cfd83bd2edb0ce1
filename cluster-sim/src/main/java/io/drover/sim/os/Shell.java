package io.drover.sim.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs short system commands. */
public final class Shell {
    private static final int SECONDS_MAX = 30;

    private Shell() {}

    /**
     * Runs a command and returns its output.
     *
     * @throws IllegalStateException with the output, if the command cannot start or exits non-zero
     */
    public static String run(String... command) {
        Outcome outcome = outcome(command)
                .orElseThrow(() -> new IllegalStateException("'" + command[0] + "' cannot be run on this machine"));
        if (outcome.code() != 0) {
            throw new IllegalStateException(String.join(" ", command) + " ended with " + outcome.code() + ": "
                    + outcome.output().strip());
        }
        return outcome.output();
    }

    /** Returns a command's output whatever its exit code; empty if there is no such program. */
    public static String output(String... command) {
        return outcome(command).map(Outcome::output).orElse("");
    }

    /** Returns whether a command starts and exits with 0. */
    public static boolean succeeds(String... command) {
        return outcome(command).filter(outcome -> outcome.code() == 0).isPresent();
    }

    private record Outcome(int code, String output) {}

    /** Empty if there is no such program. */
    private static Optional<Outcome> outcome(String... command) {
        Process process;
        try {
            process = new ProcessBuilder(List.of(command))
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            return Optional.empty();
        }
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException(String.join(" ", command) + " does not end");
            }
            return Optional.of(new Outcome(process.exitValue(), output));
        } catch (IOException e) {
            throw new IllegalStateException(String.join(" ", command) + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
