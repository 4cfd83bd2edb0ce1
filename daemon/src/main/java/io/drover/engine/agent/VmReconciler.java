package io.drover.engine.agent;

import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares each changed VM's record with its guest, and begins the next duty. */
final class VmReconciler {

    private static final Duration LEAVING = Duration.ofSeconds(1);

    /** The coordinator repeats an order more often, for as long as it applies. */
    private static final Duration ORDER_HOLDS = Duration.ofSeconds(3);

    private Instant offIsSureFrom = Instant.MIN;

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final DutyDispatch dispatch;
    private final ActionResults results;
    private final SelfFencing selfFencing;
    private final RemovedGuests removed;
    private final HandleClosing closing;
    private final DefinitionImports imports;
    private final StartQueue starts;
    private final OutsideActs outsideActs;
    private final CopyCheck copies;
    private final Surveys surveys;
    private final List<VmRule> guestRules;
    private final List<VmRule> recordRules;

    VmReconciler(
            CoreState core,
            ClusteredGuests clustered,
            DutyDispatch dispatch,
            ActionResults results,
            SelfFencing selfFencing,
            RemovedGuests removed,
            HandleClosing closing,
            DefinitionImports imports,
            StartQueue starts,
            Surveys surveys,
            UnhealthyGuests ailing) {
        this.core = core;
        this.clustered = clustered;
        this.dispatch = dispatch;
        this.results = results;
        this.selfFencing = selfFencing;
        this.removed = removed;
        this.closing = closing;
        this.imports = imports;
        this.starts = starts;
        this.outsideActs = new OutsideActs(core, selfFencing);
        this.copies = new CopyCheck(core);
        this.surveys = surveys;
        this.guestRules = List.of(
                clustered.rule(selfFencing::hasStopped),
                new LostDefinitions(core),
                new Retirements(core),
                new HostRestart(core),
                outsideActs,
                selfFencing::release,
                ailing,
                new SavedStates(core),
                new DesiredStates(core));
        this.recordRules = List.of(new RecordUpdates(core, closing, surveys));
    }

    /** Until this time, a guest that looks off or saved may still be starting, so its VM is not released. */
    void distrustOffUntil(Instant until) {
        offIsSureFrom = until;
    }

    /** Notes that an operator has asked to start a paused guest. */
    void orderResume(TrackedVm vm) {
        if (vm.is(GuestState.PAUSED)) {
            vm.suspension.orderResumeUntil(core.in(ORDER_HOLDS));
            core.changed(vm);
        }
    }

    void evaluateChanged() {
        for (TrackedVm vm = core.nextChanged(); vm != null; vm = core.nextChanged()) {
            evaluate(vm);
            vm.confirmation.evaluated();
        }
    }

    private void evaluate(TrackedVm vm) {
        vm.beginEvaluation();
        closing.review(vm);
        OutsideActs.tellIfNew(core, vm);
        if (vm.record() != null) {
            clustered.follow(vm);
        }
        selfFencing.observe(vm);
        Answer forLease = selfFencing.decide(vm);
        forLease.waits().forEach(wait -> await(vm, wait));
        forLease.duty().ifPresent(duty -> dispatch.perform(vm, duty));
        if (forLease.isFinal()) {
            return;
        }
        if (vm.known.isRemoved()) {
            removed.letGo(vm);
            return;
        }
        SeenVm seen = vm.record();
        if (seen != null) {
            reviewStop(vm, seen);
        }
        boolean isInformed = core.isFollowing && core.hasSettings;
        if (seen == null || vm.pending.isBusy() || vm.reading.isUnderWay() || core.isBlind(vm) || !isInformed) {
            return;
        }
        vm.isEvaluatedAtEachPoll = false;
        copies.observe(vm, seen.record());
        vm.cancelledShutdown.follow(seen.record(), core.isPlacedHere(seen), core.settings, core.now);
        if (vm.is(GuestState.RUNNING)) {
            vm.runs(seen.record().spec(), core.now);
            if (!starts.isImporting()) {
                // The VMs that are still down need the share first.
                imports.tidy(vm);
            }
        } else if (vm.cancelledShutdown.isPossible(core.now)) {
            vm.memory = vm.memory.withStartable(true);
        }
        // That must not wait for the next attempt to start, because the VM may have another owner by then.
        Optional<Duty> reopening = closing.recordReopening(vm, seen);
        if (reopening.isPresent()) {
            dispatch.perform(vm, reopening.get());
            return;
        }
        Instant notBefore = vm.memory.notBefore().orElse(Instant.MIN);
        // A VM is given back at once for a copy, which the next agent could not tell from the VM with moved files.
        boolean hasOnlyACopy = vm.guest() == null && vm.identity.copyReport().isPresent() && core.followsOthers();
        if (core.now.isBefore(notBefore) && !hasOnlyACopy) {
            vm.evaluateBy(notBefore);
            return;
        }
        vm.gate.reconsider(seen.record().phase() instanceof Phase.Assigned
                && !vm.is(GuestState.RUNNING)
                && !copies.mayBeOldCopy(vm, seen.record())
                && seen.record().phase().nodes().contains(core.self));
        followIfLeaving(vm, seen);
        Optional<Duty> duty = duty(vm, seen);
        if (duty.filter(VmReconciler::saysThatItIsOff).isPresent()
                && (vm.isOff() || vm.is(GuestState.SAVED))
                && core.now.isBefore(offIsSureFrom)) {
            vm.evaluateBy(offIsSureFrom);
            return;
        }
        if (duty.isPresent() && duty.get() instanceof GuestCall call && call.isStart()) {
            Instant retryAt = vm.ownership()
                    .startRetry
                    .dueAt(
                            call,
                            seen.record(),
                            core.self,
                            core.settings.failover().restartWindow());
            if (core.now.isBefore(retryAt)) {
                vm.evaluateBy(retryAt);
                return;
            }
        }
        duty.filter(due -> !isStartOfAssigned(vm, seen, due) || mayClaim(vm, seen.record()))
                .filter(due -> copies.allows(vm, seen.record(), due))
                .filter(due ->
                        !isStart(due) || starts.isInOrder(vm, seen.record().spec()))
                .filter(due -> !isStart(due) || closing.mayOpen(vm, seen.record()))
                .map(due -> isStart(due) ? imports.before(due, vm, seen.record()) : due)
                .flatMap(due ->
                        isStart(due) && starts.isNext(vm) ? imports.whileQueued(vm, seen.record()) : Optional.of(due))
                .ifPresent(due -> {
                    if (isStart(due)) {
                        vm.warmUp.starts();
                    }
                    dispatch.perform(vm, due);
                });
    }

    /** A VM with dependencies is not claimed early, because those could go down while it waits for a slot. */
    private boolean mayClaim(TrackedVm vm, VmRecord record) {
        return starts.hasSlot(vm)
                || (starts.isNext(vm)
                        && record.spec().startAfter().isEmpty()
                        && imports.isNeededAfterFailover(vm, record));
    }

    private static boolean isStart(Duty duty) {
        return duty instanceof GuestCall call && call.kind() == GuestCall.Kind.START;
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
        guestRules.forEach(rule -> rule.observe(vm, seen));
        recordRules.forEach(rule -> rule.observe(vm, seen));
        Answer answer = firstAnswer(guestRules, vm, seen).orWhileWaiting(() -> firstAnswer(recordRules, vm, seen));
        answer.waits().forEach(wait -> await(vm, wait));
        return answer.duty();
    }

    private static Answer firstAnswer(List<VmRule> rules, TrackedVm vm, SeenVm seen) {
        Answer answer = Answer.NONE;
        for (VmRule rule : rules) {
            answer = answer.or(() -> rule.decide(vm, seen));
        }
        return answer;
    }

    /** Sees to it that a wait ends. */
    private void await(TrackedVm vm, Wait wait) {
        if (wait.until().isAfter(core.now)) {
            vm.evaluateBy(wait.until());
        }
        switch (wait.reason()) {
            case OWNER -> vm.reading.plan(core.in(OutsideActs.READ_EVERY));
            case SURVEY -> {
                // One survey after a batch of imports serves them all.
                if (!starts.isImporting()) {
                    surveys.hurry();
                }
            }
            default -> {}
        }
    }

    /** Forgets a shutdown that is over, and calls off a stop that is no longer wanted. */
    private void reviewStop(TrackedVm vm, SeenVm seen) {
        if (seen.record().phase() instanceof Phase.Stopped) {
            vm.shutdown.end();
        } else if (Duties.isToRun(seen.record())
                && (vm.shutdown.isBegun() || (vm.pending.isShuttingDown() && core.isPlacedHere(seen)))) {
            results.callOff(vm);
        }
    }

    /** See {@link OutsideActs#isStray}. */
    boolean isStray(TrackedVm vm) {
        return !core.isBlind(vm) && outsideActs.isStray(vm);
    }

    /** Polls the record of a VM about to be assigned, because its new owner will wait for the registration. */
    private void followIfLeaving(TrackedVm vm, SeenVm seen) {
        boolean isWaiting = seen.record().phase() instanceof Phase.Stopped
                && seen.record().desired() == DesiredState.RUNNING
                && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED));
        if (core.hasRegistrations && isWaiting && vm.reading.isIdle()) {
            vm.reading.plan(core.in(LEAVING));
        }
    }
}
