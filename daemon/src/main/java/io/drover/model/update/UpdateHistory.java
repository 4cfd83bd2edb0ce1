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

    /** The earlier turns of all hosts together. */
    private static final int EARLIER_TURNS = 48;

    private static final int EARLIER_TITLES = 10;

    /**
     * One host's last successful update, the latest that it has missed since, and its current or last turn.
     *
     * @param earlierTurns those that have run the update command, the latest first
     */
    public record Entry(
            Optional<Instant> updatedAt,
            Optional<Miss> missed,
            Optional<TurnReport> turn,
            List<TurnReport> earlierTurns) {
        private static final Entry UNKNOWN = new Entry(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

        public Entry {
            earlierTurns = List.copyOf(earlierTurns);
        }

        /** Returns the host's turn while the host may have a patch that Drover has not seen work. */
        public Optional<TurnReport> unproven() {
            return turn.filter(TurnReport::isUnproven);
        }

        private Entry with(Optional<Miss> miss) {
            return new Entry(updatedAt, miss, turn, earlierTurns);
        }

        private Entry with(TurnReport report) {
            return new Entry(updatedAt, missed, Optional.of(report), earlierTurns);
        }

        /** A host that had nothing to install keeps the time of its last update. */
        private Entry succeeded(Instant at) {
            boolean isUnchanged = turn.filter(TurnReport::hadNothingToInstall).isPresent();
            return new Entry(isUnchanged ? updatedAt : Optional.of(at), Optional.empty(), turn, earlierTurns);
        }

        /** Returns the missed update, unless an operator has dismissed it. */
        public Optional<Miss> unresolved() {
            return missed.filter(miss -> !miss.isDismissed());
        }

        /** Whether the host has an update that only its reboot will complete. */
        public boolean needsReboot() {
            return turn.filter(last -> !last.isDone() && last.isApplied())
                    .flatMap(TurnReport::rebootPendingIn)
                    .isPresent();
        }

        /** Whether an update succeeded or was missed at this time or later. */
        public boolean hasResultSince(Instant time) {
            return missed.map(Miss::at)
                    .or(() -> turn.filter(TurnReport::isDone)
                            .flatMap(TurnReport::endedAt)
                            .filter(at -> !at.isBefore(time)))
                    .or(() -> updatedAt)
                    .filter(at -> !at.isBefore(time))
                    .isPresent();
        }
    }

    /** An update that failed, was skipped, or did not happen in its window. */
    public record Miss(Instant at, String why, boolean isDismissed) {}

    public UpdateHistory {
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }

    public Entry of(NodeId host) {
        return hosts.getOrDefault(host, Entry.UNKNOWN);
    }

    /**
     * Adds what has happened between two revisions of a run: the results of the hosts that it has finished, and that a
     * host whose update command it permits is unproven.
     */
    public UpdateHistory withResults(RollingUpdate before, RollingUpdate after, Instant now) {
        UpdateHistory next = this;
        for (NodeId host : before.pending()) {
            RollingUpdate.Setback setback = after.failed().get(host);
            if (setback != null) {
                next = next.withSetback(host, setback, now).withTurnEnded(host, now, false);
            } else if (after.done().contains(host)) {
                next = next.with(host, of(host).succeeded(now)).withTurnEnded(host, now, true);
            }
        }
        if (!after.permitsCommandSince(before)) {
            return next;
        }
        NodeId host = after.current();
        return next.withTurn(
                next.turnOf(host).orElseGet(() -> nextTurn(host, 0, now)).permitted());
    }

    /** A host that fails although its trials have passed has failed by its VMs, so those trials must not prove it later. */
    private UpdateHistory withSetback(NodeId host, RollingUpdate.Setback setback, Instant now) {
        Entry entry = of(host).with(Optional.of(new Miss(now, Summaries.cut(setback.why(), REASON_MAX), false)));
        return with(
                host,
                turnOf(host)
                        .filter(turn -> turn.hasPassed() && setback.kind() == RollingUpdate.Setback.Kind.FAILED)
                        .map(turn -> entry.with(turn.failed(Optional.of(setback.why()))))
                        .orElse(entry));
    }

    /** Returns the host's turn, if it lasts. */
    public Optional<TurnReport> turnOf(NodeId host) {
        return of(host).turn().filter(turn -> turn.endedAt().isEmpty());
    }

    /** Returns the report with which a host's next turn begins. An unproven host stays so. */
    public TurnReport nextTurn(NodeId host, long run, Instant now) {
        TurnReport fresh = TurnReport.begun(host, run, now);
        return of(host).unproven()
                .map(last -> fresh.with()
                        .isTouched(true)
                        .installed(last.installed())
                        .before(last.before().filter(_ -> last.hasStartedBefore()))
                        .isApplied(last.isApplied())
                        .rebootPendingIn(last.rebootPendingIn())
                        .isStartEnough(last.isStartEnough())
                        .failure(last.failure())
                        .build())
                .orElse(fresh);
    }

    /** Returns the ended turns of a run's hosts, as far as they are on record. */
    public List<TurnReport> turnsOf(RollingUpdate run) {
        return Stream.concat(run.done().stream(), run.failed().keySet().stream())
                .flatMap(host -> of(host).turn().filter(turn -> turn.endedAt().isPresent()).stream())
                .toList();
    }

    /** Stores a host's current or last turn. The one that a new turn replaces is kept if it has run the update command. */
    public UpdateHistory withTurn(TurnReport turn) {
        Entry entry = of(turn.node());
        Stream<TurnReport> replaced = entry.turn().stream()
                .filter(last -> last.isTouched()
                        && last.endedAt().isPresent()
                        && turn.endedAt().isEmpty())
                .map(last -> last.withInstalled(last.installed().map(updates -> updates.cut(EARLIER_TITLES))));
        List<TurnReport> earlier = Stream.concat(replaced, entry.earlierTurns().stream())
                .limit(Math.max(1, EARLIER_TURNS / Math.max(2, hosts.size())))
                .toList();
        return with(turn.node(), new Entry(entry.updatedAt(), entry.missed(), Optional.of(turn), earlier));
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

    /** Notes a missed update. It does not replace the reason why an unproven host's turn has ended. */
    public UpdateHistory withMiss(NodeId host, Instant at, String why) {
        Entry entry = of(host);
        return entry.unproven().isPresent() && entry.missed().isPresent()
                ? this
                : with(host, entry.with(Optional.of(new Miss(at, Summaries.cut(why, REASON_MAX), false))));
    }

    /** Notes that a host has been proven after its turn. It counts as updated if its update command has succeeded. */
    public UpdateHistory withLateProof(TurnReport turn, Instant at) {
        Entry entry = of(turn.node()).with(turn.withIsDone(true));
        return with(turn.node(), turn.isApplied() ? entry.succeeded(at) : entry);
    }

    /** Returns the hosts that may have a patch that Drover has not seen work. */
    public List<NodeId> unprovenHosts() {
        return hosts.keySet().stream()
                .filter(host -> of(host).unproven().isPresent())
                .toList();
    }

    /** Accepts the host as it is: its missed update is no problem, and after its turn it is no longer unproven. */
    public UpdateHistory withDismissed(NodeId host) {
        Entry entry = of(host).with(of(host).missed().map(miss -> new Miss(miss.at(), miss.why(), true)));
        Entry next = entry.unproven()
                .filter(turn -> turn.endedAt().isPresent())
                .map(turn -> entry.with(turn.withIsDone(true).withQuestion(Optional.empty())))
                .orElse(entry);
        return next.equals(of(host)) ? this : with(host, next);
    }

    public UpdateHistory withWindowsCheckedAt(Optional<Instant> at) {
        return new UpdateHistory(hosts, at);
    }

    /** Forgets the hosts that match, unless they are unproven. */
    public UpdateHistory without(Predicate<NodeId> isGone) {
        Map<NodeId, Entry> kept = new TreeMap<>(hosts);
        return kept.keySet().removeIf(isGone.and(host -> of(host).unproven().isEmpty()))
                ? new UpdateHistory(kept, windowsCheckedAt)
                : this;
    }

    private UpdateHistory with(NodeId host, Entry entry) {
        Map<NodeId, Entry> all = new TreeMap<>(hosts);
        all.put(host, entry);
        return new UpdateHistory(all, windowsCheckedAt);
    }
}
