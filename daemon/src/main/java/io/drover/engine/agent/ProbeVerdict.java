package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The combined result of a probe's checks. Immutable: each check yields the next verdict.
 *
 * <ul>
 *   <li>The verdict worsens when {@code failures} of the last {@code window} checks are worse than it. It drops to the
 *       worst level reached by that many checks.
 *   <li>It improves when every check during {@code holdOff} is better than it. It rises to the worst level among those
 *       checks, and the hold-off restarts. A check without an answer is not better than anything.
 *   <li>Otherwise it stays the same, so a flapping probe moves no VMs.
 * </ul> An unchecked probe counts as healthy, so that a restarted agent does not evacuate its node.
 */
public final class ProbeVerdict {
    private final Rule rule;
    private final ProbeStatus status;

    /** Levels of the most recent checks, oldest first. Cleared when the verdict improves. */
    private final List<HealthLevel> recent;

    /** The current streak of checks that are better than the verdict. */
    private final Optional<BetterRun> better;

    private ProbeVerdict(Rule rule, ProbeStatus status, List<HealthLevel> recent, Optional<BetterRun> better) {
        this.rule = rule;
        this.status = status;
        this.recent = List.copyOf(recent);
        this.better = better;
    }

    /**
     * The thresholds for changing a verdict.
     *
     * @param failures how many checks must agree on a worse level; 1 to {@code window}
     * @param window how many recent checks count
     * @param holdOff how long every check must be better, measured from the first to the last; not negative. With zero,
     *     one better check is enough
     */
    public record Rule(int failures, int window, Duration holdOff) {
        /**
         * Validates the thresholds.
         *
         * @throws IllegalArgumentException if one is out of range
         */
        public Rule {
            if (failures < 1 || failures > window) {
                throw new IllegalArgumentException(
                        "failures: " + failures + " (expected: 1 to window, " + window + ")");
            }
            if (holdOff.isNegative()) {
                throw new IllegalArgumentException("holdOff: " + holdOff + " (expected: >= PT0S)");
            }
        }
    }

    /**
     * Consecutive checks that were all better than the verdict.
     *
     * @param since the time of the first
     * @param worst the worst level among them
     * @param evidence from the latest check at that level
     */
    private record BetterRun(Instant since, HealthLevel worst, String evidence) {
        BetterRun and(HealthLevel observed, String newEvidence, Instant at) {
            // A clock that was set back must not make the run look longer than it is.
            Instant begin = TimeOrder.earlier(at, since);
            return observed.compareTo(worst) >= 0
                    ? new BetterRun(begin, observed, newEvidence)
                    : new BetterRun(begin, worst, evidence);
        }
    }

    /** Returns the verdict for a probe that has not been checked yet. */
    public static ProbeVerdict unchecked(String probe, Rule rule, Instant at) {
        ProbeStatus status =
                new ProbeStatus(probe, HealthLevel.HEALTHY, "not checked yet", at, ProbeStatus.Finding.UNCHECKED);
        return new ProbeVerdict(rule, status, List.of(), Optional.empty());
    }

    public ProbeStatus status() {
        return status;
    }

    /** How much of what a check asks has been answered. */
    public enum Answered {
        ALL,
        SOME,
        NONE
    }

    /** Returns the verdict after one more check that was answered. */
    public ProbeVerdict observe(HealthLevel observed, String evidence, Instant at) {
        return observe(observed, evidence, Answered.ALL, at);
    }

    /**
     * Returns the verdict after one more check.
     *
     * @param evidence a description of what the check found
     * @param at when the check ended, on the node's clock
     */
    public ProbeVerdict observe(HealthLevel observed, String evidence, Answered answered, Instant at) {
        ProbeVerdict next = answered == Answered.NONE && observed.compareTo(status.level()) < 0
                ? new ProbeVerdict(rule, status, recent, Optional.empty())
                : weigh(observed, evidence, at);
        return answered == Answered.ALL && observed.compareTo(next.status.level()) <= 0
                ? next
                : new ProbeVerdict(rule, next.status.unchecked(), next.recent, next.better);
    }

    private ProbeVerdict weigh(HealthLevel observed, String evidence, Instant at) {
        List<HealthLevel> seen = lookBack(observed);
        HealthLevel agreed = agreed(seen);
        if (agreed.compareTo(status.level()) > 0) {
            return new ProbeVerdict(rule, changed(agreed, evidence, at), seen, Optional.empty());
        }
        if (observed.compareTo(status.level()) >= 0) {
            return new ProbeVerdict(rule, refreshed(observed, evidence), seen, Optional.empty());
        }
        BetterRun run = better.map(earlier -> earlier.and(observed, evidence, at))
                .orElseGet(() -> new BetterRun(at, observed, evidence));
        if (Duration.between(run.since(), at).compareTo(rule.holdOff()) < 0) {
            return new ProbeVerdict(rule, status, seen, Optional.of(run));
        }
        // The checks that led to the old verdict must not lead to it a second time.
        return new ProbeVerdict(rule, changed(run.worst(), run.evidence(), at), List.of(), Optional.empty());
    }

    private List<HealthLevel> lookBack(HealthLevel observed) {
        List<HealthLevel> seen = new ArrayList<>(recent);
        seen.add(observed);
        return seen.subList(Math.max(0, seen.size() - rule.window()), seen.size());
    }

    /** Returns the worst level that at least {@code failures} of the checks reach. */
    private HealthLevel agreed(List<HealthLevel> seen) {
        return seen.stream()
                .sorted(Comparator.reverseOrder())
                .skip(rule.failures() - 1L)
                .findFirst()
                .orElse(HealthLevel.HEALTHY);
    }

    private ProbeStatus changed(HealthLevel level, String evidence, Instant at) {
        return new ProbeStatus(status.name(), level, evidence, at);
    }

    /** Keeps the level, and updates the evidence if the latest check is at that level. */
    private ProbeStatus refreshed(HealthLevel observed, String evidence) {
        return observed == status.level()
                ? new ProbeStatus(status.name(), status.level(), evidence, status.since())
                : status;
    }
}
