package io.drover.engine.agent;

import io.drover.model.DesiredState;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Compares each changed VM's record with its guest, and begins the next duty. */
final class VmReconciler {

    private static final Duration LEAVING = Duration.ofSeconds(1);
    private Instant offIsSureFrom = Instant.MIN;

    private final CoreState core;
    private final Actions actions;
    private final ActionResults results;
    private final SelfFencing selfFencing;
    private final StartQueue starts;

    VmReconciler(CoreState core, Actions actions, ActionResults results, SelfFencing selfFencing, StartQueue starts) {
        this.core = core;
        this.actions = actions;
        this.results = results;
        this.selfFencing = selfFencing;
        this.starts = starts;
    }

    /** Until this time, a guest that looks off or saved may still be starting, so its VM is not released. */
    void distrustOffUntil(Instant until) {
        offIsSureFrom = until;
    }

    void evaluateChanged() {
        for (TrackedVm vm = core.nextChanged(); vm != null; vm = core.nextChanged()) {
            evaluate(vm);
            // A confirmation is valid only for this evaluation.
            vm.confirmed = null;
        }
    }

    private void evaluate(TrackedVm vm) {
        vm.evaluateAt = Instant.MAX;
        if (selfFencing.apply(vm)) {
            return;
        }
        SeenVm seen = vm.record;
        if (seen != null && vm.isShuttingDown() && core.isPlacedHere(seen) && Duties.isToRun(seen.record())) {
            results.callOff(vm);
        }
        boolean isBlind = core.lastLook == 0 || core.isBlind(vm);
        if (seen == null || vm.isBusy() || vm.reading != 0 || isBlind || !core.isFollowing) {
            return;
        }
        vm.isWaiting = false;
        if (vm.is(GuestState.RUNNING)) {
            vm.memory = vm.memory.withStartable(false);
        } else if (core.now.isBefore(vm.mayShutDownUntil)) {
            vm.memory = vm.memory.withStartable(true);
        }
        Instant notBefore = vm.memory.notBefore().orElse(Instant.MIN);
        if (core.now.isBefore(notBefore)) {
            vm.evaluateAt = notBefore;
            return;
        }
        followIfLeaving(vm, seen);
        Optional<Duty> duty = duty(vm, seen);
        if (duty.filter(VmReconciler::saysThatItIsOff).isPresent()
                && (vm.isOff() || vm.is(GuestState.SAVED))
                && core.now.isBefore(offIsSureFrom)) {
            vm.evaluateAt = offIsSureFrom;
            return;
        }
        duty.filter(due -> !isStartOfAssigned(vm, seen, due) || starts.hasSlot(vm))
                .ifPresent(due -> actions.perform(vm, seen, due));
    }

    /** Returns whether the duty claims a VM to start it. A VM already running here is claimed immediately. */
    private boolean isStartOfAssigned(TrackedVm vm, SeenVm seen, Duty duty) {
        return seen.record().phase() instanceof Phase.Assigned
                && duty instanceof Duty.Store store
                && core.isClaim(seen, store.next())
                && !vm.is(GuestState.RUNNING);
    }

    /** Returns whether the duty releases the VM as stopped, after which any node may start it. */
    private static boolean saysThatItIsOff(Duty duty) {
        return duty instanceof Duty.Store store && store.next().phase() instanceof Phase.Stopped;
    }

    private Optional<Duty> duty(TrackedVm vm, SeenVm seen) {
        Optional<Duty> first = selfFencing.isHeldHere(vm) ? selfFencing.duty(vm, seen) : Optional.empty();
        if (first.isPresent()) {
            return first;
        }
        Optional<Duty> handOver = core.hasRegistrations
                ? core.duties.handOver(seen.record(), vm.local(), vm.isLastHere())
                : Optional.empty();
        if (handOver.isPresent() && core.now.isBefore(vm.handOverAt)) {
            vm.evaluateAt = vm.handOverAt;
            return Optional.empty();
        }
        if (handOver.isPresent()) {
            return handOver;
        }
        Optional<Duty> next = core.duties.next(seen.record(), vm.local(), core.settings, core.now);
        GuestStatus guest = vm.seen;
        if (next.isPresent() || guest == null || guest.state() != GuestState.RUNNING || vm.isAmbiguous) {
            return next;
        }
        return core.isPlacedHere(seen) ? Duties.identify(seen.record(), guest, core.settings) : Optional.empty();
    }

    /** Polls the record of a VM about to be assigned, because its new owner will wait for the registration. */
    private void followIfLeaving(TrackedVm vm, SeenVm seen) {
        boolean isWaiting = seen.record().phase() instanceof Phase.Stopped
                && seen.record().desired() == DesiredState.RUNNING
                && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED));
        if (core.hasRegistrations && isWaiting && vm.readAt.equals(Instant.MAX)) {
            vm.readAt = core.in(LEAVING);
        }
    }
}
