package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A host of a {@link HypervCluster} with a Redfish controller, and with updates that need a reboot. Thread-safe. */
final class SwitchedHost implements AutoCloseable {
    private static final Duration REDFISH_DELAY = Duration.ofMillis(300);

    private final HypervCluster cluster;
    private final String node;
    private final Path rebootRequest;
    private final RedfishSwitch controller;
    private boolean isRunning = true;
    private boolean hasPower = true;
    private volatile boolean isAskedToPowerOn;

    /** Takes a host that runs, and a new folder. */
    SwitchedHost(HypervCluster cluster, String node, Path folder) throws IOException {
        this.cluster = cluster;
        this.node = node;
        rebootRequest = Files.createDirectory(folder).resolve("reboot");
        controller = new RedfishSwitch(
                folder, node, "127.0.0.1", REDFISH_DELAY, this::cutPower, () -> isAskedToPowerOn = true);
    }

    /** Returns its entry under {@code fencing.nodes}. */
    String fencingEntry() {
        return "    " + node + ":\n" + controller.device();
    }

    String rollingUpdateSection() {
        return """
                maintenance:
                  update: [sh, -c, 'exit 194']
                  reboot: [touch, '%s']
                """.formatted(rebootRequest);
    }

    /** Ends all that runs on it. The controller still reports power. */
    synchronized void crash() throws IOException, InterruptedException {
        if (isRunning) {
            isRunning = false;
            cluster.crash(node);
            WorkedHosts.forgetBoot(cluster.dataFolder(node));
        }
    }

    void losePower() {
        controller.fail();
    }

    private synchronized void cutPower() {
        hasPower = false;
        try {
            crash();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("the power of " + node + " was not cut", e);
        }
    }

    synchronized void powerOn() {
        hasPower = true;
        isAskedToPowerOn = false;
        controller.switchOn();
    }

    /** Carries out the cluster's requests to power on and to reboot, and boots if it has power. Call it repeatedly. */
    synchronized void advance() throws IOException, InterruptedException {
        if (isAskedToPowerOn) {
            powerOn();
        }
        if (Files.deleteIfExists(rebootRequest)) {
            crash();
        } else if (hasPower && !isRunning) {
            cluster.revive(node);
            isRunning = true;
        }
    }

    @Override
    public void close() {
        controller.close();
    }
}
