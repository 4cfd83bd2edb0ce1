package io.drover.sim.lab;

import io.drover.sim.os.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One node's way to the folder with the disks, which can break: a bindfs process in the mount namespace of its agent.
 * Guests that the agent starts from now on use it.
 */
final class SharePath implements AutoCloseable {
    private final String agent;
    private final Path folder;
    private Process server;
    private Optional<Process> brake = Optional.empty();

    SharePath(LabNode node, Path folder) throws IOException {
        this.agent = Long.toString(node.agent().pid());
        this.folder = folder;
        mount();
    }

    private void mount() throws IOException {
        server = new ProcessBuilder("nsenter", "-t", agent, "-m", "bindfs", "-f", folder.toString(), folder.toString())
                .inheritIO()
                .start();
        Waits.until(
                "the share is mounted",
                LabCluster.LIMIT,
                () -> Shell.succeeds("findmnt", "-N", agent, "-M", folder.toString()));
    }

    /** Makes every request fail, as when the server has dropped the host. */
    void cut() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }

    /** Makes every request wait. */
    void hang() {
        Signals.send("STOP", List.of(server.toHandle()));
    }

    /** Makes every request wait for up to a second. */
    void slow() throws IOException {
        String loop = "while kill -STOP $0; do sleep 1; kill -CONT $0; sleep 0.001; done";
        brake = Optional.of(new ProcessBuilder("sh", "-c", loop, Long.toString(server.pid())).start());
    }

    void mend() throws IOException {
        releaseBrake();
        if (server.isAlive()) {
            Signals.send("CONT", List.of(server.toHandle()));
        } else {
            Shell.run("nsenter", "-t", agent, "-m", "umount", "--lazy", "--no-canonicalize", folder.toString());
            mount();
        }
    }

    private void releaseBrake() {
        brake.ifPresent(loop -> loop.destroyForcibly().onExit().join());
        brake = Optional.empty();
    }

    @Override
    public void close() {
        releaseBrake();
        server.destroyForcibly();
    }
}
