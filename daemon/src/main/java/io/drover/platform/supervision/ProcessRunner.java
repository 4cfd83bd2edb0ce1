package io.drover.platform.supervision;

import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a started program to its end or to a time limit. Methods block, and are thread-safe. */
public final class ProcessRunner {
    /** A pipe holds 4 to 64 KiB. A program that writes more blocks for at most this long. */
    private static final long DRAIN_EVERY_MILLIS = 20;

    private static final int DRAIN_ATTEMPTS = 5;
    private static final int BYTES_KEPT = 4096;

    private ProcessRunner() {}

    /** Like {@link #await(Process, Duration, Consumer, Consumer)}, with one receiver for both streams. */
    public static OptionalInt await(Process process, Duration limit, Consumer<byte[]> output)
            throws InterruptedException {
        return await(process, limit, output, output);
    }

    /**
     * Closes the program's input, and passes its output on until it exits, even if a leftover child holds the output open.
     *
     * @return its exit code; empty if it was {@linkplain #kill(Process) killed} at the limit
     * @throws InterruptedException while the program keeps running
     */
    public static OptionalInt await(Process process, Duration limit, Consumer<byte[]> output, Consumer<byte[]> errors)
            throws InterruptedException {
        Deadline end = MonotonicClock.SYSTEM.in(limit);
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The program has exited or is not reading. Its exit code and output will explain.
        }
        int drained = 0;
        while (true) {
            boolean hasExited = process.waitFor(drained > 0 ? 1 : DRAIN_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            drained = drain(process.getInputStream(), output) + drain(process.getErrorStream(), errors);
            if (hasExited) {
                return OptionalInt.of(process.exitValue());
            } else if (end.isOver()) {
                kill(process);
                return OptionalInt.empty();
            }
        }
    }

    /** Returns a receiver that keeps the first 4 KiB. */
    public static Consumer<byte[]> keepStart(ByteArrayOutputStream kept) {
        return bytes -> kept.write(bytes, 0, Math.min(bytes.length, BYTES_KEPT - kept.size()));
    }

    /**
     * Reads only the available bytes, because a blocking read cannot be interrupted. When the program exits, a JDK thread
     * replaces the pipe with its contents, and a read that races with this fails.
     */
    private static int drain(InputStream pipe, Consumer<byte[]> receiver) {
        for (int attempt = 0; attempt < DRAIN_ATTEMPTS; attempt++) {
            try {
                byte[] bytes = pipe.readNBytes(pipe.available());
                if (bytes.length > 0) {
                    receiver.accept(bytes);
                }
                return bytes.length;
            } catch (IOException e) {
                if (!MonotonicClock.SYSTEM.sleep(Duration.ofMillis(1))) {
                    break;
                }
            }
        }
        return 0;
    }

    /** Like {@link #kill(ProcessHandle)}, and releases the pipes. */
    public static void kill(Process process) {
        kill(process.toHandle());
        process.destroyForcibly();
    }

    /** Kills a program and all descendants that the system can still trace to it. */
    public static void kill(ProcessHandle process) {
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
