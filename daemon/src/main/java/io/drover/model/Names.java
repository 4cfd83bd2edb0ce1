package io.drover.model;

/** The naming rule for nodes and operations, and for VMs in the first release. */
public final class Names {
    private static final int LENGTH_MAX = 63;

    private Names() {}

    /** Every name that is made passes here, so this is a loop and no regular expression. */
    static boolean isPlain(String value) {
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            boolean isLetterOrDigit = each < 128 && Character.isLetterOrDigit(each);
            if (!isLetterOrDigit && (i == 0 || "._-".indexOf(each) < 0)) {
                return false;
            }
        }
        return !value.isEmpty() && value.length() <= LENGTH_MAX;
    }

    /**
     * Checks that a name is safe in paths, file names and metric labels, and returns it.
     *
     * @throws IllegalArgumentException unless it is 1 to 63 letters, digits, dots, underscores or hyphens, starting
     *     with a letter or digit
     */
    public static String check(String kind, String value) {
        if (!isPlain(value)) {
            throw new IllegalArgumentException(kind + " name: '" + value
                    + "' (expected: 1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit)");
        }
        return value;
    }
}
