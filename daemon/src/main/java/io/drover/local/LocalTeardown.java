package io.drover.local;

import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Inspects and tears down a local cluster. */
public final class LocalTeardown {
    private static final Duration GUESTS_OFF = Duration.ofSeconds(30);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final LocalDirectory directory;
    private final Surroundings surroundings;
    private final Consumer<String> notes;

    /** The current state of an agent's process, and the path of its log. */
    public record Agent(String node, long pid, boolean alive, Path log) {}

    /** Selects the cluster in the named folder, or else the last one started. */
    public LocalTeardown(Optional<Path> directory, Surroundings surroundings, Consumer<String> notes) {
        this.directory = LocalDirectory.find(directory, surroundings);
        this.surroundings = surroundings;
        this.notes = notes;
    }

    public Path directory() {
        return directory.path();
    }

    /** Whether there is a cluster, running or not. */
    public boolean exists() {
        return directory.holdsCluster();
    }

    /** Returns the agents; empty if there is no cluster. */
    public List<Agent> agents() {
        return directory.processes().stream()
                .map(process -> new Agent(
                        process.node(),
                        process.pid(),
                        process.alive().isPresent(),
                        directory.path().resolve(process.node() + ".log")))
                .toList();
    }

    /**
     * Turns off the guests, stops the agents and their descendants, and deletes the folder unless it is kept.
     *
     * @throws CommandException if a process does not exit or the folder cannot be deleted
     */
    public void down(boolean keep) {
        List<ProcessHandle> agents = LocalProcess.alive(directory.processes());
        if (!keep && directory.isEmulated()) {
            // Emulated guests end with their hosts, and nothing that an agent would store is kept.
            agents.forEach(ProcessHandle::destroyForcibly);
        } else if (!agents.isEmpty()) {
            turnGuestsOff();
        }
        List<ProcessHandle> left = new Reaper(directory.path()).end(agents, LocalProcess.alive(directory.children()));
        if (!left.isEmpty()) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "these processes of the local cluster could not be stopped: "
                            + left.stream()
                                    .map(process -> Long.toString(process.pid()))
                                    .collect(Collectors.joining(", ")),
                    "they are still running after a stop request and a kill signal",
                    "stop them manually, then run: drover local down");
        }
        notes.accept("the cluster's processes have stopped");
        try {
            directory.unpoint();
            if (!keep) {
                directory.remove();
            }
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "folder '" + directory.path() + "' could not be removed",
                    e.getClass().getSimpleName() + ": " + e.getMessage(),
                    "remove the folder manually");
        }
    }

    /** Guests that their agents cannot turn off are killed with the agents. */
    private void turnGuestsOff() {
        try (ClusterClient client = new ClusterClient(directory.agents(), EXIT_TIMEOUT, notes)) {
            LocalGuests.turnOff(client, surroundings.account());
            new ClusterPoller("the local cluster", client::status, GUESTS_OFF, () -> {}).until(LocalGuests::notOff);
            notes.accept("the VMs are off");
        } catch (CommandException e) {
            notes.accept(
                    "the VMs could not be turned off cleanly, so their processes will be killed: " + e.getMessage());
        }
    }
}
