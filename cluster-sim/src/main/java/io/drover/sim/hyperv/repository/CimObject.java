package io.drover.sim.hyperv.repository;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.schema.Property;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An instance of a class, as values by property. Values are {@link String}, {@link Boolean}, {@link Long} for all
 * integers, {@link Instant} and {@link Duration} for datetime, {@link Ref}, {@link CimObject}, and lists of these. A
 * property without a value is NULL.
 *
 * <p>Not thread-safe.
 */
public final class CimObject {
    private final SchemaClass type;
    private final SortedMap<String, Object> values = new TreeMap<>();

    /** Creates an object with all properties NULL. */
    public CimObject(SchemaClass type) {
        this.type = type;
    }

    public SchemaClass type() {
        return type;
    }

    /** Sets a property, spelled as in the schema. Ignores one that this version of the class lacks. */
    @CanIgnoreReturnValue
    public CimObject with(String property, Object value) {
        Optional<Property> known = type.property(property);
        if (known.isPresent()) {
            values.put(property, checked(known.get(), value));
        }
        return this;
    }

    private static Object checked(Property property, Object value) {
        if (property.isArray() != (value instanceof List)) {
            throw new IllegalArgumentException(
                    property.name() + ": " + value + " (expected: " + (property.isArray() ? "a list)" : "no list)"));
        }
        if (value instanceof Integer number) {
            return number.longValue();
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(each -> each instanceof Integer number ? (Object) number.longValue() : each)
                    .toList();
        }
        return value;
    }

    /** Makes a property NULL. */
    @CanIgnoreReturnValue
    public CimObject without(String property) {
        values.remove(property);
        return this;
    }

    /** Returns a property's value, or empty if it is NULL. */
    public Optional<Object> value(String property) {
        return Optional.ofNullable(values.get(property));
    }

    /** Returns a property as text, or an empty string if it is NULL. */
    public String text(String property) {
        Object value = values.get(property);
        return value == null ? "" : value instanceof Ref ref ? WmiPath.relative(ref) : value.toString();
    }

    /** Returns a property as a number, or 0 if it is NULL. */
    public long number(String property) {
        return values.get(property) instanceof Long number ? number : 0;
    }

    /** Returns a property as a boolean, or false if it is NULL. */
    public boolean truth(String property) {
        return values.get(property) instanceof Boolean truth && truth;
    }

    /** Returns an array property as strings, or an empty list if it is NULL. */
    public List<String> texts(String property) {
        return values.get(property) instanceof List<?> list
                ? list.stream().map(Object::toString).toList()
                : List.of();
    }

    /** Returns all non-NULL values, by property. */
    public Map<String, Object> values() {
        return Map.copyOf(values);
    }

    /** Copies all non-NULL values from another object. */
    @CanIgnoreReturnValue
    public CimObject takeFrom(CimObject other) {
        other.values.forEach(this::with);
        return this;
    }

    public CimObject copy() {
        return new CimObject(type).takeFrom(this);
    }

    /** Returns a reference to this object. */
    public Ref ref() {
        SortedMap<String, String> keys = new TreeMap<>();
        for (String key : type.keys()) {
            keys.put(key, text(key));
        }
        return new Ref(type.namespace(), type.name(), keys);
    }

    @Override
    public String toString() {
        return type.name() + values;
    }
}
