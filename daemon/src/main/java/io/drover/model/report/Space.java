package io.drover.model.report;

import io.drover.model.text.SizeText;

/**
 * How full a volume or a pool is.
 *
 * @param totalBytes 0 if unknown
 */
public record Space(long usedBytes, long totalBytes) {
    /** Windows' Health Service raises its critical alert at the same share. */
    private static final double FULL_SHARE = 0.9;

    public boolean isNearlyFull() {
        return totalBytes > 0 && (double) usedBytes / totalBytes > FULL_SHARE;
    }

    /** Returns what is left, worded to follow "has". */
    public String left() {
        return "only " + SizeText.format(Math.max(0, totalBytes - usedBytes)) + " of " + SizeText.format(totalBytes)
                + " free";
    }
}
