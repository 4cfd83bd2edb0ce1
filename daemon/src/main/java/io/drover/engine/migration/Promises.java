package io.drover.engine.migration;

import io.drover.model.VmId;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Memory and slots that a target reserves for incoming guests. Immutable. Times are monotonic, from any fixed origin.
 */
public record Promises(SortedMap<VmId, Promise> byVm) {
    /** No reservations. */
    public static final Promises NONE = new Promises(new TreeMap<>());

    /**
     * One reservation.
     *
     * @param memory in bytes
     * @param expiry how long it lasts without renewal
     * @param endsAt when it expires
     */
    public record Promise(long memory, Duration expiry, Duration endsAt) {}

    public Promises {
        byVm = Collections.unmodifiableSortedMap(new TreeMap<>(byVm));
    }

    /** Returns a copy with a reservation added. */
    public Promises with(VmId vm, long memory, Duration expiry, Duration now) {
        SortedMap<VmId, Promise> next = new TreeMap<>(byVm);
        next.put(vm, new Promise(memory, expiry, now.plus(expiry)));
        return new Promises(next);
    }

    /** Returns a copy with a reservation renewed from now; unchanged if it is missing or has expired. */
    public Promises renewed(VmId vm, Duration now) {
        return Optional.ofNullable(expired(now).byVm.get(vm))
                .map(promise -> with(vm, promise.memory(), promise.expiry(), now))
                .orElse(this);
    }

    public Promises without(VmId vm) {
        SortedMap<VmId, Promise> next = new TreeMap<>(byVm);
        next.remove(vm);
        return new Promises(next);
    }

    /** Returns a copy without the expired reservations. */
    public Promises expired(Duration now) {
        SortedMap<VmId, Promise> next = new TreeMap<>(byVm);
        next.values().removeIf(promise -> promise.endsAt().compareTo(now) <= 0);
        return next.size() == byVm.size() ? this : new Promises(next);
    }

    /**
     * Returns the bytes reserved but not yet in use.
     *
     * @param taken the bytes each guest already uses here, which are subtracted from an incoming guest's reservation so
     *     that its memory is not counted twice
     */
    public long outstanding(Map<VmId, Long> taken) {
        return byVm.entrySet().stream()
                .mapToLong(entry -> Math.max(0, entry.getValue().memory() - taken.getOrDefault(entry.getKey(), 0L)))
                .sum();
    }
}
