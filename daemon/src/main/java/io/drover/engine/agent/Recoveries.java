package io.drover.engine.agent;

import io.drover.engine.migration.Recovery;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.time.Duration;

/** Starts migrations, and applies the {@link Recovery} rules to those with no session here. */
final class Recoveries {
    private final CoreState core;
    private final Actions actions;

    Recoveries(CoreState core, Actions actions) {
        this.core = core;
        this.actions = actions;
    }

    /** Starts sending a guest, at most once per attempt. */
    void send(TrackedVm vm, SeenVm seen, Phase.Migrating migration) {
        LocalGuest.Attempt attempt = new LocalGuest.Attempt(migration.operation(), migration.attempt());
        vm.sendConsidered(attempt);
        vm.attempt.meet(attempt, core.now());
        // After an agent restart mid-migration, there is no way to tell whether this attempt had begun.
        if (!vm.attempt.isNew()) {
            core.changed(vm);
            return;
        }
        vm.sessionBegan();
        core.decide(new NodeDecision.BeginSend(seen));
    }

    /** Decides how to recover a migration or its leftovers, and starts that action. */
    void recover(TrackedVm vm, SeenVm seen) {
        Recovery.Situation situation = situation(vm, seen);
        Recovery.Verdict verdict = Recovery.decide(core.self, core.incarnation, seen.record(), situation);
        switch (verdict) {
            case Recovery.Abandon _ -> actions.call(vm, GuestCall.of(GuestCall.Kind.RECOVERY_ABANDON));
            case Recovery.Destroy destroy -> {
                tell(vm, Severity.INFO, "a copy is destroyed: " + destroy.why());
                actions.call(vm, GuestCall.of(GuestCall.Kind.RECOVERY_DESTROY, Grounds.LEFT_BY_MOVE));
            }
            case Recovery.Write write
            when isAllowed(seen, write) -> {
                if (write.isNote() && seen.record().phase() instanceof Phase.Migrating migrating) {
                    core.decide(new NodeDecision.VoidAttempt(vm.id, migrating.operation(), migrating.attempt()));
                }
                if (vm.is(GuestState.PAUSED) && !situation.isNew()) {
                    core.pausedByMigration(vm);
                }
                actions.recover(vm, seen, write);
            }
            default -> vm.recoveryWaits();
        }
    }

    private boolean isAllowed(SeenVm seen, Recovery.Write write) {
        return core.lease.mayBegin() || !(write.isResuming() || core.isClaim(seen, write.next()));
    }

    private Recovery.Situation situation(TrackedVm vm, SeenVm seen) {
        boolean isNew = false;
        boolean hasDestroyed = false;
        Duration waited = Duration.ZERO;
        if (seen.record().phase() instanceof Phase.Migrating migrating) {
            LocalGuest.Attempt attempt = new LocalGuest.Attempt(migrating.operation(), migrating.attempt());
            if (!vm.attempt.is(attempt)) {
                vm.attempt.meet(attempt, core.now());
                if (!vm.attempt.isNew()) {
                    core.decide(new NodeDecision.VoidAttempt(vm.id, migrating.operation(), migrating.attempt()));
                }
            }
            isNew = vm.attempt.isNew();
            hasDestroyed = vm.attempt.hasDestroyed();
            boolean isInVain = vm.isOff() && vm.attempt.hasLostSource();
            waited = isInVain ? Recovery.OFFER_TIMEOUT : Duration.between(vm.attempt.since(), core.now());
        }
        return new Recovery.Situation(
                vm.state(), vm.guest() != null && vm.guest().isSending(), isNew, waited, core.isAtomic, hasDestroyed);
    }

    /** Continues after a recovery's write has been stored. */
    void written(TrackedVm vm, Recovery.Write write) {
        tell(
                vm,
                Severity.WARNING,
                "its interrupted move is resolved: " + write.next().phase().text());
        // Otherwise, including when the lease was lost meanwhile, the next poll and the record decide what follows.
        if (write.isResuming()
                && core.lease.mayBegin()
                && core.lease.isFresh(vm.known.request())
                && isUnchanged(vm, write)) {
            actions.call(vm, GuestCall.of(GuestCall.Kind.RECOVERY_RESUME));
        }
    }

    private static boolean isUnchanged(TrackedVm vm, Recovery.Write write) {
        return !vm.pending.isCalling()
                && vm.record() != null
                && vm.record().record().revision() == write.next().revision();
    }

    private void tell(TrackedVm vm, Severity severity, String text) {
        core.tell(severity, EventKind.MIGRATION, vm.id, text + ", on " + core.self);
    }
}
