package io.drover.hypervisor.qemu.host;

import io.drover.hypervisor.HypervisorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs one of the host's short-lived programs. */
public final class HostProgram {
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    private HostProgram() {}

    /**
     * Runs a program to its end, and returns what it printed.
     *
     * @param what describes the action in error messages
     * @throws HypervisorException with the remedy, if the program is missing, fails or hangs
     */
    public static String run(String what, String remedy, String... line) {
        try {
            Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
            var unused = process.onExit()
                    .orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                    .exceptionally(late -> process.destroyForcibly());
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new HypervisorException(
                        HypervisorException.Kind.FAILED,
                        "cannot " + what + ": " + line[0] + " failed: " + said,
                        remedy);
            }
            return said;
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "cannot " + what + ": " + e.getMessage(), remedy, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "cannot " + what + ": interrupted", "try again", e);
        }
    }
}
