package io.drover.sim.hyperv.schema;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** All classes of a host, by namespace. Immutable. */
public final class Schema {
    /** The namespace of Hyper-V. */
    public static final String VIRTUALIZATION = "root/virtualization/v2";

    /** The namespace of the system. */
    public static final String CIMV2 = "root/cimv2";

    /** The namespace of a Windows failover cluster. */
    public static final String CLUSTER = "root/MSCluster";

    /** The namespace of the guardians of virtual TPMs. */
    public static final String GUARDIANS = "root/Microsoft/Windows/Hgs";

    /** The namespace of a file server. */
    public static final String SMB = "root/Microsoft/Windows/SMB";

    private static final Map<Boolean, Schema> LOADED = new ConcurrentHashMap<>();

    private final Map<String, Map<String, SchemaClass>> namespaces = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Schema(Collection<SchemaClass> classes) {
        for (SchemaClass each : classes) {
            namespaces.computeIfAbsent(each.namespace(), _ -> new TreeMap<>()).put(each.name(), each);
        }
    }

    /**
     * Loads the Windows Server classes, once for each process.
     *
     * @param withNewer whether to include the properties added after Windows Server 2019
     */
    public static Schema load(boolean withNewer) {
        return LOADED.computeIfAbsent(withNewer, _ -> new SchemaFiles(withNewer).load());
    }

    /** Returns whether a namespace exists, ignoring case. */
    public boolean hasNamespace(String namespace) {
        return namespaces.containsKey(namespace);
    }

    /** Finds a class. The name is case-sensitive; the namespace is not. */
    public Optional<SchemaClass> find(String namespace, String name) {
        return Optional.ofNullable(classes(namespace).get(name));
    }

    /** Finds a class ignoring case, as queries do. */
    public Optional<SchemaClass> findIgnoringCase(String namespace, String name) {
        return classes(namespace).values().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns a class that must exist. */
    public SchemaClass get(String namespace, String name) {
        return find(namespace, name)
                .orElseThrow(() -> new IllegalArgumentException("no class " + name + " in " + namespace));
    }

    /** Returns a class and its subclasses, sorted by name. */
    public List<SchemaClass> familyOf(SchemaClass ancestor) {
        return classes(ancestor.namespace()).values().stream()
                .filter(each -> each.isA(ancestor.name()))
                .toList();
    }

    /** Returns the association classes of a namespace. */
    public List<SchemaClass> associations(String namespace) {
        return classes(namespace).values().stream()
                .filter(SchemaClass::isAssociation)
                .toList();
    }

    private Map<String, SchemaClass> classes(String namespace) {
        return namespaces.getOrDefault(namespace, Map.of());
    }
}
