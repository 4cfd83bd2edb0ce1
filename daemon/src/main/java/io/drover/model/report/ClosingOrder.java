package io.drover.model.report;

import io.drover.model.VmId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Allows a VM's owner to close the handles that fenced hosts have on the VM's files. Hosts are given by computer name.
 *
 * @param off the hosts that are known to be off
 * @param unreachable the hosts that are only presumed dead. Handles that such a host opens again stay open
 * @param running the hosts that show signs of life. Their handles are closed only if the VM's disks are free
 */
public record ClosingOrder(VmId vm, Set<String> off, Set<String> unreachable, Set<String> running) {
    public ClosingOrder {
        off = Set.copyOf(off);
        unreachable = Set.copyOf(unreachable);
        running = Set.copyOf(running);
    }

    /** Returns an order for one host that is presumed dead. */
    public static ClosingOrder ofUnreachable(VmId vm, String computer) {
        return new ClosingOrder(vm, Set.of(), Set.of(computer), Set.of());
    }

    /** Returns the hosts that are off or presumed dead. The set is sorted, and ignores case as Windows does. */
    public Set<String> stopped() {
        Set<String> stopped = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        stopped.addAll(off);
        stopped.addAll(unreachable);
        return stopped;
    }

    /** Returns all hosts, in a set of the same kind. */
    public Set<String> computers() {
        Set<String> all = stopped();
        all.addAll(running);
        return all;
    }

    /** Returns whether this order allows all that another does. */
    public boolean covers(ClosingOrder other) {
        return stopped().containsAll(other.stopped()) && computers().containsAll(other.running);
    }
}
