package io.drover.model;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The progress of a maintenance run. A client does the work, and the cluster only keeps this record.
 *
 * @param revision increases by one with each change
 * @param runner identifies the process that does the work; empty if none does
 * @param pending the nodes that are left, the current one first
 * @param incarnation the current node's incarnation when the work on it began
 * @param failed why each failed node failed
 * @param isPaused whether the runner is to stop before the next node
 * @param changedAt when the coordinator stored it; empty in a request, or if an earlier version did
 */
public record Maintenance(
        long revision,
        String runner,
        List<NodeId> pending,
        Stage stage,
        long incarnation,
        List<NodeId> done,
        Map<NodeId, String> failed,
        boolean isPaused,
        Optional<Instant> changedAt) {

    /** How far the run has got with its current node. */
    public enum Stage {
        WAITING,
        DRAINING,
        WORKING,
        RETURNING
    }

    public Maintenance {
        pending = List.copyOf(pending);
        done = List.copyOf(done);
        failed = Collections.unmodifiableSortedMap(new TreeMap<>(failed));
    }

    public Maintenance withChangedAt(Optional<Instant> at) {
        return new Maintenance(revision, runner, pending, stage, incarnation, done, failed, isPaused, at);
    }

    /** Returns how far it has got, such as "2 done, 0 failed, 1 left". */
    public String counts() {
        return done.size() + " done, " + failed.size() + " failed, " + pending.size() + " left";
    }
}
