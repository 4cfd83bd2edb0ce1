package io.drover.model.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests a correction for a misspelled word. */
public final class NearMiss {
    /** Allowing more than two typos would suggest unrelated words. */
    private static final int DISTANCE_MAX = 2;

    private NearMiss() {}

    /** Returns the nearest known word if it is at most two edits away, ignoring case. */
    public static Optional<String> of(String word, Collection<String> known) {
        return known.stream()
                .filter(candidate -> Math.abs(candidate.length() - word.length()) <= DISTANCE_MAX)
                .min(Comparator.<String>comparingInt(candidate -> distance(word, candidate))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(candidate -> distance(word, candidate) <= Math.min(DISTANCE_MAX, candidate.length() / 2));
    }

    /** Returns {@code , did you mean 'x'?} for the nearest known word, or nothing if none is near. */
    public static String hint(String word, Collection<String> known) {
        return of(word, known)
                .map(nearest -> ", did you mean '" + nearest + "'?")
                .orElse("");
    }

    /** Levenshtein distance, with a swap of adjacent characters counted as one edit. */
    private static int distance(String left, String right) {
        String a = left.toLowerCase(Locale.ROOT);
        String b = right.toLowerCase(Locale.ROOT);
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                edits[i][j] = cell(edits, a, b, i, j);
            }
        }
        return edits[a.length()][b.length()];
    }

    private static int cell(int[][] edits, String a, String b, int i, int j) {
        if (i == 0 || j == 0) {
            return i + j;
        }
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int least = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(least, edits[i - 2][j - 2] + 1) : least;
    }
}
