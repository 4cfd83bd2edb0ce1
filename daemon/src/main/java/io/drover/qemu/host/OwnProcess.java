package io.drover.qemu.host;

import io.drover.hypervisor.HypervisorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What Linux says about the agent's process. */
public final class OwnProcess {
    private OwnProcess() {}

    /** Returns the number of its user. */
    public static String user() {
        return status("Uid").orElse("0");
    }

    /** Whether it has capabilities that the programs it starts would inherit. */
    public static boolean passesOnCapabilities() {
        return status("CapAmb").filter(bits -> !bits.matches("0+")).isPresent();
    }

    private static Optional<String> status(String key) {
        try {
            return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(key + ":"))
                    .map(line -> line.split("\\s+", -1)[1])
                    .findFirst();
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "cannot read /proc/self/status: " + e, "mount /proc", e);
        }
    }
}
