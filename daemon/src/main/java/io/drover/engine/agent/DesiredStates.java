package io.drover.engine.agent;

import io.drover.model.operation.LeftToHypervisor;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Brings a guest into the state that its record asks for, by {@link Duties}. These rules come after all exceptions. */
final class DesiredStates implements VmRule {
    private final CoreState core;

    DesiredStates(CoreState core) {
        this.core = core;
    }

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        vm.shutdown.observe(seen.record(), core.isHostLeaving(), core.now());
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        return resumeOnRequest(vm, seen).or(() -> handOver(vm, seen)).or(() -> byRecord(vm, seen));
    }

    /** A paused guest does not hear a request to shut down. If one resume does not help, it is turned off. */
    private Answer resumeOnRequest(TrackedVm vm, SeenVm seen) {
        boolean mayRun =
                vm.is(GuestState.PAUSED) && !vm.is(Vitals.STALLED) && core.isPlacedHere(seen) && !vm.hasSession();
        boolean isWanted = Duties.isToRun(seen.record())
                ? vm.suspension.isResumeOrdered(core.now())
                : Duties.isToBeShutDown(seen.record()) && !vm.ownership().isResumedToShutDown();
        return mayRun && isWanted ? Answer.of(GuestCall.of(GuestCall.Kind.RESUME_ON_REQUEST)) : Answer.NONE;
    }

    private Answer handOver(TrackedVm vm, SeenVm seen) {
        Optional<Duty> handOver =
                core.hasRegistrations ? core.duties().handOver(seen.record(), vm.local()) : Optional.empty();
        return handOver.isPresent() && core.now().isBefore(vm.handOver.nextTryAt())
                ? Answer.waitFor(Wait.Reason.NEXT_ATTEMPT, vm.handOver.nextTryAt())
                : Answer.of(handOver);
    }

    private Answer byRecord(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        if (vm.awaitsEnding(record.spec()) && core.isPlacedHere(seen) && Duties.isToRun(record)) {
            return Answer.waitFor(Wait.Reason.CAUSE_OF_STOP);
        } else if (isStoppedByHypervisor(vm, record)) {
            return Answer.waitFor(Wait.Reason.HYPERVISOR);
        }
        Optional<Duty> duty = core.duties()
                .next(
                        vm.shutdown.isOverdue() ? record.withStopForced() : record,
                        local(vm),
                        core.settings(),
                        core.now());
        // A guest that stalls in the middle of its shutdown keeps its time too.
        boolean waits = vm.shutdown.hasAnswer()
                && record.stopRequest().filter(StopRequest::turnOff).isEmpty()
                && duty.orElse(null) instanceof GuestCall call
                && (call.kind() == GuestCall.Kind.SHUT_DOWN || call.kind() == GuestCall.Kind.TURN_OFF);
        return waits ? vm.shutdown.decide(record, core.forShutdown(), vm.isBusyOnHost()) : Answer.of(duty);
    }

    /** Hyper-V applies its automatic stop actions while the agent still runs. The agent must not undo them. */
    private boolean isStoppedByHypervisor(TrackedVm vm, VmRecord record) {
        return core.isHostLeaving()
                && core.hasRegistrations
                && core.isPlacedHere(vm.seenRecord())
                && LeftToHypervisor.suits(record)
                && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED));
    }

    /** A guest that goes off while its host shuts down was not turned off by a person. */
    private LocalGuest local(TrackedVm vm) {
        LocalGuest guest = vm.local().withIsLostWithHost(core.isFirstOfBoot() && !vm.hasRun());
        return core.isHostLeaving() ? guest.withIsShutDown(false) : guest;
    }
}
