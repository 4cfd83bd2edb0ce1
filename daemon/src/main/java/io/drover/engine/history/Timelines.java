package io.drover.engine.history;

import io.drover.model.TimeOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads each VM's timeline from an index, up to a time. The index must not change meanwhile. Not thread-safe. */
public final class Timelines {
    private final ShiftIndex index;
    private final List<ShiftIndex.Head> shifts;
    private final List<PeriodMap.Part<DownReason>> gaps;
    private final Instant until;
    private final Instant lastSeen;

    /** Takes an index that has at least one shift. */
    public Timelines(ShiftIndex index, Instant until) {
        this.index = index;
        this.shifts = index.shifts();
        this.until = until;
        PeriodMap<DownReason> unrecorded = new PeriodMap<>();
        Instant seen = firstSeen();
        Instant confirmed = seen;
        for (ShiftIndex.Head shift : shifts) {
            // Only a shift that continues the previous one knows what became of that one's last seconds.
            if (!shift.since().equals(seen)) {
                unrecorded.put(confirmed, shift.since(), DownReason.UNKNOWN);
            }
            seen = TimeOrder.later(seen, shift.until());
            confirmed = TimeOrder.later(confirmed, shift.confirmedUntil());
        }
        unrecorded.put(until.isAfter(seen.plus(ShiftRecorder.GAP_MAX)) ? confirmed : seen, until, DownReason.UNKNOWN);
        this.gaps = unrecorded.parts();
        this.lastSeen = seen;
    }

    /** Returns the outages that began before a time; empty if the index has no shift. */
    public static Optional<Outages> outagesOf(ShiftIndex index, Instant until) {
        return index.end().map(end -> new Timelines(index, TimeOrder.earlier(end, until)).outages());
    }

    /** Returns when the first shift began. */
    public Instant firstSeen() {
        return shifts.getFirst().since();
    }

    /** Returns when the last shift ended. */
    public Instant lastSeen() {
        return lastSeen;
    }

    /** Returns these VMs and all that a shift names, sorted by name. */
    public List<String> namesWith(Set<String> current) {
        current.forEach(index::vm);
        return index.names();
    }

    /** Returns when a VM was in the cluster, given whether it is now. */
    public PeriodMap<Boolean> membership(String vm, boolean isCurrent) {
        return VmMemberships.of(index.vm(vm), shifts, isCurrent);
    }

    public VmTimeline of(String vm) {
        return index.vm(vm).timeline(gaps);
    }

    public Outages outages() {
        return new Outages(
                index.names(),
                vm -> index.vm(vm).hasFailedOver(),
                this::of,
                vm -> membership(vm, true),
                until,
                lastSeen);
    }
}
