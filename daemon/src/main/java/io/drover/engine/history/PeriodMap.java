package io.drover.engine.history;

import io.drover.model.TimeOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Assigns values to periods of time, which include their start but not their end. Not thread-safe. */
public final class PeriodMap<T> {
    private final NavigableMap<Instant, Optional<T>> changes = new TreeMap<>();

    /** A period with one value. */
    public record Part<T>(Instant from, Instant to, T value) {
        public Duration length() {
            return Duration.between(from, to);
        }
    }

    PeriodMap<T> copy() {
        PeriodMap<T> copy = new PeriodMap<>();
        copy.changes.putAll(changes);
        return copy;
    }

    /** Overwrites a period. An empty or negative period is ignored. */
    public void put(Instant from, Instant to, T value) {
        set(from, to, Optional.of(value));
    }

    void remove(Instant from, Instant to) {
        set(from, to, Optional.empty());
    }

    private void set(Instant from, Instant to, Optional<T> value) {
        if (!from.isBefore(to)) {
            return;
        }
        Optional<T> after = at(to);
        changes.subMap(from, true, to, true).clear();
        if (!before(from).equals(value)) {
            changes.put(from, value);
        }
        if (!after.equals(value)) {
            changes.put(to, after);
        }
    }

    Optional<T> at(Instant time) {
        return Optional.ofNullable(changes.floorEntry(time)).flatMap(Map.Entry::getValue);
    }

    Optional<T> before(Instant time) {
        return Optional.ofNullable(changes.lowerEntry(time)).flatMap(Map.Entry::getValue);
    }

    /** Returns when the part ends that this time is in. It must be in one. */
    Instant nextChange(Instant time) {
        return Objects.requireNonNull(changes.higherKey(time));
    }

    /** Whether a period lies within one part. */
    public boolean covers(Instant from, Instant to) {
        return at(from).isPresent() && gaps(from, to).isEmpty();
    }

    /** Returns all parts in order. Adjacent parts have different values. */
    public List<Part<T>> parts() {
        return parts(Instant.MIN, Instant.MAX);
    }

    /** Returns the times without a value within a period. */
    List<Part<Boolean>> gaps(Instant from, Instant to) {
        PeriodMap<Boolean> gaps = new PeriodMap<>();
        gaps.put(from, to, true);
        parts(from, to).forEach(part -> gaps.remove(part.from, part.to));
        return gaps.parts();
    }

    /** Returns the parts within a period, cut to it. */
    public List<Part<T>> parts(Instant from, Instant to) {
        List<Part<T>> parts = new ArrayList<>();
        Instant start = from;
        while (start.isBefore(to)) {
            Instant end = TimeOrder.earlier(to, Objects.requireNonNullElse(changes.higherKey(start), to));
            Optional<T> value = at(start);
            if (value.isPresent()) {
                parts.add(new Part<>(start, end, value.get()));
            }
            start = end;
        }
        return parts;
    }
}
