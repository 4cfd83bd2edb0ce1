package io.drover.sim.checks;

import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.sim.checks.WindowsHazards.Hazard;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status blames a signal of a Windows cluster only for a fault that it has, or had a moment ago. The repairs of a good
 * rolling update are none. Times are in nanoseconds.
 */
final class WindowsAlarmsAreTrue extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_EVERY = 10 * SECOND;

    /** A minute between two readings, and the skips of idle time. */
    private static final long READ_WITHIN = 100 * SECOND;

    /** A lack of redundancy that lasts longer may be a problem, whatever its cause. */
    private static final long PLANNED_AT_MOST = 3600 * SECOND;

    private static final Set<Cause> OF_SIGNALS = Stream.concat(
                    Stream.of(Cause.SIGNAL_UNREADABLE),
                    Stream.of(Hazard.values()).flatMap(hazard -> hazard.causes().stream()))
            .collect(Collectors.toUnmodifiableSet());

    private final WindowsHazards hazards;
    private final Checks.Status status;
    private final Map<Cause, Long> trueAt = new EnumMap<>(Cause.class);
    private long wholeAt;
    private long followedAt;
    private long lookedAt;

    WindowsAlarmsAreTrue(SimCluster cluster, Checks.Status status, Judgements judgements) {
        super("Windows alarms are true", cluster, judgements);
        this.hazards = new WindowsHazards(cluster);
        this.status = status;
    }

    @Override
    void poll(long now) {
        if (now - followedAt >= SECOND) {
            followedAt = now;
            follow(now);
        }
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            judges();
            problems().stream()
                    .filter(problem -> OF_SIGNALS.contains(problem.cause()) && !wasTrue(problem.cause()))
                    .findFirst()
                    .ifPresent(problem -> broken("the status says: " + problem.text()));
        }
    }

    private void follow(long now) {
        wholeAt = hazards.holds(Hazard.NO_REDUNDANCY) ? wholeAt : now;
        boolean isPlanned = cluster.updates().firstFaultAt() > now
                && !cluster.world().windows().storage().hasOtherRepair()
                && now - wholeAt < PLANNED_AT_MOST;
        Stream.of(Hazard.values())
                .filter(hazard -> hazards.holds(hazard) && !(hazard == Hazard.NO_REDUNDANCY && isPlanned))
                .forEach(hazard -> hazard.causes().forEach(cause -> trueAt.put(cause, now)));
        SimWindowsCluster windows = cluster.world().windows();
        if (hazards.hasFailingQuery()
                || hazards.slowness() > 0
                || windows.nodes().stream().noneMatch(windows::answersOn)) {
            trueAt.put(Cause.SIGNAL_UNREADABLE, now);
        }
    }

    private boolean wasTrue(Cause cause) {
        Long at = trueAt.get(cause);
        return at != null && lookedAt - at < READ_WITHIN + hazards.slowness();
    }

    private List<Fault> problems() {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .map(view -> status.problems(view, vm -> Optional.empty()))
                .orElse(List.of());
    }
}
