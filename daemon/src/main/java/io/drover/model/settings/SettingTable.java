package io.drover.model.settings;

import io.drover.model.text.NearMiss;
import io.drover.model.text.Words;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The {@link Setting}s of a record type, in the order of its components. Immutable. */
public final class SettingTable<R extends Record> {
    private final Class<R> type;
    private final List<RecordComponent> components;
    private final Constructor<R> constructor;

    /** The record's own settings and groups, by the names of their components. */
    private final Map<String, SettingDefinition> own = new LinkedHashMap<>();

    private final Map<String, SettingDefinition> ofComponent = new HashMap<>();
    private final Map<String, SettingTable<?>> groups = new LinkedHashMap<>();

    /** The methods that compute the record's derived settings, by the names that operators type. */
    private final SortedMap<String, Method> derived = new TreeMap<>();

    /** All settings, by the names that operators type. */
    private final Map<String, SettingDefinition> all = new LinkedHashMap<>();

    /**
     * Reads the settings of a public record type.
     *
     * @param prefix what the names of its settings begin with, such as "lease."
     */
    public SettingTable(Class<R> type, String prefix) {
        this.type = type;
        this.components = List.of(type.getRecordComponents());
        this.constructor = reflect(() -> type.getConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new)));
        for (Method method : type.getMethods()) {
            if (method.isAnnotationPresent(Setting.class)
                    && components.stream()
                            .noneMatch(component -> component.getName().equals(method.getName()))) {
                derived.put(prefix + storedName(method), method);
            }
        }
        derived.forEach((name, method) -> all.put(name, new SettingDefinition(name, method, true)));
        for (RecordComponent component : components) {
            String name = prefix + storedName(component.getAccessor());
            if (component.isAnnotationPresent(Setting.class)) {
                SettingDefinition setting = new SettingDefinition(name, component.getAccessor(), false);
                own.put(storedName(component.getAccessor()), setting);
                ofComponent.put(component.getName(), setting);
                all.put(name, setting);
            } else if (component.isAnnotationPresent(Setting.Group.class)) {
                SettingTable<?> group = new SettingTable<>(component.getType().asSubclass(Record.class), name + ".");
                groups.put(component.getName(), group);
                all.putAll(group.all);
            }
        }
    }

    /** Returns all settings, those of its groups included. */
    public List<SettingDefinition> all() {
        return List.copyOf(all.values());
    }

    /** Returns the settings that are components of the record itself, by the names of those. */
    public Map<String, SettingDefinition> own() {
        return Collections.unmodifiableMap(own);
    }

    /**
     * Finds a setting by its name in any spelling of {@link Words}.
     *
     * @throws IllegalArgumentException if there is none; the message suggests the nearest
     */
    public SettingDefinition named(String written) {
        return find(written).orElseThrow(() -> {
            Set<String> terms = byTerm().keySet();
            return new IllegalArgumentException("setting '" + written + "': unknown" + NearMiss.hint(written, terms)
                    + " (expected: one of " + String.join(", ", terms) + ")");
        });
    }

    /** Finds a setting by its name or its term, in any spelling of {@link Words}. */
    public Optional<SettingDefinition> find(String written) {
        return Words.find(written, all.keySet()).map(all::get).or(() -> {
            Map<String, SettingDefinition> terms = byTerm();
            return Words.find(written, terms.keySet()).map(terms::get);
        });
    }

    private SortedMap<String, SettingDefinition> byTerm() {
        SortedMap<String, SettingDefinition> terms = new TreeMap<>();
        all.values().forEach(setting -> terms.put(setting.term(), setting));
        return terms;
    }

    /**
     * Parses an operator's names and values. A blank value means the default.
     *
     * @return the values by the usual spelling of their names
     * @throws IllegalArgumentException if a name is unknown or given twice, or a value is wrong
     */
    public Map<String, Object> parse(Map<String, String> texts) {
        Map<String, Object> values = new LinkedHashMap<>();
        texts.forEach((written, text) -> {
            SettingDefinition setting = named(written);
            if (values.containsKey(setting.name())) {
                throw new IllegalArgumentException(setting.term() + " is given twice (expected: each setting once)");
            }
            try {
                values.put(setting.name(), setting.parse(text));
            } catch (IllegalArgumentException e) {
                throw setting.refusal(String.valueOf(e.getMessage()));
            }
        });
        return values;
    }

    /** Returns the values of all settings, by name. */
    public Map<String, Object> values(R record) {
        Map<String, Object> values = new LinkedHashMap<>();
        derived.forEach((name, method) -> values.put(name, reflect(() -> method.invoke(record))));
        for (RecordComponent component : components) {
            SettingDefinition setting = ofComponent.get(component.getName());
            SettingTable<?> group = groups.get(component.getName());
            if (setting != null) {
                values.put(setting.name(), get(component, record));
            } else if (group != null) {
                values.putAll(group.valuesOf(get(component, record)));
            }
        }
        return values;
    }

    /** Returns the stored settings in which a record differs from another, as text by name. */
    public Map<String, String> differences(R record, R other) {
        Map<String, Object> before = values(other);
        Map<String, String> texts = new LinkedHashMap<>();
        values(record).forEach((name, value) -> {
            if (!named(name).isDerived() && !value.equals(before.get(name))) {
                texts.put(name, named(name).format(value));
            }
        });
        return texts;
    }

    /** Returns the values that are not the defaults, as text by name. */
    public Map<String, String> chosen(R record) {
        Map<String, String> texts = new LinkedHashMap<>();
        values(record).forEach((name, value) -> {
            SettingDefinition setting = named(name);
            if (!setting.isDerived() && !setting.byDefault().equals(Optional.of(value))) {
                texts.put(name, setting.format(value));
            }
        });
        return texts;
    }

    /**
     * Returns a copy with other values, by name. All change at once, since they may have to fit each other.
     *
     * @throws IllegalArgumentException if a value is out of range, or the values do not fit each other
     */
    public R with(R record, Map<String, Object> values) {
        R next = create(component -> {
            SettingDefinition setting = ofComponent.get(component.getName());
            SettingTable<?> group = groups.get(component.getName());
            Object value = setting == null ? null : values.get(setting.name());
            if (setting != null && value != null) {
                setting.check(value);
                return value;
            }
            return group == null ? get(component, record) : group.copyOf(get(component, record), values);
        });
        for (String name : derived.keySet()) {
            next = withDerived(next, name, values);
        }
        return next;
    }

    private R withDerived(R record, String name, Map<String, Object> given) {
        Object value = given.get(name);
        if (value == null || value.equals(values(record).get(name))) {
            return record;
        }
        named(name).check(value);
        Method getter = Objects.requireNonNull(derived.get(name));
        String setter = "with" + Character.toUpperCase(getter.getName().charAt(0))
                + getter.getName().substring(1);
        R next = type.cast(
                reflect(() -> type.getMethod(setter, getter.getReturnType()).invoke(record, value)));
        values(next).forEach((other, result) -> {
            if (!given.getOrDefault(other, result).equals(result)) {
                throw new IllegalArgumentException(named(name).term() + ": it makes " + other + " "
                        + named(other).format(result) + " (expected: only one of the two)");
            }
        });
        return next;
    }

    /**
     * Checks the range of each setting.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public void check(R record) {
        values(record).forEach((name, value) -> named(name).check(value));
    }

    /** Returns the values that are in range and nearest to these, by name. */
    public Map<String, Object> nearest(Map<String, Object> values) {
        Map<String, Object> nearest = new LinkedHashMap<>(values);
        nearest.replaceAll((name, value) -> named(name).nearest(value));
        return nearest;
    }

    /**
     * Creates a record whose settings have their defaults.
     *
     * @param others the components that have no default, in their order
     */
    public R defaults(Object... others) {
        Iterator<Object> next = List.of(others).iterator();
        return create(component -> Optional.ofNullable(ofComponent.get(component.getName()))
                .flatMap(SettingDefinition::byDefault)
                .orElseGet(next::next));
    }

    private Map<String, Object> valuesOf(Object record) {
        return values(type.cast(record));
    }

    private R copyOf(Object record, Map<String, Object> values) {
        return with(type.cast(record), values);
    }

    private R create(Function<RecordComponent, Object> value) {
        Object[] arguments = components.stream().map(value).toArray();
        return reflect(() -> constructor.newInstance(arguments));
    }

    private static Object get(RecordComponent component, Record record) {
        return reflect(() -> component.getAccessor().invoke(record));
    }

    private interface Reflection<T> {
        T run() throws ReflectiveOperationException;
    }

    private static <T> T reflect(Reflection<T> call) {
        try {
            return call.run();
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException refusal) {
                throw refusal;
            }
            throw new LinkageError("a record with settings must be public", e);
        }
    }

    private static String storedName(Method accessor) {
        Setting setting = accessor.getAnnotation(Setting.class);
        return setting == null || setting.stored().isEmpty() ? accessor.getName() : setting.stored();
    }
}
