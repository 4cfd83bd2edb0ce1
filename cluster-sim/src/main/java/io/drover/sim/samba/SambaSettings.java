package io.drover.sim.samba;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of a {@link SambaServer}.
 *
 * @param hasLeases whether {@link SambaHost#hold} requests an SMB lease
 * @param capacityBytes the size of a share that is kept in memory and can fill up; 0 uses the folder's own disk
 * @param options further lines for the global section of {@code smb.conf}
 */
public record SambaSettings(boolean hasLeases, long capacityBytes, List<String> options) {
    /** Leases, a share on disk, and Samba's default timers. */
    public static final SambaSettings DEFAULT = new SambaSettings(true, 0, List.of());

    public SambaSettings {
        if (capacityBytes < 0) {
            throw new IllegalArgumentException("capacity: " + capacityBytes + " (expected: >= 0)");
        }
        options = List.copyOf(options);
    }

    public SambaSettings withLeases(boolean isOn) {
        return new SambaSettings(isOn, capacityBytes, options);
    }

    /** Such a share starts empty, and its files disappear with the server. */
    public SambaSettings withCapacity(long bytes) {
        return new SambaSettings(hasLeases, bytes, options);
    }

    public SambaSettings withOption(String line) {
        return new SambaSettings(
                hasLeases,
                capacityBytes,
                Stream.concat(options.stream(), Stream.of(line)).toList());
    }
}
