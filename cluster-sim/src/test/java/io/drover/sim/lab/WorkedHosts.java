package io.drover.sim.lab;

import static org.awaitility.Awaitility.await;

import io.drover.disk.WatchdogMemory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Plays the hosts of a rolling update. Its commands leave files in a folder, and the test does what they stand for.
 */
record WorkedHosts(Path folder) {

    /** Returns the arguments of a run in which each update needs a reboot, and waits for {@link #finishUpdate}. */
    List<String> run() {
        String inFolder = "cd '" + folder + "'; ";
        return List.of(
                "rolling-update",
                "run",
                "--yes",
                "--limit",
                "5m",
                "--command",
                inFolder
                        + "touch updating.$DROVER_NODE; until test -e updated.$DROVER_NODE; do sleep 0.1; done; exit"
                        + " 194",
                "--reboot-command",
                inFolder + "touch rebooting.$DROVER_NODE");
    }

    void awaitUpdate(LabNode host) {
        await("the update of " + host)
                .atMost(LabCluster.LIMIT)
                .until(() -> Files.exists(folder.resolve("updating." + host.name())));
    }

    void finishUpdate(LabNode host) throws IOException {
        Files.createFile(folder.resolve("updated." + host.name()));
    }

    boolean isToReboot(LabNode host) {
        return Files.exists(folder.resolve("rebooting." + host.name()));
    }

    /** Ends all that runs on a host once the run says so, and starts it again. */
    void reboot(LabNode host) throws IOException {
        await("the reboot of " + host).atMost(LabCluster.LIMIT).until(() -> isToReboot(host));
        host.crash();
        forgetBoot(host.dataFolder());
        host.startAgent();
    }

    /** Gives a node that has crashed a new boot id, although the kernel that it shares with the test runs on. */
    static void forgetBoot(Path dataFolder) throws IOException {
        Files.deleteIfExists(
                WatchdogMemory.find(dataFolder.resolve("guard")).folder().resolve("boot-id"));
    }

    void patch(LabNode host) throws IOException {
        awaitUpdate(host);
        finishUpdate(host);
        reboot(host);
    }

    /** Removes the files of an earlier run. */
    void forget() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "{updating,updated,rebooting}.*")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
