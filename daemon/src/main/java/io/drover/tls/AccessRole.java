package io.drover.tls;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What the holder of a certificate may do. Each role includes those before it. */
public enum AccessRole {
    /** Reads status, events and metrics. */
    VIEWER,
    /** Also starts, stops and moves VMs, and drains nodes. */
    OPERATOR,
    /** Also changes what the cluster consists of, fences nodes, and manages certificates. */
    ADMINISTRATOR,
    /** A node. It forwards the calls of all other roles to the coordinator. */
    AGENT;

    public boolean includes(AccessRole other) {
        return compareTo(other) >= 0;
    }

    /** Finds a role by its name, in any case. */
    public static Optional<AccessRole> named(String name) {
        return Stream.of(values())
                .filter(role -> role.name().equalsIgnoreCase(name))
                .findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
