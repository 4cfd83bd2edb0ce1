package io.drover.sim.hyperv.schema;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A class with all its properties, including inherited ones. Immutable. */
public final class SchemaClass {
    /** The prefix of a resource URI, before the namespace and class. */
    public static final String URI_ROOT = "http://schemas.microsoft.com/wbem/wsman/1/wmi/";

    private final String namespace;
    private final String name;
    private final Optional<SchemaClass> base;
    private final List<String> keys;
    private final SortedMap<String, Property> properties;
    private final Map<String, Method> methods;
    private final boolean isSingleton;

    SchemaClass(
            String namespace,
            String name,
            Optional<SchemaClass> base,
            List<String> keys,
            SortedMap<String, Property> properties,
            Map<String, Method> methods,
            boolean isSingleton) {
        this.namespace = namespace;
        this.name = name;
        this.base = base;
        this.keys = List.copyOf(keys);
        this.properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
        this.methods = Map.copyOf(methods);
        this.isSingleton = isSingleton;
    }

    /** Returns the namespace, such as {@code root/virtualization/v2}. */
    public String namespace() {
        return namespace;
    }

    /** Returns the name as spelled in the schema. */
    public String name() {
        return name;
    }

    /** Returns the superclass. */
    public Optional<SchemaClass> base() {
        return base;
    }

    /** Returns the topmost ancestor, or this class if it has none. */
    public SchemaClass root() {
        return base.map(SchemaClass::root).orElse(this);
    }

    /** Returns the names of the key properties; empty if the class has no objects of its own. */
    public List<String> keys() {
        return keys;
    }

    /** Returns whether this is a one-per-host service, addressed by its {@code CreationClassName} alone. */
    public boolean isSingleton() {
        return isSingleton;
    }

    /** Returns the properties in alphabetical order, as hosts list them. */
    public Collection<Property> properties() {
        return properties.values();
    }

    /** Finds a property by its case-sensitive name. */
    public Optional<Property> property(String wanted) {
        return Optional.ofNullable(properties.get(wanted));
    }

    /** Finds a property ignoring case, as queries do. */
    public Optional<Property> propertyIgnoringCase(String wanted) {
        return properties.values().stream()
                .filter(each -> each.name().equalsIgnoreCase(wanted))
                .findFirst();
    }

    /** Finds a declared or inherited method by its case-sensitive name. */
    public Optional<Method> method(String wanted) {
        return Optional.ofNullable(methods.get(wanted)).or(() -> base.flatMap(each -> each.method(wanted)));
    }

    /** Returns whether this is the named class or a subclass of it, ignoring case. */
    public boolean isA(String other) {
        return name.equalsIgnoreCase(other) || base.map(each -> each.isA(other)).orElse(false);
    }

    /** Returns the resource URI. */
    public String uri() {
        return URI_ROOT + namespace + "/" + name;
    }

    /** Returns whether each object of this class links two others. */
    public boolean isAssociation() {
        return properties.values().stream()
                                .filter(each -> each.type() == SchemaType.REFERENCE)
                                .count()
                        == 2
                && keys.size() == 2;
    }

    @Override
    public String toString() {
        return namespace.toUpperCase(Locale.ROOT) + ":" + name;
    }
}
