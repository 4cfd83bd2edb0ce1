package io.drover.model.node;

import io.drover.model.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The nodes whose promises count for leases. The set changes by one member at a time, so majorities of consecutive
 * versions always overlap. The next change must wait until one lease after this version is {@code known}; by then every
 * promise of the usual length that was counted under the previous version has expired.
 *
 * <p>The replacement of a lost majority is the exception: it starts a new <em>era</em>, in which no earlier promise counts.
 *
 * @param version incremented with each change, and raised to the next million by a new era; 0 if there is no set yet
 * @param members the current voters
 * @param previous the previous version's voters
 * @param known whether a majority of {@code previous} has this version on disk and refuses requests that use an older
 *     one
 */
public record VoterSet(long version, SortedSet<NodeId> members, SortedSet<NodeId> previous, boolean known) {
    /** Before the first node has joined. */
    public static final VoterSet NONE = new VoterSet(0, new TreeSet<>(), new TreeSet<>(), true);

    /** Maximum number of voters. More would slow renewals without covering any more likely failures. */
    public static final int MOST = 5;

    /** The nodes that a forced quorum leaves out may know later versions, but never this many. */
    private static final long ERA = 1_000_000;

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if more than one member changed
     */
    public VoterSet {
        members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        previous = Collections.unmodifiableSortedSet(new TreeSet<>(previous));
        SortedSet<NodeId> joined = new TreeSet<>(members);
        joined.removeAll(previous);
        SortedSet<NodeId> left = new TreeSet<>(previous);
        left.removeAll(members);
        if (joined.size() + left.size() > 1) {
            throw new IllegalArgumentException(
                    "voters: " + members + " after " + previous + " (expected: one change at a time)");
        }
    }

    /** Returns the size of a majority. */
    public int majority() {
        return members.size() / 2 + 1;
    }

    /** Returns the next version, not yet known, with a member added. */
    public VoterSet with(NodeId node) {
        SortedSet<NodeId> next = new TreeSet<>(members);
        next.add(node);
        return new VoterSet(version + 1, next, members, false);
    }

    /** Returns the next version, not yet known, with a member removed. */
    public VoterSet without(NodeId node) {
        SortedSet<NodeId> next = new TreeSet<>(members);
        next.remove(node);
        return new VoterSet(version + 1, next, members, false);
    }

    /** Returns this version marked as known to a majority of the previous voters. */
    public VoterSet nowKnown() {
        return new VoterSet(version, members, previous, true);
    }

    /** Returns the first version of the next era, not yet known. It grows from one member, as in a new cluster. */
    public VoterSet forcedTo(NodeId node) {
        return new VoterSet((era() + 1) * ERA, new TreeSet<>(Set.of(node)), new TreeSet<>(), false);
    }

    /** Returns how often the voters have been forced. */
    public long era() {
        return eraOf(version);
    }

    public static long eraOf(long version) {
        return version / ERA;
    }
}
