package io.drover.hyperv.setup;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A Hyper-V host's identity in its domain. Names are compared and written in lower case, because DNS and Active
 * Directory are case-insensitive.
 *
 * @param name the computer name without the domain: 1 to 15 letters, digits and hyphens (the limit for a computer
 *     account), and not all digits
 * @param domain the domain's DNS name, with at least one dot, such as {@code corp.example}
 */
public record HypervisorHost(String name, String domain) {
    private static final Pattern NAME = Pattern.compile("(?![0-9]+$)[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?");
    private static final Pattern DOMAIN =
            Pattern.compile("(?=.{1,239}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+");

    /**
     * Validates the names and converts them to lower case.
     *
     * @throws IllegalArgumentException if either is invalid; the message gives the expected form
     */
    public HypervisorHost {
        name = name.toLowerCase(Locale.ROOT);
        domain = domain.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("name of a host: '" + name
                    + "' (expected: 1 to 15 letters, digits and hyphens, as in hv1, without the domain)");
        }
        if (!DOMAIN.matcher(domain).matches()) {
            throw new IllegalArgumentException("domain of host " + name + ": '" + domain
                    + "' (expected: a DNS name of at least two parts, as in corp.example)");
        }
    }

    /**
     * Parses a host's full name.
     *
     * @param fullName for example {@code hv1.corp.example}
     * @throws IllegalArgumentException if it is not a valid full name
     */
    public static HypervisorHost ofFullName(String fullName) {
        int dot = fullName.indexOf('.');
        if (dot < 0) {
            throw new IllegalArgumentException(
                    "host: '" + fullName + "' (expected: a name with its domain, as in hv1.corp.example)");
        }
        return new HypervisorHost(fullName.substring(0, dot), fullName.substring(dot + 1));
    }

    public String fullName() {
        return name + "." + domain;
    }
}
