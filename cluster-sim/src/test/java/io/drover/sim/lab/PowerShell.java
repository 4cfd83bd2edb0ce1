package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs scripts in PowerShell 7, with nobody at the terminal. Needs {@link Tool#POWERSHELL}. */
final class PowerShell {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private PowerShell() {}

    /**
     * Runs a script to its end, asserts that it exits with 0, and returns all that it printed.
     *
     * @param folder gets a file with the output
     * @param variables further environment variables
     */
    @CanIgnoreReturnValue
    static String run(Path folder, Map<String, String> variables, Path script, String... arguments)
            throws IOException, InterruptedException {
        Path log = Files.createTempFile(folder, "powershell", ".out");
        ProcessBuilder builder = new ProcessBuilder("pwsh", "-NoProfile", "-NonInteractive", "-File", script.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(Map.of("POWERSHELL_TELEMETRY_OPTOUT", "1", "NO_COLOR", "1"));
        builder.environment().putAll(variables);
        Process process = JavaProcess.start(builder);
        try {
            boolean hasEnded = process.waitFor(LIMIT);
            String output = Files.readString(log);
            assertThat(hasEnded)
                    .as("%s ends within %s%n%s", script, LIMIT, output)
                    .isTrue();
            assertThat(process.exitValue())
                    .as("exit code of %s%n%s", script, output)
                    .isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
