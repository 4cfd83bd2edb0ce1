package io.drover.health;

import io.drover.model.node.HealthLevel;
import io.drover.model.text.KnownSecrets;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.ProcessRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Runs a user's program. Exit code 0 is healthy, 1 warning, 2 critical and 3 fatal. Any other code, or failure to run,
 * is critical. The check ends when the program exits, even if a leftover child process still holds its output open.
 */
final class CommandCheck implements Check {
    /** The caller interrupts a check that takes too long. */
    private static final Duration NO_LIMIT = Duration.ofNanos(Long.MAX_VALUE);

    private final List<String> command;
    private final KnownSecrets secrets;

    CommandCheck(List<String> command) {
        this.command = List.copyOf(command);
        this.secrets = new KnownSecrets(KnownSecrets.inCommand(command));
    }

    @Override
    public Observation run() throws InterruptedException {
        Process process;
        try {
            process = ProcessPriority.normal(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            return new Observation(HealthLevel.CRITICAL, "cannot be run: " + Evidence.of(e));
        }
        try {
            return judge(process);
        } finally {
            ProcessRunner.kill(process);
        }
    }

    private Observation judge(Process process) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int code = ProcessRunner.await(process, NO_LIMIT, ProcessRunner.keepStart(output))
                .orElseThrow();
        String line = firstLine(output);
        return switch (code) {
            case 0 -> new Observation(HealthLevel.HEALTHY, line.isEmpty() ? "exit code 0" : line);
            case 1 -> new Observation(HealthLevel.WARNING, line.isEmpty() ? "exit code 1" : line);
            case 2 -> new Observation(HealthLevel.CRITICAL, line.isEmpty() ? "exit code 2" : line);
            case 3 -> new Observation(HealthLevel.FATAL, line.isEmpty() ? "exit code 3" : line);
            default ->
                new Observation(
                        HealthLevel.CRITICAL,
                        Evidence.of("exit code " + code + " (expected: 0 to 3)" + (line.isEmpty() ? "" : ": " + line)));
        };
    }

    private String firstLine(ByteArrayOutputStream output) {
        return secrets.hideIn(output.toString(StandardCharsets.UTF_8))
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .map(Evidence::of)
                .orElse("");
    }
}
