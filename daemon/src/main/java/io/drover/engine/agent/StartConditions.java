package io.drover.engine.agent;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;

/** Delays a start, or a claim for one, until it is due. It may put the work on the VM's files in its place. Changes nothing. */
record StartConditions(
        CoreState core, StartQueue starts, CopyCheck copies, HandleClosing closing, DefinitionImports imports) {
    /** Returns any other duty as it is. */
    Answer decide(TrackedVm vm, SeenVm seen, Duty duty) {
        VmRecord record = seen.record();
        return retry(vm, record, duty)
                .or(() -> afterBoot(vm, seen, duty))
                .or(() -> isStartOfAssigned(vm, seen, duty) && !mayClaim(vm, record)
                        ? Answer.waitFor(Wait.Reason.START_SLOT)
                        : Answer.NONE)
                .or(() -> copies.decide(vm, record, duty))
                .or(() -> isStart(duty) ? start(vm, record, duty) : Answer.of(duty));
    }

    static boolean isStart(Duty duty) {
        return duty instanceof GuestCall call && call.kind() == GuestCall.Kind.START;
    }

    private Answer retry(TrackedVm vm, VmRecord record, Duty duty) {
        if (!(duty instanceof GuestCall call) || !call.isStart()) {
            return Answer.NONE;
        }
        Instant retryAt = vm.ownership()
                .startRetry
                .dueAt(call, record, core.self, core.settings().failover().restartWindow(), core.clock());
        return core.now().isBefore(retryAt) ? Answer.waitFor(Wait.Reason.NEXT_ATTEMPT, retryAt) : Answer.NONE;
    }

    /** The claim waits too, so that the VM takes no start slot meanwhile. */
    private Answer afterBoot(TrackedVm vm, SeenVm seen, Duty duty) {
        boolean starts = (duty instanceof GuestCall call && call.isStart()) || isStartOfAssigned(vm, seen, duty);
        Instant startAt = vm.bootOrder.startAt(seen.record(), core.bootedAt());
        return starts && !vm.hasRun() && core.now().isBefore(startAt)
                ? Answer.waitFor(Wait.Reason.START_DELAY, startAt)
                : Answer.NONE;
    }

    /** Returns whether the duty claims a VM to start it. A VM already running here is claimed immediately. */
    private boolean isStartOfAssigned(TrackedVm vm, SeenVm seen, Duty duty) {
        return seen.record().phase() instanceof Phase.Assigned
                && duty instanceof Duty.Store store
                && core.isClaim(seen, store.next())
                && !vm.is(GuestState.RUNNING);
    }

    /** A VM with dependencies is not claimed early, because those could go down while it waits for a slot. */
    private boolean mayClaim(TrackedVm vm, VmRecord record) {
        return starts.hasSlot(vm)
                || (starts.isNext(vm)
                        && record.spec().startAfter().isEmpty()
                        && imports.isNeededAfterFailover(vm, record));
    }

    private Answer start(TrackedVm vm, VmRecord record, Duty start) {
        if (!starts.isInOrder(vm, record.spec())) {
            return Answer.waitFor(Wait.Reason.COORDINATOR);
        }
        return closing.beforeStart(vm, record).or(() -> {
            Duty next = imports.before(start, vm, record);
            return isStart(next) && starts.isNext(vm)
                    ? Answer.of(imports.whileQueued(vm, record)).or(() -> Answer.waitFor(Wait.Reason.START_SLOT))
                    : Answer.of(next);
        });
    }
}
