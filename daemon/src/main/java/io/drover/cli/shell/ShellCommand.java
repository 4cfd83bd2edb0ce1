package io.drover.cli.shell;

import io.drover.model.text.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** An operator's command line, run by the system's shell without input. Its output goes to the notes. */
public record ShellCommand(String line, Surroundings surroundings) {

    /** The exit codes after the terminal's end and after Ctrl-C, which reach the command as well as this process. */
    private static final Set<Integer> INTERRUPTED = Set.of(129, 130);

    /** A process that the command leaves behind may keep its output open. */
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(1);

    /**
     * How a command ended.
     *
     * @param code its exit code; -1 if it has none
     * @param text worded to follow "the command"
     */
    public record Outcome(int code, String text) {
        /** Returns the outcome of a command that did not exit by itself. */
        public static Outcome failed(String text) {
            return new Outcome(-1, text);
        }
    }

    /**
     * Runs it to its end, or ends it and its descendants at the limit.
     *
     * @throws CommandException if it was interrupted
     */
    public Outcome run(Map<String, String> variables, Duration limit) {
        boolean isWindows = System.getProperty("os.name", "").startsWith("Windows");
        ProcessBuilder builder =
                new ProcessBuilder(isWindows ? List.of("cmd.exe", "/c", line) : List.of("sh", "-c", line));
        builder.redirectErrorStream(true).environment().putAll(variables);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            Thread copier = new Thread(() -> copy(process.getInputStream()), "command-output");
            copier.setDaemon(true);
            copier.start();
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
                return Outcome.failed("did not end within " + DurationText.format(limit));
            }
            copier.join(LAST_OUTPUT.toMillis());
            if (INTERRUPTED.contains(process.exitValue())) {
                throw interrupted();
            }
            return new Outcome(process.exitValue(), "exited with " + process.exitValue());
        } catch (IOException e) {
            return Outcome.failed("could not be started: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    private static CommandException interrupted() {
        return CommandException.of(ExitCode.FAILED, "the command was interrupted", "");
    }

    private void copy(InputStream output) {
        try (output) {
            output.transferTo(surroundings.err());
        } catch (IOException ended) {
            // The stream is closed when the process is ended at its limit.
            return;
        }
    }
}
