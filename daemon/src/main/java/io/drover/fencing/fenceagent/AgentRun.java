package io.drover.fencing.fenceagent;

import io.drover.fencing.FencingException;
import io.drover.platform.polling.Deadline;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.ProcessRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a program once, without a shell or arguments. The run ends when the program exits, even if a leftover child
 * process still holds its output open.
 */
final class AgentRun {

    private AgentRun() {}

    /**
     * The result of a run.
     *
     * @param code the exit code
     * @param output the start of standard output
     * @param errors the start of standard error
     */
    record Result(int code, String output, String errors) {}

    /**
     * Starts the program, which then waits for its input.
     *
     * @throws FencingException if it cannot be run
     */
    static Process start(Path program) {
        if (!program.isAbsolute() || !Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new FencingException("there is no such program (expected: the absolute path of an executable file)");
        }
        try {
            ProcessBuilder builder = ProcessPriority.normal(List.of(program.toString()));
            // Most agents are Python programs, and deprecation warnings would precede their real output.
            builder.environment().putIfAbsent("PYTHONWARNINGS", "ignore");
            return builder.start();
        } catch (IOException e) {
            throw new FencingException("cannot be run: " + e.getMessage(), e);
        }
    }

    /**
     * Sends a started program its input and waits for it to exit. Always kills it and its descendants afterwards.
     *
     * @throws FencingException if it does not exit in time
     */
    static Result of(Process process, String input, Deadline deadline) {
        try {
            feed(process, input);
            return await(process, deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException("interrupted", e);
        } finally {
            ProcessRunner.kill(process);
        }
    }

    private static void feed(Process process, String input) {
        // The input is smaller than any pipe buffer, so this never blocks.
        try (OutputStream pipe = process.getOutputStream()) {
            pipe.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The program has exited or is not reading. Its exit code and output will explain.
        }
    }

    private static Result await(Process process, Deadline deadline) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ProcessRunner.await(
                        process, deadline.remaining(), ProcessRunner.keepStart(output), ProcessRunner.keepStart(errors))
                .orElseThrow(() -> new FencingException("has not ended in time" + said(errors)));
        return new Result(code, text(output), text(errors));
    }

    private static String said(ByteArrayOutputStream errors) {
        String text = text(errors);
        return text.isBlank() ? "" : ": " + text;
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
