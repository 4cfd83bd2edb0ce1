package io.drover.model.maintenance;

import io.drover.model.NodeId;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * When each host was last updated, and which update it has missed since. Immutable.
 *
 * @param hosts sorted by name; has no entry for a host of which nothing is known
 * @param windowsCheckedAt the maintenance windows that closed up to this time are accounted for; empty until the
 *     coordinator has seen the current window
 */
public record UpdateHistory(Map<NodeId, Entry> hosts, Optional<Instant> windowsCheckedAt) {
    public static final UpdateHistory NONE = new UpdateHistory(Map.of(), Optional.empty());

    /** In characters. The history is part of the settings, which every agent reads. */
    private static final int REASON_MAX = 200;

    /** One host's last successful update, and the latest that it has missed since. */
    public record Entry(Optional<Instant> updatedAt, Optional<Miss> missed) {
        private static final Entry UNKNOWN = new Entry(Optional.empty(), Optional.empty());

        /** Returns the missed update, unless an operator has dismissed it. */
        public Optional<Miss> unresolved() {
            return missed.filter(miss -> !miss.isDismissed());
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
    public UpdateHistory withResults(Maintenance before, Maintenance after, Instant now) {
        UpdateHistory next = this;
        for (NodeId host : before.pending()) {
            Maintenance.Setback setback = after.failed().get(host);
            if (setback != null) {
                next = next.withMiss(host, now, setback.why());
            } else if (after.done().contains(host)) {
                next = next.with(host, new Entry(Optional.of(now), Optional.empty()));
            }
        }
        return next;
    }

    /** A missed window does not replace the evidence of a bad patch. */
    public UpdateHistory withMiss(NodeId host, Instant at, String why) {
        return isSuspect(host) ? this : with(host, new Miss(at, Summaries.cut(why, REASON_MAX), false, false));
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
        return of(host).missed()
                .map(miss -> with(host, new Miss(miss.at(), miss.why(), true, miss.isInstalled())))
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
        return with(host, new Entry(of(host).updatedAt(), Optional.of(miss)));
    }

    private UpdateHistory with(NodeId host, Entry entry) {
        Map<NodeId, Entry> all = new TreeMap<>(hosts);
        all.put(host, entry);
        return new UpdateHistory(all, windowsCheckedAt);
    }
}
