package io.drover.model;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** A constant that programs know by a label, such as {@code node_down}. A released label never changes. */
public interface Labelled {
    /** The name of the constant. */
    String name();

    /** The word in JSON, metrics, notifications and files. */
    default String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant with this label; empty for a label that only a newer release knows. */
    static <E extends Enum<E> & Labelled> Optional<E> find(Class<E> type, String label) {
        return EnumSet.allOf(type).stream()
                .filter(each -> each.name().equalsIgnoreCase(label))
                .findFirst();
    }
}
