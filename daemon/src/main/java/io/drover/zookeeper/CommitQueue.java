package io.drover.zookeeper;

import io.drover.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which transactions can be sent now. No two write the same node's assignments concurrently, and those waiting
 * for the same assignments are batched where possible. Not thread-safe.
 */
final class CommitQueue {
    /** A batch of this size usually fits within ZooKeeper's request limit. */
    static final int TOGETHER_MOST = 400;

    private List<PendingCommit> waiting = new ArrayList<>();

    /** The nodes whose assignments are being written. */
    private final Set<NodeId> busy = new HashSet<>();

    /** Queues a commit and returns whether it might be ready to send. */
    boolean add(PendingCommit commit) {
        waiting.add(commit);
        return Collections.disjoint(busy, commit.nodes());
    }

    /** Returns the next batch, or an empty list if all must wait. Call {@link #ended} when it finishes. */
    List<PendingCommit> next() {
        List<PendingCommit> group = new ArrayList<>();
        List<PendingCommit> left = new ArrayList<>();
        Set<NodeId> written = new HashSet<>();
        // A commit never overtakes an earlier one that writes the same assignments.
        Set<NodeId> taken = new HashSet<>(busy);
        for (PendingCommit commit : waiting) {
            boolean isFree = group.size() < TOGETHER_MOST && Collections.disjoint(taken, commit.nodes());
            boolean joins = group.isEmpty()
                    || (commit.fitsTogetherWith(group.get(0)) && !Collections.disjoint(written, commit.nodes()));
            if (isFree && joins) {
                group.add(commit);
                written.addAll(commit.nodes());
            } else {
                left.add(commit);
                taken.addAll(commit.nodes());
            }
        }
        waiting = left;
        busy.addAll(written);
        return group;
    }

    void ended(List<PendingCommit> group) {
        group.forEach(commit -> busy.removeAll(commit.nodes()));
    }
}
