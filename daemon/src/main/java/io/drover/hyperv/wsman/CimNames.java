package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import java.util.regex.Pattern;

/** Validates class, property, method and parameter names. A valid name never needs quoting. */
final class CimNames {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private CimNames() {}

    static String checked(String what, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    what + " '" + RemoteText.of(name) + "' (expected: letters, digits and underscores)");
        }
        return name;
    }
}
