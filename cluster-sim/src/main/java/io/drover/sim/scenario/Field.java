package io.drover.sim.scenario;

import io.drover.config.Section;
import io.drover.config.ValueKind;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How one value is read from a mapping of a scenario file, and written to it. Both stand together, so that a file that
 * the fuzzer writes means the same when it is read.
 */
record Field<T>(Function<Section, T> reader, BiConsumer<T, Map<String, Object>> writer) {
    static <T> Field<T> required(String key, ValueKind<T> kind) {
        return new Field<>(section -> section.required(key, kind), (value, out) -> out.put(key, value));
    }

    static <T> Field<T> optional(String key, ValueKind<T> kind, T byDefault) {
        return new Field<>(section -> section.optional(key, kind, byDefault), (value, out) -> {
            if (!value.equals(byDefault)) {
                out.put(key, value);
            }
        });
    }

    static <T> Field<Optional<T>> optional(String key, ValueKind<T> kind) {
        return new Field<>(
                section -> section.optional(key, kind),
                (value, out) -> value.ifPresent(present -> out.put(key, present)));
    }

    static <T> Field<List<T>> list(String key, ValueKind<T> kind) {
        return new Field<>(section -> section.list(key, kind), (values, out) -> {
            if (!values.isEmpty()) {
                out.put(key, values);
            }
        });
    }

    /** Returns a field that is not in the file. */
    static <T> Field<T> constant(T value) {
        return new Field<>(section -> value, (same, out) -> {});
    }

    static Field<Boolean> flag(String key) {
        return optional(key, ValueKind.TRUTH, false);
    }

    /** Returns the field of a record whose components are read, in their order, from the same mapping. */
    static <R> Field<R> record(Class<R> type, Field<?>... fields) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Function<Section, R> reader = section -> {
            Object[] values =
                    Stream.of(fields).map(field -> field.read(section)).toArray();
            try {
                return type.getConstructor(types).newInstance(values);
            } catch (ReflectiveOperationException e) {
                if (e.getCause() instanceof IllegalArgumentException refusal) {
                    throw refusal;
                }
                throw new LinkageError("the fields do not fit " + type, e);
            }
        };
        return new Field<>(reader, (value, out) -> {
            for (int i = 0; i < fields.length; i++) {
                try {
                    fields[i].write(components[i].getAccessor().invoke(value), out);
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError(type + " is not public", e);
                }
            }
        });
    }

    /** Returns the same field for another type. */
    <U> Field<U> as(Function<T, U> afterReading, Function<U, T> beforeWriting) {
        return new Field<>(
                reader.andThen(afterReading), (value, out) -> writer.accept(beforeWriting.apply(value), out));
    }

    /**
     * Reads the value. Most errors are reported to the section, which goes on reading.
     *
     * @throws IllegalArgumentException if the components of a record do not fit each other
     */
    T read(Section section) {
        return reader.apply(section);
    }

    /** Reads all that a section has. Empty after an error that left no value. */
    Optional<T> readWhole(Section section) {
        try {
            return Optional.of(read(section));
        } catch (IllegalArgumentException e) {
            section.reject(String.valueOf(e.getMessage()), "values that fit each other");
            return Optional.empty();
        } finally {
            section.finish();
        }
    }

    @SuppressWarnings("unchecked") // a record's fields have the types of its components
    void write(Object value, Map<String, Object> out) {
        writer.accept((T) value, out);
    }

    /** Returns a mapping that has this value alone. */
    Map<String, Object> written(Object value) {
        Map<String, Object> out = new LinkedHashMap<>();
        write(value, out);
        return out;
    }
}
