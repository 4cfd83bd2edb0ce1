package io.drover.model.text;

/** Formats byte counts for reasons and tables. */
public final class ByteCount {
    private static final String[] UNITS = {"bytes", "KiB", "MiB", "GiB", "TiB", "PiB"};

    private ByteCount() {}

    /** The count in the largest unit that keeps it at least 1, with at most one decimal: {@code 1.5 GiB}. */
    public static String text(long bytes) {
        double value = bytes;
        int unit = 0;
        while (Math.abs(value) >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        // Avoid String.format: a full cluster calls this for every waiting VM and node.
        long tenths = Math.round(Math.abs(value) * 10);
        return (bytes < 0 ? "-" : "") + tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " " + UNITS[unit];
    }
}
