package io.drover.shell;

import io.drover.model.text.DurationText;
import io.drover.platform.supervision.ProcessRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** An operator's command line, run by the system's shell without input. Its output goes to the notes. */
public record ShellCommand(String line, Surroundings surroundings) {

    /** The exit codes after the terminal's end and after Ctrl-C, which reach the command as well as this process. The last is that of Windows. */
    private static final Set<Integer> INTERRUPTED = Set.of(129, 130, 0xC000013A);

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
            OptionalInt code = ProcessRunner.await(builder.start(), limit, surroundings.err()::writeBytes);
            if (code.isEmpty()) {
                return Outcome.failed("did not end within " + DurationText.format(limit));
            }

            if (INTERRUPTED.contains(code.getAsInt())) {
                throw interrupted();
            }
            return new Outcome(code.getAsInt(), "exited with " + code.getAsInt());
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
}
