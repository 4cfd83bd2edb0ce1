package io.drover.model.update;

import io.drover.model.NodeId;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * When each host was last updated, how its last turn went, and which update it has missed since. Immutable.
 *
 * @param hosts sorted by name; has no entry for a host of which nothing is known
 * @param windowsCheckedAt the maintenance windows that closed up to this time are accounted for; empty until the
 *     coordinator has seen the current window
 */
public record UpdateHistory(Map<NodeId, Entry> hosts, Optional<Instant> windowsCheckedAt) {
    public static final UpdateHistory NONE = new UpdateHistory(Map.of(), Optional.empty());

    /** In characters. The history is part of the settings, which every agent reads. */
    private static final int REASON_MAX = 200;

    /** One host's last successful update, the latest that it has missed since, and its current or last turn. */
    public record Entry(Optional<Instant> updatedAt, Optional<Miss> missed, Optional<TurnReport> turn) {
        private static final Entry UNKNOWN = new Entry(Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns the missed update, unless an operator has dismissed it. */
        public Optional<Miss> unresolved() {
            return missed.filter(miss -> !miss.isDismissed());
        }

        /** Whether the host has an update that only its reboot will complete. */
        public boolean needsReboot() {
            return turn.filter(last -> !last.isDone())
                    .flatMap(TurnReport::rebootPendingIn)
                    .isPresent();
        }

        /** Whether the update command has succeeded in the turn that ended with this miss. */
        public boolean wasAppliedIn(Miss miss) {
            return turn.filter(last -> last.isApplied() && last.endedAt().equals(Optional.of(miss.at())))
                    .isPresent();
        }

        /** Whether an update succeeded or was missed at this time or later. */
        public boolean hasResultSince(Instant time) {
            return missed.map(Miss::at)
                    .or(() -> updatedAt)
                    .filter(at -> !at.isBefore(time))
                    .isPresent();
        }
    }

    /**
     * An update that failed, was skipped, or did not happen in its window.
     *
     * @param isInstalled whether the host has the update and is in service, although it did not work again
     */
    public record Miss(Instant at, String why, boolean isDismissed, boolean isInstalled) {}

    public UpdateHistory {
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }

    public Entry of(NodeId host) {
        return hosts.getOrDefault(host, Entry.UNKNOWN);
    }

    /** Adds the results of the hosts that a run has finished between two of its revisions. */
    public UpdateHistory withResults(RollingUpdate before, RollingUpdate after, Instant now) {
        UpdateHistory next = this;
        for (NodeId host : before.pending()) {
            RollingUpdate.Setback setback = after.failed().get(host);
            if (setback != null) {
                next = next.withMiss(host, now, setback.why()).withTurnEnded(host, now, false);
            } else if (after.done().contains(host)) {
                next = next.with(host, new Entry(Optional.of(now), Optional.empty(), of(host).turn()))
                        .withTurnEnded(host, now, true);
            }
        }
        return after.pending().isEmpty() || after.isBeforeCommand()
                ? next
                : next.turnOf(after.current())
                        .map(turn -> turn.withIsTouched(true))
                        .map(next::withTurn)
                        .orElse(next);
    }

    /** Returns the host's turn, if it lasts. */
    public Optional<TurnReport> turnOf(NodeId host) {
        return of(host).turn().filter(turn -> turn.endedAt().isEmpty());
    }

    /**
     * Returns the report with which a host's next turn begins. A patch from an unsuccessful turn is still to be judged
     * against the start before it, until a person dismisses that turn.
     */
    public TurnReport nextTurn(NodeId host, long run, Instant now) {
        TurnReport fresh = TurnReport.begun(host, run, now).withIsTouched(isSuspect(host));
        return of(host).turn()
                .filter(last -> last.isTouched() && !last.isDone())
                .map(last -> fresh.withIsTouched(true)
                        .withInstalled(last.installed())
                        .withBefore(last.before().filter(start -> last.hasStartedBefore())))
                .orElse(fresh);
    }

    /** Returns the ended turns of a run's hosts, as far as they are on record. */
    public List<TurnReport> turnsOf(RollingUpdate run) {
        return Stream.concat(run.done().stream(), run.failed().keySet().stream())
                .flatMap(host -> of(host).turn().filter(turn -> turn.endedAt().isPresent()).stream())
                .toList();
    }

    /** Stores the turn that lasts. */
    public UpdateHistory withTurn(TurnReport turn) {
        Entry entry = of(turn.node());
        return with(turn.node(), new Entry(entry.updatedAt(), entry.missed(), Optional.of(turn)));
    }

    /** Ends each turn that still lasts, except this host's. */
    public UpdateHistory withTurnsBrokenOff(Optional<NodeId> current, Instant now) {
        UpdateHistory next = this;
        for (NodeId host : hosts.keySet()) {
            next = current.equals(Optional.of(host)) ? next : next.withTurnEnded(host, now, false);
        }
        return next;
    }

    private UpdateHistory withTurnEnded(NodeId host, Instant now, boolean hasSucceeded) {
        return turnOf(host).map(turn -> withTurn(turn.ended(now, hasSucceeded))).orElse(this);
    }

    /** A missed window does not replace the evidence of a bad patch. */
    public UpdateHistory withMiss(NodeId host, Instant at, String why) {
        return isSuspect(host) ? this : with(host, new Miss(at, Summaries.cut(why, REASON_MAX), false, false));
    }

    /** Notes an update that has succeeded after its turn. Nobody has checked the host since, so a suspect stays one. */
    public UpdateHistory withLateSuccess(NodeId host, Instant at) {
        Entry entry = of(host);
        return with(host, new Entry(Optional.of(at), entry.missed().filter(miss -> isSuspect(host)), entry.turn()));
    }

    /** Notes that the host has the update that it has just failed in. */
    public UpdateHistory withInstalled(NodeId host) {
        return of(host).missed()
                .map(miss -> with(host, new Miss(miss.at(), miss.why(), false, true)))
                .orElse(this);
    }

    /** Returns the hosts that may have a bad patch, and that nobody has dealt with. */
    public List<NodeId> suspectHosts() {
        return hosts.keySet().stream().filter(this::isSuspect).toList();
    }

    private boolean isSuspect(NodeId host) {
        return of(host).unresolved().filter(Miss::isInstalled).isPresent();
    }

    /** Dismisses the host's missed update, if it has one. */
    public UpdateHistory withDismissed(NodeId host) {
        Entry entry = of(host);
        return entry.missed()
                .map(miss -> with(
                        host,
                        new Entry(
                                entry.updatedAt(),
                                Optional.of(new Miss(miss.at(), miss.why(), true, miss.isInstalled())),
                                entry.turn()
                                        .map(turn ->
                                                turn.withIsDone(turn.endedAt().isPresent())))))
                .orElse(this);
    }

    public UpdateHistory withWindowsCheckedAt(Optional<Instant> at) {
        return new UpdateHistory(hosts, at);
    }

    /** Forgets the hosts that match. */
    public UpdateHistory without(Predicate<NodeId> isGone) {
        Map<NodeId, Entry> kept = new TreeMap<>(hosts);
        return kept.keySet().removeIf(isGone) ? new UpdateHistory(kept, windowsCheckedAt) : this;
    }

    private UpdateHistory with(NodeId host, Miss miss) {
        return with(host, new Entry(of(host).updatedAt(), Optional.of(miss), of(host).turn()));
    }

    private UpdateHistory with(NodeId host, Entry entry) {
        Map<NodeId, Entry> all = new TreeMap<>(hosts);
        all.put(host, entry);
        return new UpdateHistory(all, windowsCheckedAt);
    }
}
