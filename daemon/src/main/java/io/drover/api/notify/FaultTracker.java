package io.drover.api.notify;

import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides which faults a target has yet to hear about. Has no input, output or clock; for one thread. */
final class FaultTracker {
    /** Bounds the messages, what waits for a target that is down, and what is stored. */
    static final int OF_A_KIND_MAX = 50;

    private final Duration after;

    /** Since when each fault has differed from what the target was told. */
    private final Map<String, Instant> differsSince = new HashMap<>();

    /** Stays until it is told, so that a fault that passes while the target is down is not lost. */
    private final Map<String, Fault> waiting = new LinkedHashMap<>();

    /** What to tell now. */
    record News(List<Fault> begun, List<Fault> over) {
        boolean isEmpty() {
            return begun.isEmpty() && over.isEmpty();
        }
    }

    /** Creates a tracker that ignores changes that last less than this. */
    FaultTracker(Duration after) {
        this.after = after;
    }

    /**
     * Takes one look at the cluster.
     *
     * @param delay how much longer than usual a change must last
     * @param isComplete whether a fault that is not seen is really gone
     * @param told the faults that the target takes to be present, by key
     */
    News poll(Instant now, Duration delay, List<Fault> seen, boolean isComplete, Map<String, Fault> told) {
        Map<String, Fault> present = new LinkedHashMap<>();
        seen.forEach(fault -> present.put(fault.key(), fault));
        Map<String, Fault> differing = new LinkedHashMap<>(present);
        if (isComplete) {
            differing.putAll(told);
        }
        differing.keySet().removeIf(key -> present.containsKey(key) && told.containsKey(key));
        differsSince.keySet().retainAll(differing.keySet());
        waiting.keySet().removeAll(told.keySet());
        List<Fault> over = new ArrayList<>();
        differing.forEach((key, fault) -> {
            if (now.isBefore(
                    differsSince.computeIfAbsent(key, first -> now).plus(after).plus(delay))) {
                return;
            }
            if (told.containsKey(key)) {
                over.add(fault);
            } else if (count(fault.kind(), told) + count(fault.kind(), waiting) < OF_A_KIND_MAX) {
                waiting.put(key, fault);
            }
        });
        return new News(List.copyOf(waiting.values()), over);
    }

    private static long count(FaultKind kind, Map<String, Fault> faults) {
        return faults.values().stream().filter(fault -> fault.kind() == kind).count();
    }

    /** Starts the wait anew for faults that have been told. */
    void told(News news) {
        Stream.concat(news.begun().stream(), news.over().stream()).forEach(fault -> differsSince.remove(fault.key()));
    }

    /** Forgets everything, because another agent tells the target. */
    void clear() {
        differsSince.clear();
        waiting.clear();
    }
}
