package io.drover.sim.hyperv.repository;

import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Refers to an object by its class and keys.
 *
 * @param namespace such as {@code root/virtualization/v2}
 * @param keys the values of the key properties, by name
 */
public record Ref(String namespace, String className, SortedMap<String, String> keys) {
    public Ref {
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    }

    public static Ref to(SchemaClass type, Map<String, String> keys) {
        return new Ref(type.namespace(), type.name(), new TreeMap<>(keys));
    }

    /** Returns a key's value, or an empty string if there is no such key. */
    public String key(String name) {
        return keys.getOrDefault(name, "");
    }

    /** Returns whether both refer to the same object. WMI ignores case in names and keys. */
    public boolean matches(Ref other) {
        return namespace.equalsIgnoreCase(other.namespace)
                && className.equalsIgnoreCase(other.className)
                && folded(keys).equals(folded(other.keys));
    }

    private static Map<String, String> folded(Map<String, String> keys) {
        Map<String, String> folded = new TreeMap<>();
        keys.forEach((name, value) -> folded.put(fold(name), fold(value)));
        return folded;
    }

    private static String fold(String text) {
        return text.toLowerCase(java.util.Locale.ROOT);
    }
}
