package io.drover.sim.hyperv.misbehaviour;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The classes of a host that are slow, denied or empty, and the properties that have a fixed value. Thread-safe. */
public final class ClassFaults {
    private final Map<String, Duration> slow = new ConcurrentHashMap<>();
    private final Set<String> denied = ConcurrentHashMap.newKeySet();
    private final Set<String> empty = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> values = new ConcurrentHashMap<>();

    ClassFaults() {}

    /** Has each query of a class take so long, in emulated time. */
    public void slow(String type, Duration time) {
        slow.put(type, time);
    }

    public void deny(String type) {
        denied.add(type);
    }

    public void empty(String type) {
        empty.add(type);
    }

    /** Gives {@code Class.Property} this value in every object. */
    public void fix(String property, long value) {
        values.put(property, value);
    }

    /** Ends the faults of a class or property. */
    public void end(String name) {
        holders().forEach(names -> names.remove(name));
    }

    void clear() {
        holders().forEach(Set::clear);
    }

    private List<Set<String>> holders() {
        return List.of(slow.keySet(), denied, empty, values.keySet());
    }

    public Duration timeOf(String wql) {
        return words(wql)
                .map(word -> slow.getOrDefault(word, Duration.ZERO))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    public boolean denies(String wql) {
        return words(wql).anyMatch(denied::contains);
    }

    /** Returns the objects of a class as the host shows them. */
    public List<CimObject> shown(SchemaClass type, List<CimObject> objects) {
        String prefix = type.name() + ".";
        values.forEach((property, value) -> {
            if (property.startsWith(prefix)) {
                objects.forEach(object -> object.with(property.substring(prefix.length()), value));
            }
        });
        return empty.contains(type.name()) ? List.of() : objects;
    }

    private static Stream<String> words(String wql) {
        return Stream.of(wql.split("\\W+", -1));
    }
}
