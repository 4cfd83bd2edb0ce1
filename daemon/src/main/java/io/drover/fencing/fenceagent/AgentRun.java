package io.drover.fencing.fenceagent;

import io.drover.fencing.FencingDeadline;
import io.drover.fencing.FencingException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Runs a program once, without a shell or arguments. The run ends when the program exits, even if a leftover child
 * process still holds its output open.
 */
final class AgentRun {
    // A pipe holds 4 to 64 KiB. A program that writes more blocks for at most this long.
    private static final long DRAIN_EVERY_MILLIS = 20;
    private static final int OUTPUT_KEPT = 4096;
    private static final int DRAIN_ATTEMPTS = 5;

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
            ProcessBuilder builder = new ProcessBuilder(List.of(program.toString()));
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
    static Result of(Process process, String input, FencingDeadline deadline) {
        try {
            feed(process, input);
            return await(process, deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException("interrupted", e);
        } finally {
            destroy(process);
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

    private static Result await(Process process, FencingDeadline deadline) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        do {
            if (deadline.isPassed()) {
                throw new FencingException("has not ended in time" + said(errors));
            }
            // Read only the available bytes, because a blocking read cannot be interrupted.
            drain(process.getInputStream(), output);
            drain(process.getErrorStream(), errors);
        } while (!process.waitFor(DRAIN_EVERY_MILLIS, TimeUnit.MILLISECONDS));
        drain(process.getInputStream(), output);
        drain(process.getErrorStream(), errors);
        return new Result(process.exitValue(), text(output), text(errors));
    }

    /**
     * Reads the available bytes. When the program exits, a JDK thread replaces the pipe with its contents, and a read
     * that races with this fails. The read is retried a few times and then abandoned.
     */
    private static void drain(InputStream pipe, ByteArrayOutputStream kept) {
        byte[] bytes = new byte[OUTPUT_KEPT];
        for (int attempt = 0; attempt < DRAIN_ATTEMPTS; attempt++) {
            try {
                while (pipe.available() > 0) {
                    int read = pipe.read(bytes);
                    kept.write(bytes, 0, Math.max(0, Math.min(read, OUTPUT_KEPT - kept.size())));
                }
                return;
            } catch (IOException e) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
    }

    private static String said(ByteArrayOutputStream errors) {
        String text = text(errors);
        return text.isBlank() ? "" : ": " + text;
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Kills the program and all descendants that the system can still trace to it. */
    static void destroy(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        // Kill the program first: a script whose child died would continue with its next line.
        process.destroyForcibly();
        // List descendants again before killing them, to catch any started since the first listing.
        descendants.stream()
                .flatMap(each -> Stream.concat(each.descendants(), Stream.of(each)))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }
}
