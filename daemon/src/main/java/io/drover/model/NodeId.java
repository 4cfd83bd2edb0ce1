package io.drover.model;

import java.util.Collection;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Name of a node: one Hyper-V host with its agent. */
public record NodeId(String value) implements Comparable<NodeId> {
    private static final int LENGTH_MAX = 63;

    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException if it is not 1 to 63 letters, digits, {@code .}, {@code _} or {@code -},
     *     beginning with a letter or digit
     */
    public NodeId {
        Names.check("node", value);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only a shortcut
    public int compareTo(NodeId other) {
        return this == other ? 0 : value.compareTo(other.value);
    }

    // Names are compared all the time, and a record's own methods are slow without the second compiler.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }

    /**
     * Parses a name as an operator types it. A domain that makes it too long for a name is dropped.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static NodeId typed(String text) {
        int dot = text.indexOf('.');
        return new NodeId(dot > 0 && text.length() > LENGTH_MAX ? text.substring(0, dot) : text);
    }

    /**
     * Parses several names.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public static SortedSet<NodeId> setOf(Collection<String> names) {
        return names.stream().map(NodeId::new).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the name that a computer would have as a node. A computer may have a name that no node could have. */
    public static NodeId ofComputer(String computer) {
        return new NodeId(VmId.of(computer.toLowerCase(Locale.ROOT)).plain().value());
    }
}
