package io.drover.sim.hyperv.wire;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The open enumerations. Not thread-safe. */
final class Enumerations {
    /** A context expires after being idle this long. */
    static final Duration IDLE_MAX = Duration.ofSeconds(60);

    private static final int OPEN_MAX = 1000;

    private final InstantSource clock;
    private final Map<String, Open> open = new LinkedHashMap<>();

    private static final class Open {
        private final Deque<String> items;
        private final Instant readyAt;
        private Instant expiresAt;

        Open(List<String> items, Instant readyAt) {
            this.items = new ArrayDeque<>(items);
            this.readyAt = readyAt;
            this.expiresAt = readyAt.plus(IDLE_MAX);
        }
    }

    Enumerations(InstantSource clock) {
        this.clock = clock;
    }

    /** Opens an enumeration whose items are ready after that time, and returns its context. */
    String begin(List<String> items, Duration wait) {
        expire();
        if (open.size() >= OPEN_MAX) {
            throw new WsmanFault("w:QuotaLimit", false, 2150859173L, 0, "Too many enumerations are open.");
        }
        String context = "uuid:" + UUID.randomUUID();
        open.put(context, new Open(items, clock.instant().plus(wait)));
        return context;
    }

    /** Returns the remaining items for the caller to consume; empty if the context is unknown or expired. */
    Optional<Deque<String>> find(String context) {
        expire();
        Optional<Open> found = Optional.ofNullable(open.get(context));
        found.ifPresent(each -> each.expiresAt = clock.instant().plus(IDLE_MAX));
        return found.map(each -> each.items);
    }

    Duration untilReady(String context) {
        return Optional.ofNullable(open.get(context))
                .map(each -> Duration.between(clock.instant(), each.readyAt))
                .filter(wait -> !wait.isNegative())
                .orElse(Duration.ZERO);
    }

    void end(String context) {
        open.remove(context);
    }

    void endAll() {
        open.clear();
    }

    private void expire() {
        Iterator<Open> each = open.values().iterator();
        while (each.hasNext()) {
            if (!clock.instant().isBefore(each.next().expiresAt)) {
                each.remove();
            }
        }
    }
}
