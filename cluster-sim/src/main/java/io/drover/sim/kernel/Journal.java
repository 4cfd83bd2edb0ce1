package io.drover.sim.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The log of a run, with a fingerprint: runs with the same fingerprint logged the same events. Keeps only the newest
 * lines.
 */
public final class Journal {
    private static final long PRIME = 0x100000001B3L;

    private final Kernel kernel;
    private final int kept;
    private final List<String> lines = new ArrayList<>();
    private long fingerprint = 0xCBF29CE484222325L;

    /**
     * Creates an empty journal.
     *
     * @param kept how many lines to keep; 0 keeps only the fingerprint
     */
    public Journal(Kernel kernel, int kept) {
        this.kernel = kernel;
        this.kept = kept;
    }

    /** Logs a line. */
    public void note(String text) {
        mix(kernel.now());
        for (int i = 0; i < text.length(); i++) {
            fingerprint = (fingerprint ^ text.charAt(i)) * PRIME;
        }
        if (kept > 0) {
            if (lines.size() >= 2 * kept) {
                lines.subList(0, kept).clear();
            }
            lines.add(seconds(kernel.now()) + " " + text);
        }
    }

    private void mix(long value) {
        for (int shift = 0; shift < Long.SIZE; shift += 16) {
            fingerprint = (fingerprint ^ ((value >>> shift) & 0xFFFF)) * PRIME;
        }
    }

    /** Returns whether lines are kept, and so whether a message is worth building. */
    public boolean isKept() {
        return kept > 0;
    }

    /** Returns the newest lines, oldest first. */
    public List<String> lines() {
        return List.copyOf(lines.subList(Math.max(0, lines.size() - kept), lines.size()));
    }

    /** Returns a hash that tells runs apart. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Formats a time in seconds with three decimals. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
    }
}
