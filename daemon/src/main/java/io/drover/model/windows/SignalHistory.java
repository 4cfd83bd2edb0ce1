package io.drover.model.windows;

import io.drover.model.settings.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows one host's readings of one signal. All times are those at which readings began. Not thread-safe. */
public final class SignalHistory {
    /** A repair is not listed at once when a node's disks return. */
    public static final Duration SETTLED_AFTER = Duration.ofSeconds(30);

    /** How long a node's disks and interfaces may take to follow it back into service. */
    public static final Duration RETURNING = Duration.ofMinutes(5);

    /** Windows counts a dead node as up for 20 s by default, and then the poll has to show it. Its parts fail at once. */
    private static final Duration MISSED_AFTER = Duration.ofSeconds(30);

    public static final Duration UNREADABLE_AFTER = Duration.ofMinutes(10);
    public static final Duration STALLED_AFTER = Duration.ofHours(1);

    private final Map<Finding, Instant> seenSince = new HashMap<>();
    private final Set<Finding> lasting = new HashSet<>();
    private Optional<Instant> unknownSince = Optional.empty();
    private Optional<Whole> whole = Optional.empty();
    private Optional<Damage> damage = Optional.empty();
    private final Set<String> networksSeenUp = new HashSet<>();
    private Instant repairSeenAt = Instant.MIN;

    /** The storage has been seen to recover from whatever it missed before this time. */
    private Instant provenUntil = Instant.MIN;

    /**
     * When the host last saw a node of its cluster paused, and when paused or out.
     *
     * @param pausedAt {@link Instant#MIN} if it never has; the others likewise
     * @param secondOutAt when a node was out while another was paused or out too
     */
    public record Absences(Instant pausedAt, Instant awayAt, Instant secondOutAt) {
        public static final Absences NONE = new Absences(Instant.MIN, Instant.MIN, Instant.MIN);

        /** Returns them as they are after the host has seen these nodes. */
        public Absences after(List<WindowsCluster.Node> nodes, Instant now) {
            List<WindowsNodeState> away = nodes.stream()
                    .map(WindowsCluster.Node::state)
                    .filter(state -> state != WindowsNodeState.UP)
                    .toList();
            return new Absences(
                    away.stream().anyMatch(WindowsNodeState::isPaused) ? now : pausedAt,
                    away.isEmpty() ? awayAt : now,
                    away.size() > 1 && away.stream().anyMatch(WindowsNodeState::isOut) ? now : secondOutAt);
        }
    }

    /** A state that an absent node also causes is followed for each part, so that its parts inherit no other's fault. */
    private record Finding(PartState state, String part) {
        static Finding of(ObservedPart part) {
            return new Finding(part.state(), part.state().comesWithAbsentNode() ? part.name() : "");
        }
    }

    private record Whole(Instant since, String occasion) {}

    /** The storage lacks redundancy. The bytes are those that its repairs had processed when that last changed. */
    private record Damage(boolean isAfterPause, long bytes, Instant advancedAt) {}

    /** Adds a reading, and returns what the host reports from now on. */
    public SignalReport add(SignalReading reading, Instant begunAt, String occasion, Absences absences) {
        if (reading.signal() == Signal.STORAGE) {
            followStorage(reading, begunAt, occasion, isRecent(absences.pausedAt(), begunAt));
        }
        followStates(reading, begunAt, isRecent(absences.awayAt(), begunAt));
        unknownSince = reading.isComplete() ? Optional.empty() : unknownSince.or(() -> Optional.of(begunAt));
        Set<PartState> states = lasting.stream().map(Finding::state).collect(Collectors.toSet());
        return new SignalReport(withFormerNetworks(reading), occasion, states, course(begunAt, absences));
    }

    /** Adds which of the partitioned networks have been up. */
    private SignalReading withFormerNetworks(SignalReading reading) {
        List<ObservedPart> former = new ArrayList<>();
        for (ObservedPart part : reading.parts()) {
            if (part.state() == PartState.NETWORK_UP) {
                networksSeenUp.add(part.name());
            } else if (part.state() == PartState.NETWORK_PARTITIONED && networksSeenUp.contains(part.name())) {
                former.add(ObservedPart.of(PartState.NETWORK_WAS_UP, part.name()));
            }
        }
        return former.isEmpty()
                ? reading
                : new SignalReading(
                        reading.signal(),
                        Stream.concat(reading.parts().stream(), former.stream()).toList(),
                        reading.trouble());
    }

    /** Returns what a host would report if this reading, and these states of the nodes, had lasted for some minutes. */
    public static SignalReport ifItLasted(SignalReading reading, List<WindowsCluster.Node> nodes) {
        SignalHistory history = new SignalHistory();
        Instant later = Instant.EPOCH.plus(RETURNING).plusSeconds(1);
        var _ = history.add(reading, Instant.EPOCH, "", Absences.NONE.after(nodes, Instant.EPOCH));
        return history.add(reading, later, "", Absences.NONE.after(nodes, later));
    }

    /** Returns whether the last reading saw something new, of which the next ones would make a problem. */
    public boolean awaitsConfirmation(Instant lastBegunAt) {
        return seenSince.entrySet().stream()
                .anyMatch(seen -> !lasting.contains(seen.getKey())
                        && !lastBegunAt.isAfter(seen.getValue().plus(MISSED_AFTER)));
    }

    private void followStates(SignalReading reading, Instant now, boolean isNodeAway) {
        Set<Finding> findings = reading.parts().stream()
                .filter(part -> !part.state().isRemark())
                .map(Finding::of)
                .collect(Collectors.toSet());
        // A failed query does not show that a fault has passed.
        if (reading.isComplete()) {
            seenSince.keySet().retainAll(findings);
            lasting.retainAll(findings);
        }
        for (Finding finding : findings) {
            if (isNodeAway && finding.state().comesWithAbsentNode()) {
                seenSince.remove(finding);
                continue;
            }
            Instant since = seenSince.computeIfAbsent(finding, _ -> now);
            if (now.isAfter(since.plus(patience(finding.state())))) {
                lasting.add(finding);
            }
        }
    }

    private static Duration patience(PartState state) {
        if (state == PartState.POOL_DISK_IN_MAINTENANCE) {
            return RETURNING;
        }
        return state.comesWithAbsentNode() ? MISSED_AFTER : Duration.ZERO;
    }

    private void followStorage(SignalReading reading, Instant now, String occasion, boolean isNodePaused) {
        List<ObservedPart> damaged = reading.parts().stream()
                .filter(part -> part.state().lacksRedundancy())
                .toList();
        whole = damaged.isEmpty() && reading.isComplete()
                ? whole.filter(known -> known.occasion().equals(occasion))
                        .or(() -> Optional.of(new Whole(now, occasion)))
                : Optional.empty();
        if (damaged.stream().anyMatch(part -> part.state() == PartState.REPAIR_RUNNING)) {
            repairSeenAt = now;
        } else if (reading.isComplete()) {
            provenUntil = damaged.isEmpty() ? now : Collections.max(List.of(provenUntil, repairSeenAt));
        }
        if (!damaged.isEmpty()) {
            long bytes = damaged.stream().mapToLong(ObservedPart::usedBytes).sum();
            Damage before = damage.orElse(new Damage(isNodePaused, bytes, now));
            // The first reading may be ahead of the poll that shows the pause.
            boolean wasConfirmed = lasting.stream().map(Finding::state).anyMatch(PartState::lacksRedundancy);
            boolean isAfterPause = before.isAfterPause() || (isNodePaused && !wasConfirmed);
            Instant advancedAt = before.bytes() == bytes ? before.advancedAt() : now;
            damage = Optional.of(new Damage(isAfterPause, bytes, advancedAt));
        } else if (reading.isComplete()) {
            damage = Optional.empty();
        }
    }

    private SignalReport.Course course(Instant now, Absences absences) {
        if (hasLasted(unknownSince, UNREADABLE_AFTER, now)) {
            return SignalReport.Course.UNREADABLE;
        } else if (hasLasted(damage.map(Damage::advancedAt), STALLED_AFTER, now)) {
            return SignalReport.Course.STALLED;
        } else if (damage.filter(Damage::isAfterPause).isPresent()) {
            return absences.secondOutAt().isAfter(provenUntil)
                    ? SignalReport.Course.AFTER_ABSENCE
                    : SignalReport.Course.AFTER_PAUSE;
        }
        return hasLasted(whole.map(Whole::since), SETTLED_AFTER, now)
                ? SignalReport.Course.SETTLED
                : SignalReport.Course.CHANGING;
    }

    private static boolean hasLasted(Optional<Instant> since, Duration time, Instant now) {
        return since.filter(begin -> !now.isBefore(begin.plus(time))).isPresent();
    }

    private static boolean isRecent(Instant time, Instant now) {
        return time.plus(RETURNING).isAfter(now);
    }
}
