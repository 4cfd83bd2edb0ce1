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
 */
public record UnmanagedGuests(long incarnation, SortedSet<VmId> vms) {
    /** Used for a node that has never reported. */
    public static final UnmanagedGuests UNKNOWN = new UnmanagedGuests(0, new TreeSet<>());

    public UnmanagedGuests {
        vms = Collections.unmodifiableSortedSet(new TreeSet<>(vms));
    }

    public UnmanagedGuests with(VmId vm) {
        TreeSet<VmId> more = new TreeSet<>(vms);
        more.add(vm);
        return new UnmanagedGuests(incarnation, more);
    }

    public UnmanagedGuests without(VmId vm) {
        TreeSet<VmId> fewer = new TreeSet<>(vms);
        fewer.remove(vm);
        return new UnmanagedGuests(incarnation, fewer);
    }
}
