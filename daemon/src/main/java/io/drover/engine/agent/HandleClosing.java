package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Has a fenced host's handles on a VM's files closed: before the VM's first start here, and again while that start waits.
 * Opening first would be slow, because the server then waits for the dead host to give up its SMB lease.
 *
 * <p>Handles are closed only while the VM is placed here and not in memory, this node holds its lease, and the
 * coordinator keeps confirming that the former host is fenced. A call is cancelled when one of these ends.
 */
final class HandleClosing {
    /** The coordinator repeats its confirmation in the reply to each report, so at least once a second. */
    private static final Duration CONFIRMED_FOR = Duration.ofSeconds(3);

    /** After one start has waited in vain, others do not wait for this long, or until a call succeeds. */
    private static final Duration NO_DELAY_FOR = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final ClosedHandles UNLISTED =
            ClosedHandles.refused("they are locked, but the file server lists no handle that Drover may close;"
                    + " look for them on each of its nodes with Get-SmbOpenFile or smbstatus");

    private record OpenCall(long id, Instant begunAt, ClosingAttempts attempts, ClosingOrder order) {}

    private final CoreState core;
    private final Actions actions;
    private final Map<VmId, OpenCall> calls = new HashMap<>();
    private Instant noDelayUntil = Instant.MIN;

    HandleClosing(CoreState core, Actions actions) {
        this.core = core;
        this.actions = actions;
    }

    /** Notes the coordinator's confirmation of whose handles may be closed. */
    void confirmed(TrackedVm vm, ClosingOrder order) {
        ClosingAttempts attempts = vm.ownership().closing;
        attempts.confirmed(order, core.in(CONFIRMED_FOR));
        review(vm);
        if (attempts.startDelay.hasBegun() || vm.startWait.isWaiting()) {
            closeIfDue(vm);
        }
    }

    /** Returns how long a start waits before it opens the VM's files. Even one that goes ahead may ask for the closing. */
    Answer beforeStart(TrackedVm vm, VmRecord record) {
        StartDelay delay = vm.ownership().closing.startDelay;
        if (delay.isOver() || !closesFirst(record)) {
            return Answer.NONE;
        }
        return holdsStart(delay)
                ? Answer.waitFor(Wait.Reason.HANDLES, delay.endsAt(core.now()))
                : Answer.notYet(Wait.Reason.HANDLES, core.now());
    }

    private boolean holdsStart(StartDelay delay) {
        return !core.now().isBefore(noDelayUntil) && core.now().isBefore(delay.endsAt(core.now()));
    }

    /** Has the handles closed for a start that is due. */
    void startIsDue(TrackedVm vm) {
        StartDelay delay = vm.ownership().closing.startDelay;
        delay.begin(core.now());
        closeIfDue(vm);
        if (!holdsStart(delay)) {
            noDelayUntil = core.now().isBefore(noDelayUntil) ? noDelayUntil : core.in(NO_DELAY_FOR);
            delay.end();
        }
    }

    private boolean closesFirst(VmRecord record) {
        return core.hasRegistrations
                && core.settings().failover().closeHandles()
                && !record.spec().traits().host().isEmpty()
                && record.lastFailover()
                        .filter(failover -> failover.generation() + 1 >= record.generation()
                                && !failover.node().equals(core.self))
                        .isPresent();
    }

    private void closeIfDue(TrackedVm vm) {
        ClosingAttempts attempts = vm.ownership().closing;
        SeenVm seen = vm.record();
        if (seen != null) {
            attempts.closed.addAll(seen.record().reopenedBy());
        }
        ClosingOrder order = attempts.closable().orElse(null);
        if (mayClose(vm)
                && order != null
                && !calls.containsKey(vm.id)
                && !core.now().isBefore(attempts.nextAt())) {
            actions.call(
                    vm, GuestCall.closeHandles(order, core.settings().failover().closeHandles()));
            calls.put(vm.id, new OpenCall(core.lastId(), core.now(), attempts, order));
            vm.evaluateBy(attempts.confirmedUntil());
        }
    }

    private boolean mayClose(TrackedVm vm) {
        SeenVm seen = vm.record();
        return seen != null
                && core.isPlacedHere(seen)
                && core.lease.mayBegin()
                && core.lease.isFresh(vm.known.request())
                && !vm.known.mayBeOutdatedByOwnWrite()
                && vm.state().filter(GuestState::isInMemory).isEmpty()
                && isConfirmed(vm);
    }

    boolean isConfirmed(TrackedVm vm) {
        return core.now().isBefore(vm.ownership().closing.confirmedUntil());
    }

    /** Cancels a call that has lost its justification. The former host may be back, and may even get the VM again. */
    void review(TrackedVm vm) {
        OpenCall call = calls.get(vm.id);
        if (call == null) {
            return;
        }
        if (call.attempts() == vm.ownership().closing
                && mayClose(vm)
                && call.attempts()
                        .closable()
                        .filter(order -> order.covers(call.order()))
                        .isPresent()) {
            vm.evaluateBy(call.attempts().confirmedUntil());
        } else {
            calls.remove(vm.id);
            core.decide(new NodeDecision.CallOff(call.id()));
        }
    }

    void answered(TrackedVm vm, long id, ClosedHandles result) {
        OpenCall call = calls.get(vm.id);
        if (call == null || call.id() != id) {
            return;
        }
        calls.remove(vm.id);
        ClosingAttempts attempts = call.attempts();
        attempts.answered(call.order(), result, call.begunAt().plus(RETRY));
        if (result.hasSucceeded()) {
            // Even if another node of the file server has failed: a handle that appears from now on is a sign of life.
            attempts.closed.addAll(call.order().unreachable());
        }
        if (result.obstacle().isEmpty()) {
            noDelayUntil = Instant.MIN;
        } else if (vm.startWait.isWaiting()) {
            report(vm, result.obstacle());
        }
        if (result.count() > 0 && vm.startWait.isWaiting()) {
            vm.nextAttemptAt(core.now());
        }
        core.changed(vm);
    }

    /** Notes that a start has found the VM's files locked. If the file server had listed no handle, the closing has failed. */
    void foundLocked(TrackedVm vm) {
        ClosingAttempts attempts = vm.ownership().closing;
        attempts.foundLocked();
        if (attempts.isUnlisted() && isConfirmed(vm)) {
            attempts.provedInVain(UNLISTED);
            report(vm, UNLISTED.obstacle());
        }
    }

    void guestRuns(TrackedVm vm) {
        vm.ownership().closing.guestRuns();
    }

    /** Returns the write that keeps a later owner, or the next agent here, from closing the same hosts' handles again. */
    Optional<Duty> recordReopening(TrackedVm vm, SeenVm seen) {
        ClosingAttempts attempts = vm.ownership().closing;
        if (!attempts.isLockedAgain()
                || !core.isPlacedHere(seen)
                || seen.record().reopenedBy().containsAll(attempts.closed)) {
            return Optional.empty();
        }
        String hosts = String.join(" or ", new TreeSet<>(attempts.closed));
        return Optional.of(new Duty.Store(
                seen.record().withReopenedBy(attempts.closed),
                "has open files although handles were closed, so it may be running on " + hosts));
    }

    /** Returns the write that takes those hosts off the record, once the VM runs here. */
    Optional<Duty> clearReopening(TrackedVm vm, SeenVm seen) {
        return vm.is(GuestState.RUNNING)
                        && core.isPlacedHere(seen)
                        && !seen.record().reopenedBy().isEmpty()
                ? Optional.of(new Duty.Store(seen.record().withReopenedBy(Set.of()), ""))
                : Optional.empty();
    }

    private void report(TrackedVm vm, String obstacle) {
        ClosingAttempts attempts = vm.ownership().closing;
        if (!obstacle.equals(attempts.reported())) {
            attempts.obstacleReported(obstacle);
            core.tell(
                    Severity.WARNING,
                    EventKind.VM,
                    vm.id,
                    "the files that its former host had open could not be closed: " + obstacle);
        }
    }

    /** Says why this node has not freed the files of a VM that waits for them. */
    String whyStillOpen(TrackedVm vm) {
        ClosedHandles last = vm.ownership().closing.last();
        if (last != null && !last.obstacle().isEmpty()) {
            return last.obstacle();
        }
        if (last == null && !core.settings().failover().closeHandles()) {
            return ClosedHandles.TURNED_OFF.obstacle();
        }
        if (!isConfirmed(vm)) {
            return "the coordinator has not confirmed that closing them is safe";
        }
        if (vm.ownership()
                .closing
                .closable()
                .filter(order -> order.running().isEmpty())
                .isEmpty()) {
            return "that host may still be using them; if it is off, confirm that";
        }
        return last == null
                ? "the server has not answered the request to close them"
                : "the server lists no more handles that Drover may close";
    }
}
