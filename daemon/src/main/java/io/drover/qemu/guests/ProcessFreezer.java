package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.host.HostProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Freezes a QEMU process with SIGSTOP, which works while its monitor is blocked. The kernel holds all state, so agent and
 * watchdog process see each other's work, also after a restart and without a disk. Thread-safe.
 *
 * <p>A pending SIGTTIN distinguishes Drover's freeze from somebody else's SIGSTOP, which may end at any time. That signal
 * stays pending while the process is stopped, and SIGCONT discards it.
 */
final class ProcessFreezer {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long SIGTTIN_MASK = 1L << 20;

    private ProcessFreezer() {}

    /**
     * Returns once no thread can execute QEMU's or the guest's code.
     *
     * @throws HypervisorException if the kernel does not confirm that within a second, or somebody else has stopped
     *     the process and will let it continue
     */
    static void freeze(ProcessHandle process) {
        if (field(folder(process), "State:").startsWith("T") && !isFrozen(process)) {
            throw new HypervisorException(
                    HypervisorException.Kind.UNREACHABLE,
                    "QEMU process " + process.pid() + " was stopped by another program",
                    "let it continue, or turn its VM off");
        }
        Deadline end = MonotonicClock.SYSTEM.in(TIMEOUT);
        while (!isFrozen(process)) {
            List<Path> threads = threads(process);
            if (threads.size() < 2 || !process.isAlive() || end.isOver()) {
                throw new HypervisorException(
                        HypervisorException.Kind.TIMEOUT,
                        "cannot freeze QEMU process " + process.pid(),
                        "turn its VM off");
            }
            // The thread that receives the signal stops the others, but not while it waits for a file server. QEMU's
            // second thread only reclaims memory.
            Path receiver = threads.get(1).getFileName();
            signal("kill -s STOP " + receiver + " && kill -s TTIN " + receiver);
        }
    }

    /** Lets the process continue. Its guest may execute immediately, so the caller needs the lease. */
    static void thaw(ProcessHandle process) {
        signal("kill -s CONT " + process.pid());
    }

    /** Once one thread has stopped, those that are blocked in the kernel stop before they leave it. */
    static boolean isFrozen(ProcessHandle process) {
        String pending = field(folder(process), "ShdPnd:");
        if (pending.isEmpty() || (Long.parseUnsignedLong(pending, 16) & SIGTTIN_MASK) == 0) {
            return false;
        }
        List<String> states =
                threads(process).stream().map(thread -> field(thread, "State:")).toList();
        return states.stream().anyMatch(state -> state.startsWith("T"))
                && states.stream().noneMatch(state -> state.startsWith("R"));
    }

    private static void signal(String command) {
        HostProgram.run(
                "send a signal to QEMU", "check that the agent's account owns the process", "sh", "-c", command);
    }

    private static Path folder(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    /** Returns the threads in the order of their creation, or none if the process has exited. */
    private static List<Path> threads(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(folder(process).resolve("task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /** Returns a value from a thread's status, or an empty string if the thread has exited. */
    private static String field(Path thread, String name) {
        try {
            return Files.readAllLines(thread.resolve("status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(name))
                    .map(line -> line.substring(name.length()).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }
}
