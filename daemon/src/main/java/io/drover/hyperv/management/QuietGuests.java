package io.drover.hyperv.management;

import io.drover.model.vm.Vitals;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Tells whether the guests that have lost their heartbeat still use their disks, as one does that has booted into a
 * system without the integration services. Guests go by their identifiers. Thread-safe.
 */
final class QuietGuests {
    /** Counts that are closer together do not show that the disks are idle. */
    private static final Duration IDLE = Duration.ofSeconds(3);

    /** A guest that has been seen at work may rest for this long. vSphere waits as long. */
    private static final Duration REST = Duration.ofMinutes(2);

    /** How long a count holds, and how long the first may take. Counts come about every ten seconds. */
    private static final Duration KEPT = Duration.ofSeconds(35);

    private final LongSupplier nanoTime;
    private final Map<String, Use> uses = new HashMap<>();

    /** What the counts of one guest have shown. */
    private static final class Use {
        private OptionalLong requests = OptionalLong.empty();
        private long idleFrom;
        private long knownAt;
        private Vitals vitals = Vitals.UNKNOWN;

        Use(long now) {
            knownAt = now;
        }
    }

    QuietGuests(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns a guest's vitals, given what its heartbeat alone says. */
    synchronized Vitals judge(String guest, Vitals byHeartbeat) {
        if (byHeartbeat != Vitals.SILENT) {
            uses.remove(guest);
            return byHeartbeat;
        }
        long now = nanoTime.getAsLong();
        Use use = uses.computeIfAbsent(guest, _ -> new Use(now));
        return now - use.knownAt > KEPT.toNanos() ? Vitals.DOUBTFUL : use.vitals;
    }

    /** Forgets the guests that have left the host, and returns whether any of the others is to be counted. */
    synchronized boolean areAnyAmong(Set<String> present) {
        uses.keySet().retainAll(present);
        return !uses.isEmpty();
    }

    /** Notes how many requests a guest's disks have had; empty if the host does not tell. */
    synchronized void counted(String guest, OptionalLong requests) {
        Use use = uses.get(guest);
        if (use == null) {
            return;
        }
        long now = nanoTime.getAsLong();
        if (requests.isEmpty()) {
            use.vitals = use.vitals == Vitals.SILENT ? Vitals.DOUBTFUL : use.vitals;
            return;
        }
        if (!requests.equals(use.requests)) {
            use.idleFrom = now + (use.requests.isEmpty() ? IDLE : REST).toNanos();
            use.requests = requests;
        }
        use.knownAt = now;
        use.vitals = now - use.idleFrom >= 0 ? Vitals.SILENT : Vitals.UNKNOWN;
    }
}
