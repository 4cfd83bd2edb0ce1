package io.drover.engine.agent;

import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Compares each changed VM's record with its guest, and begins the next duty. Self-fencing comes first, and the other rules
 * only if it leaves the guest to them. Each time, all rules observe, then the first final answer wins, and only then does
 * anything happen.
 */
final class VmReconciler {
    private static final Duration LEAVING = Duration.ofSeconds(1);
    /** The coordinator repeats an order more often, for as long as it applies. */
    private static final Duration ORDER_HOLDS = Duration.ofSeconds(3);

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final DutyDispatch dispatch;
    private final ActionResults results;
    private final SelfFencing selfFencing;
    private final RemovedGuests removed;
    private final HandleClosing closing;
    private final StartQueue starts;

    private final OutsideActs outsideActs;
    private final CopyCheck copies;
    private final Surveys surveys;
    private final StartConditions startConditions;
    private final RecordUpdates recordUpdates;
    private final UnrecordedRestarts unrecorded;
    private final LettingGo lettingGo;
    private final Housekeeping housekeeping;

    /** In the order in which they are asked. */
    final List<VmRule> rules;

    /**
     * @param wanted the duty that the rules ask for
     * @param answer what may be done about it now
     */
    record Decision(Optional<Duty> wanted, Answer answer) {
        Decision(Answer answer) {
            this(answer.duty(), answer);
        }
    }

    VmReconciler(
            CoreState core,
            ClusteredGuests clustered,
            DutyDispatch dispatch,
            ActionResults results,
            SelfFencing selfFencing,
            HeldGuests held,
            RemovedGuests removed,
            HandleClosing closing,
            DefinitionImports imports,
            StartQueue starts,
            Surveys surveys,
            UnhealthyGuests unhealthy) {
        this.core = core;
        this.clustered = clustered;
        this.dispatch = dispatch;
        this.results = results;
        this.selfFencing = selfFencing;
        this.removed = removed;
        this.closing = closing;
        this.starts = starts;

        this.outsideActs = new OutsideActs(core, held);
        this.copies = new CopyCheck(core);
        this.surveys = surveys;
        this.startConditions = new StartConditions(core, starts, copies, closing, imports);
        this.recordUpdates = new RecordUpdates(core, closing, surveys);
        this.unrecorded = new UnrecordedRestarts(core);
        this.lettingGo = new LettingGo(core, clustered, surveys);
        this.housekeeping = new Housekeeping(core, imports, starts);
        this.rules = List.of(
                clustered.rule(held::hasStopped),
                new LostDefinitions(core),
                new Retirements(core),
                new HostRestart(core),
                outsideActs,
                held::release,
                unhealthy,
                new MemoryKeepers(core),
                new SavedStates(core),
                new DesiredStates(core));
    }

    /** Notes that an operator has asked to start a paused guest. */
    void orderResume(TrackedVm vm) {
        if (vm.is(GuestState.PAUSED)) {
            vm.suspension.orderResumeUntil(core.in(ORDER_HOLDS));
            core.changed(vm);
        }
    }

    /** Notes that another host has a registration of the VM. For a VM that is off, {@link LostDefinitions} searches instead. */
    void orderSeparation(TrackedVm vm) {
        vm.ownership().search.request(!vm.is(GuestState.RUNNING));
        vm.ownership().separationOrdered(core.in(ORDER_HOLDS));
        core.changed(vm);
    }

    /** See {@link OutsideActs#isStray}. */
    boolean isStray(TrackedVm vm) {
        return !core.isBlind(vm) && outsideActs.isStray(vm);
    }

    void evaluateChanged() {
        for (TrackedVm vm = core.nextChanged(); vm != null; vm = core.nextChanged()) {
            evaluate(vm);
            vm.evaluated();
        }
    }

    private void evaluate(TrackedVm vm) {
        vm.beginEvaluation();
        observeLease(vm);
        Answer forLease = selfFencing.decide(vm);
        act(vm, forLease);
        if (!forLease.isFinal()) {
            observe(vm);
            Decision decision = decide(vm);
            if (vm.record() != null && decision.wanted.isPresent()) {
                copies.noteClearance(vm, vm.record().record(), decision.wanted.get());
            }
            act(vm, decision.answer);
        }
    }

    // ---- observing

    private void observeLease(TrackedVm vm) {
        closing.review(vm);
        OutsideActs.tellIfNew(core, vm);
        if (vm.record() != null) {
            clustered.follow(vm);
        }
        selfFencing.observe(vm);
    }

    private void observe(TrackedVm vm) {
        SeenVm seen = vm.record();
        if (seen != null) {
            reviewStop(vm, seen);
        }
        lettingGo.observe(vm);
        if (untilCurrent(vm).isFinal()) {
            return;
        } else if (seen == null) {
            removed.observe(vm);
            return;
        }
        vm.recoveryReconsidered();
        observeGuest(vm, seen);
        if (!untilNextAttempt(vm).isFinal()) {
            vm.gate.reconsider(seen.record().phase() instanceof Phase.Assigned
                    && !vm.is(GuestState.RUNNING)
                    && !copies.mayBeOldCopy(vm, seen.record())
                    && seen.record().phase().nodes().contains(core.self));
            followIfLeaving(vm, seen);
            rules.forEach(rule -> rule.observe(vm, seen));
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

    private void observeGuest(TrackedVm vm, SeenVm seen) {
        copies.observe(vm, seen.record());
        vm.bootOrder.observe(seen.record(), core.self);
        vm.cancelledShutdown.follow(seen.record(), core.isPlacedHere(seen), core.settings(), core.now());
        if (vm.is(GuestState.RUNNING)) {
            vm.runs(seen.record().spec(), core.now());
            closing.guestRuns(vm);

        } else if (vm.cancelledShutdown.isPossible(core.now())) {
            vm.stopExcused();
        }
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

    // ---- deciding, which changes nothing

    Decision decide(TrackedVm vm) {
        SeenVm seen = vm.record();
        if (seen == null) {
            return new Decision(
                    untilCurrent(vm).or(() -> removed.decide(vm)).orWhileWaiting(() -> lettingGo.decide(vm)));
        } else if (vm.hasReadFailed()) {
            return new Decision(withoutRecords(vm, seen));
        }
        Answer wanted = untilCurrent(vm)
                // That must not wait for the next attempt to start, because the VM may have another owner by then.
                .or(() -> Answer.of(closing.recordReopening(vm, seen)))
                .or(() -> untilNextAttempt(vm))
                .or(() -> firstAnswer(vm, seen)
                        .orWhileWaiting(() -> recordUpdates.decide(vm, seen))
                        .orWhileWaiting(() -> lettingGo.decide(vm))
                        .orWhileWaiting(() -> housekeeping.decide(vm, seen)));
        return new Decision(
                wanted.duty(),
                wanted.subjectTo(duty -> untilSurelyOff(vm, duty).or(() -> startConditions.decide(vm, seen, duty))));
    }

    private Answer withoutRecords(TrackedVm vm, SeenVm seen) {
        if (!unrecorded.applies(vm, seen)) {
            return Answer.waitFor(Wait.Reason.CURRENT_STATE);
        }
        return untilNextAttempt(vm)
                .or(() -> firstAnswer(vm, seen))
                .subjectTo(duty -> unrecorded.inPlaceOf(vm, seen, duty))
                .subjectTo(start -> startConditions.decide(vm, seen, start));
    }

    private Answer firstAnswer(TrackedVm vm, SeenVm seen) {
        Answer answer = Answer.NONE;
        for (VmRule rule : rules) {
            answer = answer.or(() -> rule.decide(vm, seen));
        }
        return answer;
    }

    private Answer untilCurrent(TrackedVm vm) {
        boolean isInformed = vm.known.isRemoved() || (vm.record() != null && core.isFollowing() && core.hasSettings());
        if (vm.pending.isBusy()) {
            return Answer.waitFor(Wait.Reason.OWN_ACTION);
        }
        return isInformed && !vm.reading.isUnderWay() && !core.isBlind(vm)
                ? Answer.NONE
                : Answer.waitFor(Wait.Reason.CURRENT_STATE);
    }

    private Answer untilNextAttempt(TrackedVm vm) {
        Instant notBefore = vm.memory().notBefore().orElse(Instant.MIN);
        // A VM is given back at once for a copy, which the next agent could not tell from the VM with moved files.
        boolean hasOnlyACopy = vm.guest() == null && vm.identity.copyReport().isPresent() && core.hasRegistrations;
        return core.now().isBefore(notBefore) && !hasOnlyACopy
                ? Answer.waitFor(Wait.Reason.NEXT_ATTEMPT, notBefore)
                : Answer.NONE;
    }

    private Answer untilSurelyOff(TrackedVm vm, Duty duty) {
        return duty instanceof Duty.Store store && core.releasesTooEarly(vm, store)
                ? Answer.waitFor(Wait.Reason.LATE_START, core.offIsSureFrom())
                : Answer.NONE;
    }

    // ---- acting

    private void act(TrackedVm vm, Answer answer) {
        answer.waits().forEach(wait -> await(vm, wait));
        answer.duty().ifPresent(duty -> {
            if (StartConditions.isStart(duty)) {
                vm.warmUp.starts();
                if (vm.hasReadFailed()) {
                    unrecorded.begins(vm);
                }
            }
            dispatch.perform(vm, duty);
        });
    }

    /** Sees to it that a wait ends. */
    private void await(TrackedVm vm, Wait wait) {
        vm.await(wait, core.now());
        switch (wait.reason()) {
            case OWNER -> vm.reading.plan(core.in(OutsideActs.READ_EVERY));
            case START_SLOT -> starts.enqueue(vm);
            case COORDINATOR -> vm.gate.ask();
            case OTHER_COPY -> vm.gate.close();
            case HANDLES -> closing.startIsDue(vm);
            case SURVEY -> {
                // One survey after a batch of imports serves them all.
                if (!starts.isImporting()) {
                    surveys.hurry();
                }
            }
            default -> {}
        }
    }
}
