package io.drover.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PersistentMapTest {
    @Test
    void everyVersionEqualsATreeMapWithTheSameChanges() {
        SplittableRandom random = new SplittableRandom(1);
        List<PersistentMap<String, Object>> versions = new ArrayList<>(List.of(PersistentMap.<String, Object>empty()));
        List<Map<String, Object>> expected = new ArrayList<>(List.of(Map.of()));
        for (int i = 0; i < 2_000; i++) {
            // "Aa" and "BB" have the same hash code, so some keys have the same priority.
            String key = (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(40);
            Object value = new Object();
            boolean isPut = random.nextInt(3) > 0;
            PersistentMap<String, Object> map =
                    isPut ? versions.get(i).with(key, value) : versions.get(i).without(key);
            Map<String, Object> plain = new TreeMap<>(expected.get(i));
            plain.compute(key, (_, before) -> isPut ? value : null);
            versions.add(map);
            expected.add(plain);

            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(plain.entrySet()));
            int earlier = Math.max(0, i - random.nextInt(30));
            assertThat(expected.get(earlier)).isEqualTo(versions.get(earlier));
            Set<String> changed = new TreeSet<>(plain.keySet());
            changed.addAll(expected.get(earlier).keySet());
            changed.removeIf(name ->
                    Objects.equals(plain.get(name), expected.get(earlier).get(name)));
            assertThat(map.changedSince(versions.get(earlier))).containsExactlyElementsOf(changed);
        }
    }

    @Test
    void oneChangeAmongManyKeysAddedInOrderTakesFewComparisons() {
        AtomicInteger comparisons = new AtomicInteger();
        PersistentMap<Counted, String> map = PersistentMap.empty();
        for (int i = 0; i < 40_000; i++) {
            map = map.with(new Counted(i, comparisons), "old");
        }
        for (int i = 0; i < 40_000; i += 999) {
            comparisons.set(0);
            assertThat(map.with(new Counted(i, comparisons), "new").changedSince(map))
                    .hasSize(1);
            assertThat(comparisons).hasValueLessThan(120);
        }
    }

    private record Counted(int number, AtomicInteger comparisons) implements Comparable<Counted> {
        @Override
        public int compareTo(Counted other) {
            comparisons.incrementAndGet();
            return Integer.compare(number, other.number);
        }
    }
}
