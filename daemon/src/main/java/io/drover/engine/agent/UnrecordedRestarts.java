package io.drover.engine.agent;

import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import java.time.Instant;
import java.util.List;

/**
 * Lets a crashed guest restart while the records cannot be reached, as when the node holds its lease over a further network.
 * The rules decide on the last known record, and only the write of the crash is left out.
 *
 * <p>That is safe because only the owner itself, or the end of its lease, can take a placed VM away. So the lease must
 * have been held ever since the record was read, and no write of this node that gives the VM up may be under way.
 */
final class UnrecordedRestarts {
    private final CoreState core;

    UnrecordedRestarts(CoreState core) {
        this.core = core;
    }

    /** Returns whether a read has just failed, and the last known record has to serve for a guest that is off. */
    boolean applies(TrackedVm vm, SeenVm seen) {
        return vm.hasReadFailed()
                && core.isPlacedHere(seen)
                && core.lease.mayBegin()
                && core.lease.isFresh(vm.known.request())
                && !vm.known.mayBeOutdatedByOwnWrite()
                && !core.isBlind(vm)
                && !core.isHostLeaving()
                && !vm.pending.isBusy();
    }

    /** Returns a start for a duty that leads to one, within the VM's limit. Any other duty waits for the records. */
    Answer inPlaceOf(TrackedVm vm, SeenVm seen, Duty duty) {
        boolean restarts = StartConditions.isStart(duty)
                || (duty instanceof Duty.Store store
                        && store.event() == EventKind.VM_CRASHED
                        && store.next().phase().equals(seen.record().phase()));
        long recent =
                vm.ownership().unrecordedRestarts.stream().filter(this::counts).count();
        return restarts && recent < seen.record().spec().maxRestarts()
                ? Answer.of(GuestCall.of(GuestCall.Kind.START))
                : Answer.waitFor(Wait.Reason.CURRENT_STATE);
    }

    /** Counts and reports such a start. */
    void begins(TrackedVm vm) {
        List<Instant> restarts = vm.ownership().unrecordedRestarts;
        restarts.removeIf(at -> !counts(at));
        restarts.add(core.now());
        core.tell(
                Severity.WARNING,
                EventKind.VM_CRASHED,
                vm.id,
                "was found not running, and is restarted although the cluster database cannot be reached");
    }

    private boolean counts(Instant restart) {
        return !restart.isBefore(core.now().minus(core.settings().failover().restartWindow()));
    }
}
