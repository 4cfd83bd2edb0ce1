package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.Lapse;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads from each of a coordinator's views whether one VM works, and if not, why. A {@link LapseBook} turns those findings
 * into the times in which the VM was down or not seen. Not thread-safe.
 */
final class LapseTracker {
    /** A planned outage becomes unplanned once the VM has been waiting to start for this long, except in a rolling update. */
    static final Duration START_TIME = Duration.ofMinutes(2);

    private final StopIntent intent = new StopIntent();
    private final BlackoutWindow blackout = new BlackoutWindow();
    private final SilentHostSigns signs = new SilentHostSigns();
    private final LapseBook book;

    /** Nothing is known from before the first poll, so what that poll shows may have begun at any time. */
    private boolean isFirstPoll = true;

    private Optional<VmFailure> lastFailure = Optional.empty();

    /** The hosts of the last two confirmations. */
    private String workedOn = "";

    private String workedOnBefore = "";

    /**
     * Starts following a VM.
     *
     * @param isNew whether the VM was just added, so that the wait for its first start is planned
     * @param ended receives each lapse when it ends
     */
    LapseTracker(VmId id, Instant now, boolean isNew, Consumer<Lapse> ended) {
        this.book = new LapseBook(id, now, signs, ended);
        if (isNew) {
            intent.observe(Optional.of(OutageCause.STOPPED), now);
        }
    }

    void poll(VmRecord vm, ClusterView view, WindowsClusters windows, Instant now) {
        if (isFirstPoll) {
            signs.inherit(vm, view, now);
            book.locate(recordedHost(vm));
        } else {
            book.open().ifPresent(lapse -> signs.follow(vm, lapse, view, windows, now));
        }
        if (vm.spec().isRole()) {
            pollRole(vm, view, windows, now);
        } else {
            pollVm(vm, view, now);
        }
        isFirstPoll = false;
    }

    /** Returns where the VM worked before the lapse that has just ended, which may blame a host that could not start it. */
    String formerHost() {
        return book.open().isPresent() ? workedOn : workedOnBefore;
    }

    /** Returns the time of the last poll that found the VM working. */
    Instant confirmedAt() {
        return book.confirmedAt();
    }

    /** Returns the lapse that has not ended yet, if any. */
    Optional<Lapse> current(Instant now) {
        return book.current(now);
    }

    private void pollVm(VmRecord vm, ClusterView view, Instant now) {
        Optional<VmWork.Confirmation> confirmation = VmWork.confirmation(vm, view);
        intent.observe(
                VmWork.intent(vm, view).or(() -> confirmation.isEmpty() ? impliedIntent(vm, view) : Optional.empty()),
                now);
        blackout.observe(vm, view, confirmation.isPresent(), workedOn, now);
        if (book.open().isPresent()) {
            book.locate(recordedHost(vm));
        }
        Optional<OutageCause> lack = confirmation.isPresent() ? Optional.empty() : Optional.of(VmWork.lack(vm, view));
        Optional<VmFailure> failure = takeNewFailure(vm, view, lack);
        Optional<NodeId> outlivedFence = lack.flatMap(_ -> VmWork.outlivedFence(vm));
        if (outlivedFence.isPresent()) {
            book.noteOutlivedFence(outlivedFence.get().value(), now);
            return;
        }
        // A crash and its restart may both fall between two polls.
        failure.filter(found -> confirmation.isEmpty() || !isOfEndedOutage(found, view, now))
                .ifPresent(found -> noteFailure(found, now));
        confirmation.ifPresent(found -> confirm(found, now));
        lack.ifPresent(cause -> noteLack(vm, view, cause, now));
    }

    /** Windows moves and restarts a role without Drover, so the reports count for more than the record. */
    private void pollRole(VmRecord vm, ClusterView view, WindowsClusters windows, Instant now) {
        Optional<VmWork.Confirmation> confirmation = RoleWork.confirmation(vm, book.host(), view);
        takeNewFailure(vm, view, Optional.empty()).ifPresent(failure -> noteFailure(failure, now));
        Optional<String> beyondAgents = RoleWork.nodeWithoutAgent(vm, windows).filter(_ -> confirmation.isEmpty());
        if (beyondAgents.isPresent()) {
            book.noteRunningUnseen(beyondAgents.get(), now);
        } else if (RoleWork.isDownWith(vm, book.host(), view) && !(isFirstPoll && confirmation.isPresent())) {
            book.note(OutageCause.HOST_LOST, book.host(), now);
        } else if (confirmation.isEmpty() && !mayBeShortGap(now)) {
            book.noteSinceConfirmation(RoleWork.lack(vm, view, windows), now);
        }
        confirmation.ifPresent(found -> confirm(found, now));
    }

    /** Returns whether a missing confirmation may only be late, as at the end of a live migration. */
    private boolean mayBeShortGap(Instant now) {
        return !isFirstPoll && book.open().isEmpty() && !book.isOverdue(now);
    }

    /** Returns why a VM is down on purpose although its record no longer says so: for an update, or for a move. */
    private Optional<OutageCause> impliedIntent(VmRecord vm, ClusterView view) {
        boolean isDownForHostWork =
                book.open().isPresent() && intent.cause().equals(Optional.of(OutageCause.HOST_WORK));
        if ((isFirstPoll || isDownForHostWork) && VmWork.isStoppedByUpdate(vm, view)) {
            return Optional.of(OutageCause.HOST_WORK);
        }
        return isFirstPoll ? VmWork.moveWithStop(vm, view) : Optional.empty();
    }

    /**
     * Returns the record's last failure, once. A failure from before the first poll counts only if it is recent, and the VM
     * still waits for its start.
     */
    private Optional<VmFailure> takeNewFailure(VmRecord vm, ClusterView view, Optional<OutageCause> lack) {
        Optional<VmFailure> before = lastFailure;
        lastFailure = vm.failures().isEmpty()
                ? Optional.empty()
                : Optional.of(vm.failures().getLast());
        if (isFirstPoll) {
            return lastFailure.filter(failure -> lack.equals(Optional.of(OutageCause.NOT_STARTED))
                    && failure.at().isAfter(view.now().minus(UnseenTime.SHORT)));
        }
        return lastFailure.equals(before) ? Optional.empty() : lastFailure;
    }

    /** A host restarts its guest at once, but may store the failure only seconds later. Its clock may be a little ahead. */
    private boolean isOfEndedOutage(VmFailure failure, ClusterView view, Instant now) {
        Instant failedAt = now.minus(Duration.between(failure.at(), view.now()));
        return book.hasRecoveredSince(failedAt.minus(ShiftRecorder.GAP_MAX));
    }

    private void noteFailure(VmFailure failure, Instant now) {
        intent.end();
        OutageCause cause = failure.isFailover()
                ? OutageCause.HOST_LOST
                : failure.isHeldUp() ? OutageCause.STORAGE : OutageCause.CRASHED;
        book.noteFailure(cause, failure.node().value(), now);
    }

    private void confirm(VmWork.Confirmation confirmation, Instant now) {
        String by = confirmation.host().value();
        Instant at = now.minus(confirmation.age());
        if (isFirstPoll) {
            book.confirmFirst(by, at);
        } else if (book.isNews(at)) {
            book.confirm(by, at);
        } else {
            return;
        }
        intent.workedAt(at);
        workedOnBefore = workedOn;
        workedOn = by;
    }

    /** Notes that a VM does not work. A stop on purpose and the loss of its host say more than that it is not running. */
    private void noteLack(VmRecord vm, ClusterView view, OutageCause shown, Instant now) {
        OutageCause found = mayBeBlackout(vm, view, shown, now) ? OutageCause.UNSEEN : shown;
        if (found == OutageCause.UNSEEN && mayBeShortGap(now)) {
            return;
        }
        // The record may already name the next owner.
        String lastHost = book.open().map(OpenLapse::host).orElse(book.host());
        boolean isTaken = isTakenFrom(lastHost, vm, view);
        OutageCause cause = switch (found) {
            case NOT_STARTED -> intent.cause().orElse(isTaken ? OutageCause.HOST_LOST : found);
            // A saved guest stays so for a moment after its start has been ordered.
            case PAUSED -> intent.cause().orElse(found);
            default -> found;
        };
        book.note(cause, isTaken ? lastHost : book.host(), now);
    }

    private boolean mayBeBlackout(VmRecord vm, ClusterView view, OutageCause shown, Instant now) {
        return (shown == OutageCause.NOT_STARTED || shown == OutageCause.PAUSED)
                && (!isFirstPoll || vm.phase() instanceof Phase.Migrating)
                && !book.isInOutage()
                && blackout.isOpen(view, now);
    }

    /** Returns whether the cluster has taken a VM that was not known to be down from its host, maybe between two polls. */
    private boolean isTakenFrom(String host, VmRecord vm, ClusterView view) {
        return (VmWork.hasLeftSilentHost(vm, host, view) || !(vm.phase() instanceof Phase.Placed))
                && !vm.has(OutsideAct.Kind.TAKEN_AWAY)
                && book.open().map(lapse -> !lapse.isOutage()).orElse(!isFirstPoll);
    }

    private static String recordedHost(VmRecord vm) {
        return vm.phase().node().map(NodeId::value).orElse("");
    }
}
