package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;

/** Validates class, property, method and parameter names. A valid name never needs quoting. */
final class CimNames {

    private CimNames() {}

    static String checked(String what, String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(
                    what + " '" + RemoteText.of(name) + "' (expected: letters, digits and underscores)");
        }
        return name;
    }

    /** Runs for each row of each poll, where a pattern is too slow. */
    private static boolean isValid(String name) {
        for (int i = 0; i < name.length(); i++) {
            char each = name.charAt(i);
            boolean isLetter = (each >= 'A' && each <= 'Z') || (each >= 'a' && each <= 'z') || each == '_';
            if (!isLetter && (i == 0 || each < '0' || each > '9')) {
                return false;
            }
        }
        return !name.isEmpty();
    }
}
