package io.drover.hyperv.wsman;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A reference to one object by class and keys. Key names are case-insensitive, as on hosts. Values are compared
 * exactly.
 */
public final class CimReference {
    /** A selector in which some hosts repeat the namespace. It is not a key. */
    private static final String NAMESPACE_SELECTOR = "__cimnamespace";

    private final CimClass cimClass;
    private final Map<String, String> keys;

    private CimReference(CimClass cimClass, Map<String, String> keys) {
        TreeMap<String, String> sorted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sorted.putAll(keys);
        sorted.remove(NAMESPACE_SELECTOR);
        this.cimClass = cimClass;
        this.keys = Collections.unmodifiableMap(sorted);
    }

    public static CimReference of(CimClass cimClass, Map<String, String> keys) {
        return new CimReference(cimClass, keys);
    }

    public static CimReference of(CimClass cimClass, String key, String value) {
        return new CimReference(cimClass, Map.of(key, value));
    }

    /**
     * Parses a WMI object path, such as {@code \\HOST\root\cimv2:Win32_Service.Name="vmms"}, and drops the host.
     *
     * @throws IllegalArgumentException if it is not a full object path
     */
    public static CimReference parsePath(String path) {
        return new ObjectPath(path).parse();
    }

    public CimClass cimClass() {
        return cimClass;
    }

    /** Returns an unmodifiable map of key names to values. */
    public Map<String, String> keys() {
        return keys;
    }

    /** Returns the value of one key. */
    public Optional<String> key(String name) {
        return Optional.ofNullable(keys.get(name));
    }

    /**
     * Returns the WMI object path, for string properties that refer to objects. Key values are written as strings,
     * which suits all Hyper-V classes.
     *
     * @param host the name of the object's host, as in that host's own paths
     */
    public String path(String host) {
        return "\\\\" + host + "\\" + relativePath();
    }

    String relativePath() {
        return cimClass.namespace().path().replace('/', '\\')
                + ":"
                + cimClass.name()
                + keys.entrySet().stream()
                        .map(each -> each.getKey() + "=\"" + ObjectPath.escaped(each.getValue()) + "\"")
                        .collect(Collectors.joining(",", ".", ""));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CimReference that && cimClass.equals(that.cimClass) && keys.equals(that.keys);
    }

    @Override
    public int hashCode() {
        // Key names are left out because they are case-insensitive.
        return Objects.hash(cimClass, keys.size());
    }

    @Override
    public String toString() {
        return relativePath();
    }
}
