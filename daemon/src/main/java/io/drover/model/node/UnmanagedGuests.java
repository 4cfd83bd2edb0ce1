package io.drover.model.node;

import io.drover.model.VmId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Guests that a node runs, has paused or may start, although no record gives them an owner: they were never clustered,
 * were removed from the cluster or were started manually. No other node may start them while this one is unreachable,
 * because its lease expiring proves nothing about them. A host has at most a few thousand guests.
 *
 * @param incarnation the incarnation that last reported them; 0 if never reported
 * @param lost those that it had when it was found to be off; they are only shown
 */
public record UnmanagedGuests(long incarnation, SortedSet<VmId> vms, SortedSet<VmId> lost) {
    /** Used for a node that has never reported. */
    public static final UnmanagedGuests UNKNOWN = new UnmanagedGuests(0, new TreeSet<>());

    public UnmanagedGuests {
        vms = Collections.unmodifiableSortedSet(new TreeSet<>(vms));
        lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
    }

    /** Creates the list of a node that reports. */
    public UnmanagedGuests(long incarnation, SortedSet<VmId> vms) {
        this(incarnation, vms, Collections.emptySortedSet());
    }

    /** Returns the list once this incarnation is known to run nothing. */
    public UnmanagedGuests off(long offIncarnation) {
        return new UnmanagedGuests(offIncarnation, Collections.emptySortedSet(), lastKnown());
    }

    /** Returns the guests that the node last had, whether or not they may still run. */
    public SortedSet<VmId> lastKnown() {
        TreeSet<VmId> all = new TreeSet<>(vms);
        all.addAll(lost);
        return all;
    }

    public UnmanagedGuests with(VmId vm) {
        TreeSet<VmId> more = new TreeSet<>(vms);
        more.add(vm);
        return new UnmanagedGuests(incarnation, more, lost);
    }

    public UnmanagedGuests without(VmId vm) {
        TreeSet<VmId> fewer = new TreeSet<>(vms);
        fewer.remove(vm);
        return new UnmanagedGuests(incarnation, fewer, lost);
    }
}
