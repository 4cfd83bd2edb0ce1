package io.drover.sim.bench;

import io.drover.sim.lab.Waits;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Ends the processes of a benchmark. Agents, guards and guests outlive whatever started them, so they are recognized by an
 * argument inside the benchmark's temporary folder.
 */
final class BenchProcesses {
    /** How long the Hyper-V emulator has to stop its file server and to unmount the share. */
    private static final Duration GRACE = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(100);

    private BenchProcesses() {}

    /**
     * Kills all JVMs and QEMU guests that work in a folder, and waits until they have exited. Thread-safe.
     *
     * @throws IllegalStateException if one is still there after 30 seconds
     */
    static void endAll(Path folder) {
        long graceEnd = System.nanoTime() + GRACE.toNanos();
        Set<ProcessHandle> asked = new HashSet<>();
        // Each pass searches again, because an agent restarts its watchdog process and its ZooKeeper server.
        Waits.until("the processes in " + folder + " have exited", POLL, GRACE.multipliedBy(2), () -> {
            List<ProcessHandle> found = ProcessHandle.allProcesses()
                    .filter(process -> worksIn(process, folder))
                    .toList();
            for (ProcessHandle process : found) {
                if (!arguments(process).contains("hyperv-hosts") || System.nanoTime() - graceEnd > 0) {
                    process.destroyForcibly();
                } else if (asked.add(process)) {
                    process.destroy();
                }
            }
            return found.isEmpty();
        });
    }

    /** Kills a process with all that it has started. */
    static void killTree(ProcessHandle parent) {
        List<ProcessHandle> all = parent.descendants().toList();
        parent.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
    }

    /** Other programs may be the user's, such as a pager with one of the logs. */
    private static boolean worksIn(ProcessHandle process, Path folder) {
        String program = new File(process.info().command().orElse("")).getName();
        List<String> arguments = arguments(process);
        boolean isLauncher = arguments.stream()
                .limit(1)
                .map(script -> new File(script).getName())
                .anyMatch(Set.of("drover", "drover-sim", "java")::contains);
        return (program.startsWith("java") || program.startsWith("qemu-system-") || isLauncher)
                && arguments.stream().anyMatch(argument -> argument.contains(folder + File.separator));
    }

    private static List<String> arguments(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElse(List.of());
    }
}
