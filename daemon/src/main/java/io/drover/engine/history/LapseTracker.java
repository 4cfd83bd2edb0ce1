package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.Lapse;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Follows one VM through a coordinator's views, and finds the times in which it was down or not seen. Not thread-safe. */
final class LapseTracker {
    /** A planned outage becomes unplanned once the VM has been waiting to start for this long, except in a rolling update. */
    static final Duration START_TIME = Duration.ofMinutes(2);

    /** A report on the current shift counts the time since a confirmation as uptime for at most this long. */
    private static final Duration CONFIRMATION_AGE_MAX = Duration.ofSeconds(4);

    private final VmId id;
    private final Consumer<Lapse> ended;
    private final StopIntent intent = new StopIntent();
    private Acquaintance acquaintance = Acquaintance.FIRST_POLL;
    private Optional<Open> lapse = Optional.empty();
    private Optional<VmFailure> lastFailure = Optional.empty();

    private Instant migratingAt = Instant.MIN;

    /** The hosts that may have taken part in the last migration. */
    private List<NodeId> migrationHosts = List.of();

    /** When a view first lacked a confirmation; empty while the latest has one. */
    private Optional<Instant> missedAt = Optional.empty();

    /** When the open lapse was first seen. An earlier confirmation does not end it. */
    private Instant downAt = Instant.MIN;

    private Instant confirmedAt;
    private Instant hostAliveAt = Instant.MIN;

    /** Whether the guest has shown a sign of life on its fenced host, in the open lapse. */
    private boolean hasOutlivedFence;

    private String host = "";

    /** The hosts of the last two confirmations. */
    private String workedOn = "";

    private String workedOnBefore = "";

    /** How much this coordinator has seen of the VM. */
    private enum Acquaintance {
        /** Nothing is known from before, so what a view shows may have begun at any time. */
        FIRST_POLL,
        /** It has not seen the VM work yet. */
        UNCONFIRMED,
        CONFIRMED
    }

    private record Open(Instant since, OutageCause cause, String host) {}

    /**
     * Starts following a VM.
     *
     * @param isNew whether the VM was just added, so that the wait for its first start is planned
     * @param ended receives each lapse when it ends
     */
    LapseTracker(VmId id, Instant now, boolean isNew, Consumer<Lapse> ended) {
        this.id = id;
        this.ended = ended;
        this.confirmedAt = now;
        if (isNew) {
            intent.observe(Optional.of(OutageCause.STOPPED), now);
        }
    }

    void poll(VmRecord vm, ClusterView view, WindowsClusters windows, Instant now) {
        noteSignOfLife(vm, view, windows, now);
        if (vm.spec().isRole()) {
            pollRole(vm, view, windows, now);
        } else {
            pollVm(vm, view, now);
        }
        if (isFirstPoll()) {
            acquaintance = Acquaintance.UNCONFIRMED;
        }
    }

    private boolean isFirstPoll() {
        return acquaintance == Acquaintance.FIRST_POLL;
    }

    private void pollVm(VmRecord vm, ClusterView view, Instant now) {
        Optional<VmWork.Confirmation> confirmation = VmWork.confirmation(vm, view);
        boolean awaitsUpdate =
                confirmation.isEmpty() && (isFirstPoll() || isDownForHostWork()) && VmWork.isStoppedByUpdate(vm, view);
        intent.observe(
                VmWork.intent(vm, view)
                        .or(() -> Optional.of(OutageCause.HOST_WORK).filter(_ -> awaitsUpdate))
                        .or(() -> isFirstPoll() && confirmation.isEmpty()
                                ? VmWork.moveWithStop(vm, view)
                                : Optional.empty()),
                now);
        Optional<OutageCause> lack = confirmation.isPresent() ? Optional.empty() : Optional.of(VmWork.lack(vm, view));
        if (isFirstPoll() || lapse.isPresent()) {
            host = vm.phase().node().map(NodeId::value).orElse("");
        }
        if (vm.phase() instanceof Phase.Migrating) {
            migratingAt = now;
            migrationHosts = List.copyOf(vm.phase().nodes());
        } else if (confirmation.isEmpty() && VmWork.hasVanished(vm, workedOn, view)) {
            migratingAt = now;
            migrationHosts = List.copyOf(view.nodes().keySet());
        }
        missedAt = confirmation.isPresent() ? Optional.empty() : missedAt.or(() -> Optional.of(now));
        Optional<VmFailure> failure = newFailure(vm, view, lack);
        Optional<NodeId> outlived = lack.flatMap(_ -> VmWork.outlivedFence(vm));
        if (outlived.isPresent()) {
            outlivesFence(outlived.get(), now);
            return;
        }
        // A crash and its restart may both fall between two polls.
        failure.ifPresent(found -> failed(found, now));
        confirmation.ifPresent(found -> confirmed(found.host(), now.minus(found.age())));
        lack.ifPresent(cause -> lacks(vm, view, cause, now));
    }

    /**
     * Follows the signs of life of a host that sends no reports, until they break off: later ones may come from a new
     * boot. A new coordinator takes the last sign that the voters have seen.
     */
    private void noteSignOfLife(VmRecord vm, ClusterView view, WindowsClusters windows, Instant now) {
        if (isFirstPoll()) {
            vm.phase()
                    .node()
                    .flatMap(view::node)
                    .flatMap(node -> VmWork.sinceSignOfLife(node, view))
                    .ifPresent(age -> hostAliveAt = now.minus(age));
        } else if (lapse.isPresent() && !lapse.get().host.isEmpty()) {
            Open open = lapse.get();
            Optional<Duration> byVoters = view.node(new NodeId(open.host))
                    .filter(node -> VmWork.mayOutliveAgent(vm, node, view))
                    .flatMap(node -> VmWork.sinceSignOfLife(node, view));
            Optional<Duration> byWindows =
                    Optional.of(WindowsCluster.HEARTBEATS).filter(_ -> RoleWork.isOnline(vm, windows));
            Instant unbrokenUntil = TimeOrder.later(hostAliveAt, open.since).plus(UnseenTime.TOLERANCE);
            Stream.concat(byVoters.stream(), byWindows.stream())
                    .map(now::minus)
                    .filter(unbrokenUntil::isAfter)
                    .forEach(at -> hostAliveAt = TimeOrder.later(hostAliveAt, at));
        }
    }

    /** A fence that the guest has outlived proves no stop, so the whole lapse is unknown time. */
    private void outlivesFence(NodeId fenced, Instant now) {
        if (!hasOutlivedFence) {
            lapse = Optional.of(
                    new Open(lapse.map(Open::since).orElse(confirmedAt), OutageCause.UNSEEN, fenced.value()));
            hostAliveAt = now;
            hasOutlivedFence = true;
        }
    }

    /** A confirmation or a failure ends the intent. */
    private boolean isDownForHostWork() {
        return lapse.isPresent() && intent.cause().equals(Optional.of(OutageCause.HOST_WORK));
    }

    /** Windows moves and restarts a role without Drover, so the reports count for more than the record. */
    private void pollRole(VmRecord vm, ClusterView view, WindowsClusters windows, Instant now) {
        if (isFirstPoll()) {
            host = vm.phase().node().map(NodeId::value).orElse("");
        }
        Optional<VmWork.Confirmation> confirmation = RoleWork.confirmation(vm, host, view);
        newFailure(vm, view, Optional.empty()).ifPresent(failure -> failed(failure, now));
        Optional<String> beyondAgents = RoleWork.nodeWithoutAgent(vm, windows).filter(_ -> confirmation.isEmpty());
        if (beyondAgents.isPresent()) {
            runsUnseen(beyondAgents.get(), now);
        } else if (RoleWork.isDownWith(vm, host, view) && !(isFirstPoll() && confirmation.isPresent())) {
            change(OutageCause.HOST_LOST, host, now);
        } else if (confirmation.isEmpty() && (isFirstPoll() || lapse.isPresent() || isOverdue(now))) {
            // A shorter gap may be the end of a live migration, and Windows has yet to give its reason for any other.
            OutageCause cause = RoleWork.lack(vm, view, windows);
            if (lapse.isEmpty() && cause != OutageCause.UNSEEN) {
                lapse = Optional.of(new Open(confirmedAt, cause, host));
                downAt = now;
            }
            change(cause, host, now);
        }
        confirmation.ifPresent(found -> confirmed(found.host(), now.minus(found.age())));
    }

    /** A failure from before the first poll counts only if it is recent, and the VM still waits for its start. */
    private Optional<VmFailure> newFailure(VmRecord vm, ClusterView view, Optional<OutageCause> lack) {
        Optional<VmFailure> before = lastFailure;
        lastFailure = vm.failures().isEmpty()
                ? Optional.empty()
                : Optional.of(vm.failures().getLast());
        if (isFirstPoll()) {
            return lastFailure.filter(failure -> lack.equals(Optional.of(OutageCause.NOT_STARTED))
                    && failure.at().isAfter(view.now().minus(UnseenTime.SHORT)));
        }
        return lastFailure.equals(before) ? Optional.empty() : lastFailure;
    }

    /** Ends an outage with a return, because the unknown time after it would otherwise count as part of that outage. */
    private void runsUnseen(String node, Instant now) {
        if (lapse.filter(open -> open.cause != OutageCause.UNSEEN).isPresent()) {
            close(now, node);
            lapse = Optional.of(new Open(now, OutageCause.UNSEEN, ""));
        }
        host = "";
        change(OutageCause.UNSEEN, host, now);
    }

    private void failed(VmFailure failure, Instant now) {
        intent.end();
        OutageCause cause = failure.isFailover()
                ? OutageCause.HOST_LOST
                : failure.isHeldUp() ? OutageCause.STORAGE : OutageCause.CRASHED;
        lapse = lapse.map(
                open -> open.cause == OutageCause.NOT_STARTED ? new Open(open.since, cause, open.host) : open);
        change(cause, failure.node().value(), now);
    }

    private void confirmed(NodeId by, Instant at) {
        if (isFirstPoll()) {
            confirmedAt = at;
        } else if (!at.isAfter(confirmedAt) || at.isBefore(downAt)) {
            return;
        }
        if (lapse.filter(open -> open.cause != OutageCause.UNSEEN).isPresent()) {
            close(at, by.value());
        } else if (!isOverdue(at)) {
            // A short gap is uptime only between two confirmations.
            close(acquaintance == Acquaintance.CONFIRMED ? confirmedAt : at, by.value());
        } else if (lapse.isEmpty()) {
            lapse = Optional.of(unconfirmed());
        } else if (lapse.get().since.plus(UnseenTime.SHORT).isBefore(at)) {
            // On a host whose polls are always slow, this moment of uptime limits how far back a later outage is dated.
            close(at.minusMillis(1), by.value());
        }
        intent.workedAt(at);
        confirmedAt = at;
        acquaintance = Acquaintance.CONFIRMED;
        host = by.value();
        workedOnBefore = workedOn;
        workedOn = host;
    }

    private void lacks(VmRecord vm, ClusterView view, OutageCause shown, Instant now) {
        boolean mayBeBlackout = (shown == OutageCause.NOT_STARTED || shown == OutageCause.PAUSED)
                && (!isFirstPoll() || vm.phase() instanceof Phase.Migrating)
                && lapse.filter(open -> open.cause != OutageCause.UNSEEN).isEmpty()
                && mayBeOutOfStep(view, now);
        OutageCause found = mayBeBlackout ? OutageCause.UNSEEN : shown;
        if (found == OutageCause.UNSEEN && !isFirstPoll() && lapse.isEmpty() && !isOverdue(now)) {
            return;
        }
        // A whole failover may fall between two polls.
        boolean hasNewOwner = VmWork.hasLeftSilentHost(vm, lapse.map(Open::host).orElse(host), view);
        boolean isTakenFromHost = (hasNewOwner || !(vm.phase() instanceof Phase.Placed))
                && !vm.has(OutsideAct.Kind.TAKEN_AWAY)
                && lapse.map(open -> open.cause == OutageCause.UNSEEN).orElse(!isFirstPoll());
        OutageCause cause = switch (found) {
            case NOT_STARTED -> intent.cause().orElse(isTakenFromHost ? OutageCause.HOST_LOST : found);
            // A saved guest stays so for a moment after its start has been ordered.
            case PAUSED -> intent.cause().orElse(found);
            default -> found;
        };
        // The record may already name the next owner.
        String blamed = isTakenFromHost ? lapse.map(Open::host).orElse(host) : host;
        change(cause, blamed, now);
    }

    /**
     * Returns whether the record and the reports may only disagree about a migration's switch-over. They show a stop
     * once all its hosts have polled their guests well after the VM was first missed.
     */
    private boolean mayBeOutOfStep(ClusterView view, Instant now) {
        Instant missed = missedAt.orElse(now);
        Instant polled = now.minus(VmWork.sinceOldestPoll(migrationHosts, view));
        return migratingAt.plus(ShiftRecorder.GAP_MAX).isAfter(missed)
                && polled.isBefore(missed.plus(ShiftRecorder.GAP_MAX));
    }

    /** A lapse begins at the last confirmation. An unplanned outage keeps its first cause. */
    private void change(OutageCause cause, String blamed, Instant now) {
        Open open = lapse.orElseGet(() -> isOverdue(now) ? unconfirmed() : new Open(confirmedAt, cause, blamed));
        boolean continues = open.cause == cause || (open.cause.isUnplanned() && cause.isUnplanned());
        if (lapse.isEmpty() || !continues) {
            downAt = now;
        }
        lapse = Optional.of(open);
        if (!continues) {
            close(now, "");
            lapse = Optional.of(new Open(now, cause, blamed));
        }
    }

    private boolean isOverdue(Instant time) {
        return time.isAfter(confirmedAt.plus(ShiftRecorder.GAP_MAX));
    }

    private Open unconfirmed() {
        return new Open(confirmedAt, OutageCause.UNSEEN, host);
    }

    private void close(Instant at, String backOn) {
        lapse.filter(open -> at.isAfter(open.since))
                .ifPresent(open -> ended.accept(new Lapse(
                        id.value(), open.since, Optional.of(at), open.cause, open.host, backOn, signOfLife(open))));
        lapse = Optional.empty();
        hasOutlivedFence = false;
    }

    /** Returns where the VM worked before the lapse that has just ended, which may blame a host that could not start it. */
    String formerHost() {
        return lapse.isPresent() ? workedOn : workedOnBefore;
    }

    /** Returns the time of the last poll that found the VM working. */
    Instant confirmedAt() {
        return confirmedAt;
    }

    /** Returns the lapse that has not ended yet, if any. It may have begun before the current shift. */
    Optional<Lapse> current(Instant now) {
        boolean isUnconfirmed = lapse.isEmpty() && now.isAfter(confirmedAt.plus(CONFIRMATION_AGE_MAX));
        // While the signs go on, each poll would change the lapse.
        boolean haveSignsEnded = hasOutlivedFence
                || now.isAfter(hostAliveAt.plus(WindowsCluster.HEARTBEATS).plus(ShiftRecorder.GAP_MAX));
        return (isUnconfirmed ? Optional.of(unconfirmed()) : lapse)
                .map(open -> new Lapse(
                        id.value(),
                        open.since,
                        Optional.empty(),
                        open.cause,
                        open.host,
                        "",
                        signOfLife(open).filter(_ -> haveSignsEnded)));
    }

    /** Returns until when the host outlived its agent, if that is longer than the lapse itself shows. */
    private Optional<Instant> signOfLife(Open open) {
        boolean tellsMore = hasOutlivedFence
                || hostAliveAt.isAfter(open.since.plus(ShiftRecorder.GAP_MAX))
                || (acquaintance != Acquaintance.CONFIRMED && hostAliveAt.isAfter(Instant.MIN));
        return Optional.of(hostAliveAt).filter(_ -> open.cause == OutageCause.UNSEEN && tellsMore);
    }
}
