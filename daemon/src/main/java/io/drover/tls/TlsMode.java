package io.drover.tls;

import java.util.Locale;

/** The steps from an open cluster to a closed one. Nodes that are at most one step apart work together. */
public enum TlsMode {
    /** Accepts both kinds of connection, and opens plain ones. */
    ALLOW,
    /** Accepts both kinds, and opens TLS connections. */
    PREFER,
    /** Accepts and opens only TLS connections. */
    REQUIRE;

    public boolean acceptsPlain() {
        return this != REQUIRE;
    }

    public boolean connectsWithTls() {
        return this != ALLOW;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
