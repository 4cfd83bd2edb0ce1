package io.drover.engine.history;

import io.drover.model.history.DecidedFailover;
import io.drover.model.history.VmFact;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * All that the coordinators have recorded about one VM. Not thread-safe.
 *
 * <p>An {@link Entry} is a {@link VmFact}, such as a lapse (a time in which the VM did not work) or a failover, with
 * its period and the {@linkplain ShiftIndex.Head piece of history} that states it. The entries are kept in four
 * parallel arrays, where each takes 24 bytes: a tenth of the parsed message.
 */
final class VmHistory {

    /** Numbers the VM in {@link ShiftIndex.Head#members}. */
    private final int number;

    private ShiftIndex.Head[] shifts = {};
    private VmFact[] facts = {};
    private long[] sinceNanos = {};
    private long[] untilNanos = {};
    private int size;
    private SoftReference<CachedTimeline> cache = new SoftReference<>(null);

    /**
     * One statement of a shift.
     *
     * @param fact without its VM and its period, so that entries can share it
     */
    record Entry(ShiftIndex.Head shift, VmFact fact, Instant since, Instant until) {

        /** Whether this makes an earlier entry needless. Each shift repeats the lapses that still last. */
        boolean continues(Entry earlier) {
            return since.equals(earlier.since) && fact.equals(earlier.fact) && !until.isBefore(earlier.until);
        }
    }

    private record CachedTimeline(List<PeriodMap.Part<DownReason>> gaps, VmTimeline timeline) {}

    VmHistory(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    void add(ShiftIndex.Head shift, VmFact fact, Instant since, Instant until) {
        if (size == facts.length) {
            resizeWithRoomToGrow();
        }
        shifts[size] = shift;
        facts[size] = fact;
        sinceNanos[size] = nanos(since);
        untilNanos[size] = nanos(until);
        size++;
        cache.clear();
    }

    private static long nanos(Instant time) {
        return Instant.EPOCH.until(time, ChronoUnit.NANOS);
    }

    private void resizeWithRoomToGrow() {
        int room = size + size / 4 + 4;
        shifts = Arrays.copyOf(shifts, room);
        facts = Arrays.copyOf(facts, room);
        sinceNanos = Arrays.copyOf(sinceNanos, room);
        untilNanos = Arrays.copyOf(untilNanos, room);
    }

    void removeIf(Predicate<ShiftIndex.Head> isDropped) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (!isDropped.test(shifts[i])) {
                shifts[kept] = shifts[i];
                facts[kept] = facts[i];
                sinceNanos[kept] = sinceNanos[i];
                untilNanos[kept] = untilNanos[i];
                kept++;
            }
        }
        if (kept < size) {
            size = kept;
            resizeWithRoomToGrow();
            cache.clear();
        }
    }

    boolean hasFailedOver() {
        return Arrays.stream(facts, 0, size).anyMatch(DecidedFailover.class::isInstance);
    }

    /** Returns the entries in the order of their shifts, and within one shift as they were added. */
    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            entries.add(new Entry(
                    shifts[i],
                    facts[i],
                    Instant.EPOCH.plusNanos(sinceNanos[i]),
                    Instant.EPOCH.plusNanos(untilNanos[i])));
        }
        entries.sort(Comparator.comparing(entry -> entry.shift().since()));
        return entries;
    }

    /** Returns the VM's timeline, which is kept until its entries or the gaps between shifts change. */
    VmTimeline timeline(List<PeriodMap.Part<DownReason>> gaps) {
        CachedTimeline known = cache.get();
        if (known == null || !known.gaps.equals(gaps)) {
            known = new CachedTimeline(gaps, new VmTimeline(entries(), gaps));
            cache = new SoftReference<>(known);
        }
        return known.timeline;
    }
}
