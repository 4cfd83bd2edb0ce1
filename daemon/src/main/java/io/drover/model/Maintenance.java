package io.drover.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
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
 */
public record Maintenance(
        long revision,
        String runner,
        List<NodeId> pending,
        Stage stage,
        long incarnation,
        List<NodeId> done,
        Map<NodeId, String> failed,
        boolean isPaused) {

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
}
