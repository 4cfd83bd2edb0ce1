package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.history.Lapse;
import io.drover.model.history.VmFact;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds when one VM was in the cluster. */
final class VmMemberships {
    private final PeriodMap<Boolean> periods = new PeriodMap<>();

    /** While the VM is a member, the last time at which it is known to have been one. */
    private @Nullable Instant memberAt;

    /** Since when the VM may have been a member although no shift names it. */
    private Instant unlistedSince = Instant.MIN;

    private VmMemberships() {}

    /**
     * Returns a timeline that has a value while the VM was in the cluster.
     *
     * @param shifts oldest first
     * @param isCurrent whether the VM is in the cluster now
     */
    static PeriodMap<Boolean> of(VmHistory vm, List<ShiftIndex.Head> shifts, boolean isCurrent) {
        VmMemberships found = new VmMemberships();
        found.read(vm, shifts);
        found.listed(isCurrent, found.unlistedSince);
        return found.periods;
    }

    private void read(VmHistory vm, List<ShiftIndex.Head> shifts) {
        List<VmHistory.Entry> entries = vm.entries();
        int next = 0;
        for (ShiftIndex.Head shift : shifts) {
            // A deposed coordinator may record on for a moment, and still lists the VMs that its successor removes.
            boolean isOutdated = shift.until().isBefore(unlistedSince);
            boolean hadList = !unlistedSince.equals(Instant.MIN);
            if (shift.members().isPresent() && !isOutdated) {
                listed(shift.members().get().get(vm.number()), hadList ? shift.since() : Instant.MIN);
            }
            while (next < entries.size() && entries.get(next).shift().since().equals(shift.since())) {
                read(entries.get(next++), isOutdated);
            }
            if (shift.tracksRemovals() && !isOutdated) {
                stayedUntil(shift.until());
                if (shift.members().isPresent() || hadList) {
                    unlistedSince = shift.until();
                }
            }
        }
    }

    private void read(VmHistory.Entry entry, boolean isOutdated) {
        if (entry.fact() == VmFact.Membership.ADDED) {
            leave();
            join(entry.since());
        } else if (entry.fact() == VmFact.Membership.REMOVED) {
            seen(entry.until());
            leave();
        } else if (entry.fact() instanceof Lapse && !isOutdated) {
            seen(entry.until());
        }
    }

    private void listed(boolean isMember, Instant newSince) {
        if (isMember) {
            join(newSince);
        } else {
            leave();
        }
    }

    private void seen(Instant at) {
        join(unlistedSince);
        stayedUntil(at);
    }

    private void stayedUntil(Instant at) {
        if (memberAt != null) {
            memberAt = TimeOrder.later(memberAt, at);
        }
    }

    private void join(Instant at) {
        if (memberAt == null) {
            memberAt = at;
            periods.put(at, Instant.MAX, true);
        }
    }

    private void leave() {
        if (memberAt != null) {
            periods.remove(memberAt, Instant.MAX);
            memberAt = null;
        }
    }
}
