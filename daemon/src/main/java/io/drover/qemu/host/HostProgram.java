package io.drover.qemu.host;

import io.drover.hypervisor.HypervisorException;
import io.drover.platform.supervision.ProcessPriority;
import io.drover.platform.supervision.ProcessRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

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
            Process process = ProcessPriority.normal(List.of(line))
                    .redirectErrorStream(true)
                    .start();
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            OptionalInt code;
            try {
                code = ProcessRunner.await(process, DEADLINE, output::writeBytes);
            } catch (InterruptedException e) {
                ProcessRunner.kill(process);
                throw e;
            }
            String said = output.toString(StandardCharsets.UTF_8).strip();
            if (code.orElse(-1) != 0) {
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
