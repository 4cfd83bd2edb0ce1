package io.drover.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Stops processes and their descendants, and verifies that they have exited. */
final class Reaper {
    private static final Duration GRACE = Duration.ofSeconds(15);
    private static final Duration HARD = Duration.ofSeconds(5);
    private static final Duration POLL_EVERY = Duration.ofMillis(50);

    private final Path directory;

    /** Takes the cluster's folder. */
    Reaper(Path directory) {
        this.directory = directory;
    }

    /**
     * Stops the agents, gives them time to stop their ZooKeeper servers, then stops the rest of the cluster. Agents go
     * first because a live agent restarts stopped processes.
     *
     * @param known processes that the agents are known to have started
     * @return the processes that did not exit
     */
    List<ProcessHandle> end(List<ProcessHandle> agents, List<ProcessHandle> known) {
        Set<ProcessHandle> others = new LinkedHashSet<>(known);
        // An agent that is still starting may launch a server after it was told to stop.
        Runnable noteDescendants =
                () -> alive(agents).forEach(agent -> agent.descendants().forEach(others::add));
        noteDescendants.run();
        List<ProcessHandle> left = new ArrayList<>(end(agents, GRACE, noteDescendants));
        leftovers().forEach(others::add);
        agents.forEach(others::remove);
        left.addAll(end(others, HARD, () -> {}));
        return left;
    }

    /** Stops processes, forcibly after the grace period, and returns the survivors. */
    private static List<ProcessHandle> end(Collection<ProcessHandle> processes, Duration grace, Runnable meanwhile) {
        List<ProcessHandle> left = alive(processes);
        left.forEach(ProcessHandle::destroy);
        for (long polls = grace.dividedBy(POLL_EVERY); polls > 0 && !alive(left).isEmpty(); polls--) {
            meanwhile.run();
            await(left, POLL_EVERY);
        }
        left = alive(left);
        left.forEach(ProcessHandle::destroyForcibly);
        await(left, HARD);
        return alive(left);
    }

    private static void await(List<ProcessHandle> processes, Duration limit) {
        CompletableFuture<?>[] ends =
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ends).get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The caller asks the OS next whether they have exited, whatever happens here.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<ProcessHandle> alive(Iterable<ProcessHandle> processes) {
        List<ProcessHandle> alive = new ArrayList<>();
        processes.forEach(process -> {
            if (process.isAlive()) {
                alive.add(process);
            }
        });
        return alive;
    }

    /**
     * Finds the cluster's orphaned processes: guests, and the servers of killed agents. Matches on the executable and
     * an argument inside the cluster's folder, so finds none if the OS does not expose process arguments.
     */
    private Stream<ProcessHandle> leftovers() {
        String folder = directory + directory.getFileSystem().getSeparator();
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != ProcessHandle.current().pid())
                .filter(process -> isOurs(process.info(), folder));
    }

    private static boolean isOurs(ProcessHandle.Info info, String folder) {
        String program = info.command()
                .map(command -> Path.of(command).getFileName().toString())
                .orElse("");
        List<String> arguments = info.arguments().map(List::of).orElse(List.of());
        boolean inFolder = arguments.stream().anyMatch(argument -> argument.contains(folder));
        boolean guest = program.startsWith("qemu-system-");
        boolean service = program.startsWith("java")
                && Stream.of("agent", "witness", "guard", "zookeeper").anyMatch(arguments::contains)
                && arguments.contains("--config");
        return inFolder && (guest || service);
    }
}
