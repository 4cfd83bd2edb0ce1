package io.drover.model;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The guests that a node executes, holds paused or may start, although no record gives them to any node: they were never in
 * the cluster, or were taken out of it, or somebody started them by hand. Nobody else may start them while the node cannot be
 * asked: that its lease has ended proves nothing about them. A host has at most some thousand guests.
 *
 * @param incarnation in which the node said so last; 0: it never has
 * @param vms their names
 */
public record UnmanagedGuests(long incarnation, SortedSet<VmId> vms) {
    /** Of a node that has never said anything. */
    public static final UnmanagedGuests UNKNOWN = new UnmanagedGuests(0, new TreeSet<>());

    /** Copies the set. */
    public UnmanagedGuests {
        vms = Collections.unmodifiableSortedSet(new TreeSet<>(vms));
    }

    /** With one more. */
    public UnmanagedGuests with(VmId vm) {
        TreeSet<VmId> more = new TreeSet<>(vms);
        more.add(vm);
        return new UnmanagedGuests(incarnation, more);
    }

    /** Without one of them. */
    public UnmanagedGuests without(VmId vm) {
        TreeSet<VmId> fewer = new TreeSet<>(vms);
        fewer.remove(vm);
        return new UnmanagedGuests(incarnation, fewer);
    }
}
