package io.drover.api.access;

import io.drover.tls.AccessRole;
import java.util.regex.Pattern;

/**
 * Somebody who holds a certificate or a login.
 *
 * @param name as the events name them
 */
public record Person(String name, AccessRole role) {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@'\\\\-]{0,63}");

    /** Reads a name and a role from a request. Throws {@link IllegalArgumentException} if one is not valid. */
    static Person of(String name, String role) {
        AccessRole known = AccessRole.named(role)
                .filter(found -> found != AccessRole.AGENT)
                .orElseThrow(() -> new IllegalArgumentException(
                        "role '" + role + "' (expected: viewer, operator or administrator)"));
        return new Person(checkedName(name), known);
    }

    /** Returns the name, or throws {@link IllegalArgumentException} if no link or certificate can have it. */
    static String checkedName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name is not valid (expected: up to 64 letters, digits, spaces or ._@'\\-)");
        }
        return name;
    }
}
