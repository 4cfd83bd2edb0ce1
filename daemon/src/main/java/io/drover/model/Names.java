package io.drover.model;

import java.util.regex.Pattern;

/** The naming rule for nodes and operations, and for VMs in the first release. */
public final class Names {
    private static final Pattern LEGAL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private Names() {}

    static boolean isPlain(String value) {
        return LEGAL.matcher(value).matches();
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
