package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.platform.polling.MonotonicClock;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.qemu.host.OwnProcess;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Manages a QEMU process, which runs in the background without a terminal and is not the agent's child. */
public final class QemuProcess {
    private static final Duration START_DEADLINE = Duration.ofSeconds(20);
    private static final Duration KILL_DEADLINE = Duration.ofSeconds(10);
    private static final Duration POLL_EVERY = Duration.ofMillis(2);
    private static final int ERROR_CHARACTERS_MAX = 1000;

    private QemuProcess() {}

    /**
     * Starts QEMU and waits until it has daemonized and its socket is listening.
     *
     * @param what describes the action in error messages
     * @param log receives the startup output
     * @throws HypervisorException if it does not start
     */
    static void start(String what, List<String> line, Path log) {
        ProcessBuilder builder = ProcessPriority.normal(unprivileged(line))
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // Keep the agent's environment from the guest, and get English messages for parsing.
        Map<String, String> environment = builder.environment();
        String path = environment.getOrDefault("PATH", "/usr/bin:/bin");
        environment.clear();
        environment.put("PATH", path);
        environment.put("LC_ALL", "C");
        try {
            Process process = builder.start();
            if (!process.waitFor(START_DEADLINE.toNanos(), TimeUnit.NANOSECONDS)) {
                process.destroyForcibly();
                throw new HypervisorException(
                        Kind.TIMEOUT,
                        "cannot " + what + ": QEMU is not ready after " + START_DEADLINE.toSeconds() + " s",
                        "check whether this host's storage or memory is exhausted");
            }
            if (process.exitValue() != 0) {
                String said = Files.readString(log, StandardCharsets.UTF_8).strip();
                throw QemuFailure.of(what, said.substring(0, Math.min(said.length(), ERROR_CHARACTERS_MAX)));
            }
        } catch (IOException e) {
            throw new HypervisorException(
                    Kind.FAILED, "cannot " + what + ": " + e.getMessage(), "install QEMU or correct 'binary'", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(Kind.FAILED, "cannot " + what + ": interrupted", "try again", e);
        }
    }

    /** A guest that breaks out of QEMU must not get the agent's power over the host's networks. */
    private static List<String> unprivileged(List<String> line) {
        return OwnProcess.passesOnCapabilities()
                ? Stream.concat(Stream.of("setpriv", "--ambient-caps=-all", "--inh-caps=-all", "--"), line.stream())
                        .toList()
                : line;
    }

    /** Returns the live process that wrote a pid file, if any. */
    public static Optional<ProcessHandle> of(Path pidFile) {
        try {
            String pid = Files.readString(pidFile, StandardCharsets.US_ASCII).strip();
            return pid.matches("[0-9]{1,9}")
                    ? ProcessHandle.of(Long.parseLong(pid)).filter(process -> isAlive(process, pidFile))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new HypervisorException(
                    Kind.FAILED, "cannot read '" + pidFile + "': " + e.getMessage(), "check its permissions", e);
        }
    }

    /** Waits for a process to exit. Returns false on timeout. */
    static boolean awaitEnd(ProcessHandle process, Path pidFile, Duration deadline) {
        // Only child processes have an exit event.
        return MonotonicClock.SYSTEM.until(() -> !isAlive(process, pidFile), deadline, POLL_EVERY);
    }

    /** Kills the process and waits for it to exit. */
    public static void kill(String what, ProcessHandle process, Path pidFile) {
        process.destroyForcibly();
        if (!awaitEnd(process, pidFile, KILL_DEADLINE)) {
            throw new HypervisorException(
                    Kind.TIMEOUT,
                    "cannot " + what + ": process " + process.pid() + " is still there " + KILL_DEADLINE.toSeconds()
                            + " s after it was killed",
                    "check whether it hangs on its storage; its guest may still be running");
        }
    }

    /** Checks the command line, because PIDs are reused and a zombie keeps its PID but has no arguments. */
    private static boolean isAlive(ProcessHandle process, Path pidFile) {
        return arguments(process).contains("-pidfile\0" + pidFile + "\0");
    }

    /** Returns the command line, each argument followed by a NUL; empty if the process has ended. */
    static String arguments(ProcessHandle process) {
        try {
            return new String(
                    Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline")),
                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // The process exited before or during the read.
        }
    }
}
