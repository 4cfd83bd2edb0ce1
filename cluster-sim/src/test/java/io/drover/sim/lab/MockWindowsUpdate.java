package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plays Windows Update for the hosts of {@link TwoWindowsNodes}. An update needs a reboot, and is pending until the
 * test says that the reboot has kept it.
 */
record MockWindowsUpdate(Path folder) {

    /** Returns these options of {@code drover local up}, and those that give the agents their commands. */
    String[] withCommands(String... options) throws IOException {
        clear();
        String inFolder = "cd '" + folder + "'; ";
        return Stream.concat(
                        Stream.of(options),
                        Stream.of(
                                "--check-command",
                                inFolder
                                        + "sed 's/^/Pending: /' $DROVER_NODE; echo Pending updates: $(wc -l <$DROVER_NODE)",
                                "--update-command",
                                inFolder
                                        + "sed 's/^/Installed: /' $DROVER_NODE; echo update $DROVER_NODE >>commands; exit 194",
                                "--reboot-command",
                                inFolder + "echo reboot $DROVER_NODE >>commands"))
                .toArray(String[]::new);
    }

    /** Makes an update pending on both hosts. */
    void offer(String title) throws IOException {
        for (String node : TwoWindowsNodes.NAMES) {
            Files.writeString(folder.resolve(node), title + "\n");
        }
    }

    /** Ends a host's installation, so that nothing is pending there. */
    void keep(String node) throws IOException {
        Files.writeString(folder.resolve(node), "");
    }

    /** Returns what the agents have run, such as {@code update node1} and {@code reboot node1}, without the checks. */
    List<String> commands() throws IOException {
        return Files.readAllLines(folder.resolve("commands"));
    }

    /** Withdraws the updates, and forgets the commands. */
    void clear() throws IOException {
        Files.writeString(folder.resolve("commands"), "");
        for (String node : TwoWindowsNodes.NAMES) {
            keep(node);
        }
    }
}
