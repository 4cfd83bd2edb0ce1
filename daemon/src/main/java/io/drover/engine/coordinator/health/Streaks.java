package io.drover.engine.coordinator.health;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Remembers since when things have been so without a break. Not thread-safe. */
final class Streaks<K> {
    private Map<K, Instant> since = Map.of();

    /** Notes all the things that are so now, and returns since when each is, in their order. */
    Map<K, Instant> are(Collection<K> things, Instant now) {
        Map<K, Instant> next = new LinkedHashMap<>();
        things.forEach(thing -> next.put(thing, since.getOrDefault(thing, now)));
        since = next;
        return next;
    }

    boolean has(K thing) {
        return since.containsKey(thing);
    }
}
