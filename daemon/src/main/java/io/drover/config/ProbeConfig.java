package io.drover.config;

import io.drover.model.node.HostAspect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A node health probe.
 *
 * @param name unique on the node
 * @param interval from the start of one check to the start of the next
 * @param timeout a slower check counts as critical; for an aspect of the host, as a warning
 * @param failures how many of the last {@code window} checks must be worse before the verdict worsens
 * @param window how many recent checks count; at least {@code failures}
 * @param holdOff how long every check must be better before the verdict improves
 */
public record ProbeConfig(
        String name,
        Check check,
        Duration interval,
        Duration timeout,
        int failures,
        int window,
        Duration holdOff,
        Mode mode) {
    /** Whether a probe may be worse than a warning, and so move VMs. */
    public enum Mode {
        ACT,
        REPORT,
        /** As the cluster's setting {@code health.emptyOnFault} says. */
        AS_CLUSTER
    }

    /** What a probe checks. */
    public sealed interface Check {
        /** Whether the hypervisor answers in time. */
        record HypervisorAnswers() implements Check {}

        /** The host's free memory. Both thresholds are fractions of total memory, 0 to 1. */
        record FreeMemory(double warningBelow, double criticalBelow) implements Check {}

        /**
         * Checks that a folder is writable and that its volume has free space.
         *
         * @param warningBelow fraction of the volume, 0 to 1
         * @param criticalBelow fraction of the volume, 0 to 1
         */
        record Disk(Path path, double warningBelow, double criticalBelow) implements Check {}

        /** Checks one aspect of the host. */
        record Host(HostAspect aspect) implements Check {}

        /**
         * A user-supplied program. Exit code 0 is healthy, 1 warning, 2 critical and 3 fatal. Its first line of output
         * is the evidence.
         *
         * @param command program and arguments, run without a shell
         */
        record Command(List<String> command) implements Check {
            public Command {
                command = List.copyOf(command);
            }
        }
    }
}
