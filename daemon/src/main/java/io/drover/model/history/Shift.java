package io.drover.model.history;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A time in which one coordinator has polled all VMs without a break. A VM worked whenever it has no lapse.
 *
 * @param since identifies it. Of two copies, the one that lasts longer is the newer
 * @param confirmedUntil the rest counts as unseen, unless another shift continues this one
 * @param members the cluster's VMs when it began; present after a gap, and once a day
 * @param added when VMs were added. No name is also in {@code removed}
 * @param tracksRemovals false up to release 0.4.0
 * @param logged what hosts have reported about earlier times
 */
public record Shift(
        Instant since,
        Instant until,
        Instant confirmedUntil,
        Optional<List<String>> members,
        Map<String, Instant> added,
        Map<String, Instant> removed,
        boolean tracksRemovals,
        List<Lapse> lapses,
        HostLog logged,
        List<DecidedFailover> failovers) {
    public Shift {
        members = members.map(List::copyOf);
        added = Collections.unmodifiableSortedMap(new TreeMap<>(added));
        removed = Collections.unmodifiableSortedMap(new TreeMap<>(removed));
        lapses = List.copyOf(lapses);
        failovers = List.copyOf(failovers);
    }

    /** Creates a shift without length, which confirms nothing and only brings the hosts' logs. */
    public static Shift ofLogs(HostLog logs, Instant at) {
        return new Shift(
                at, at, Instant.EPOCH, Optional.empty(), Map.of(), Map.of(), false, List.of(), logs, List.of());
    }
}
