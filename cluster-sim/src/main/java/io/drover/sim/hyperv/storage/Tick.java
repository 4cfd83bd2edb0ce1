package io.drover.sim.hyperv.storage;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sign of life that a running guest periodically writes to its own disk.
 *
 * @param vm the VM's ID
 * @param boot how often it has booted from this disk, from 1
 * @param counter starts at 0 on each boot and continues across migrations, pauses and saves
 * @param host where it ran
 */
public record Tick(String vm, long boot, long counter, String host, Instant at) {
    private static final Pattern LINE = Pattern.compile("tick (\\S+) (\\d+) (\\d+) (\\S+) (\\S+)");

    /** Formats the tick as a line on disk. */
    String line() {
        return "tick " + vm + " " + boot + " " + counter + " " + host + " " + at + "\n";
    }

    /** Parses a line from a disk, if it is a tick. */
    static Optional<Tick> parse(String line) {
        Matcher parts = LINE.matcher(line);
        return parts.matches()
                ? Optional.of(new Tick(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        parts.group(4),
                        Instant.parse(parts.group(5))))
                : Optional.empty();
    }
}
