package io.drover.api.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.node.FencingState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Lapse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows one VM through a coordinator's views, and finds the times in which it was down or not seen. Not thread-safe. */
final class LapseTracker {
    /** A planned outage becomes unplanned once the VM has been waiting to start for this long, except in a rolling update. */
    static final Duration START_TIME = Duration.ofMinutes(2);

    /** A report on the current watch counts the time since a confirmation as uptime for at most this long. */
    private static final Duration CONFIRMATION_AGE_MAX = Duration.ofSeconds(4);

    private final VmId id;
    private final Consumer<Lapse> ended;
    private final StopIntent intent = new StopIntent();
    private Acquaintance acquaintance = Acquaintance.FIRST_POLL;
    private Optional<Open> lapse = Optional.empty();
    private Optional<VmFailure> lastFailure = Optional.empty();

    private Instant migratingAt = Instant.MIN;

    /** When the open lapse was first seen. An earlier confirmation does not end it. */
    private Instant downAt = Instant.MIN;

    private Instant confirmedAt;
    private Instant hostAliveAt = Instant.MIN;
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

    private record Open(Instant since, OutageCause cause, String host, boolean isPresumedDown) {}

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
        noteSignOfLife(vm, view, now);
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
        }
        // A crash and its restart may both fall between two looks.
        newFailure(vm, view, lack).ifPresent(failure -> failed(failure, now));
        confirmation.ifPresent(found -> confirmed(found.host(), now.minus(found.age())));
        lack.ifPresent(cause -> lacks(vm, view, cause, now));
    }

    /** A new coordinator takes the last sign that the voters have seen, also of a host that it already presumes dead. */
    private void noteSignOfLife(VmRecord vm, ClusterView view, Instant now) {
        Optional<NodeView> silent = isFirstPoll()
                ? vm.phase().node().flatMap(view::node)
                : lapse.filter(open -> !open.isPresumedDown && !open.host.isEmpty())
                        .flatMap(open -> view.node(new NodeId(open.host)))
                        .filter(node -> node.record().fencing() == FencingState.CLEAR);
        silent.flatMap(node -> VmWork.sinceSignOfLife(node, view)).ifPresent(age -> hostAliveAt = now.minus(age));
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
            change(OutageCause.HOST_LOST, host, false, now);
        } else if (confirmation.isEmpty() && (isFirstPoll() || lapse.isPresent() || isOverdue(now))) {
            // A shorter gap may be the end of a live migration, and Windows has yet to give its reason for any other.
            OutageCause cause = RoleWork.lack(vm, view, windows);
            if (lapse.isEmpty() && cause != OutageCause.UNSEEN) {
                lapse = Optional.of(new Open(confirmedAt, cause, host, false));
                downAt = now;
            }
            change(cause, host, cause == OutageCause.UNSEEN && VmWork.isPresumedDown(vm, view), now);
        }
        confirmation.ifPresent(found -> confirmed(found.host(), now.minus(found.age())));
    }

    /** A failure from before the first look counts only if it is recent, and the VM still waits for its start. */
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
        if (lapse.filter(open -> open.cause != OutageCause.UNSEEN || open.isPresumedDown)
                .isPresent()) {
            close(now, node);
            lapse = Optional.of(new Open(now, OutageCause.UNSEEN, "", false));
        }
        host = "";
        change(OutageCause.UNSEEN, host, false, now);
    }

    private void failed(VmFailure failure, Instant now) {
        intent.end();
        OutageCause cause = failure.isFailover()
                ? OutageCause.HOST_LOST
                : failure.isHeldUp() ? OutageCause.STORAGE : OutageCause.CRASHED;
        lapse = lapse.map(
                open -> open.cause == OutageCause.NOT_STARTED ? new Open(open.since, cause, open.host, false) : open);
        change(cause, failure.node().value(), false, now);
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

    private void lacks(VmRecord vm, ClusterView view, OutageCause found, Instant now) {
        // Around the blackout of a live migration, the record and the two hosts' reports disagree for a moment.
        boolean mayBeBlackout = migratingAt.plus(Watcher.GAP_MAX).isAfter(now)
                && (found == OutageCause.NOT_STARTED || found == OutageCause.PAUSED);
        if ((mayBeBlackout || found == OutageCause.UNSEEN) && !isFirstPoll() && lapse.isEmpty() && !isOverdue(now)) {
            return;
        }
        // A whole failover may fall between two looks.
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
        change(cause, blamed, cause == OutageCause.UNSEEN && VmWork.isPresumedDown(vm, view), now);
    }

    /** A lapse begins at the last confirmation. An unplanned outage keeps its first cause. */
    private void change(OutageCause cause, String blamed, boolean isPresumedDown, Instant now) {
        Open open = lapse.orElseGet(() -> isOverdue(now) ? unconfirmed() : new Open(confirmedAt, cause, blamed, false));
        boolean continues = open.cause == cause || (open.cause.isUnplanned() && cause.isUnplanned());
        if (lapse.isEmpty() || !continues) {
            downAt = now;
        }
        lapse = Optional.of(
                new Open(open.since, open.cause, open.host, open.isPresumedDown || (continues && isPresumedDown)));
        if (!continues) {
            close(now, "");
            lapse = Optional.of(new Open(now, cause, blamed, isPresumedDown));
        }
    }

    private boolean isOverdue(Instant time) {
        return time.isAfter(confirmedAt.plus(Watcher.GAP_MAX));
    }

    private Open unconfirmed() {
        return new Open(confirmedAt, OutageCause.UNSEEN, host, false);
    }

    private void close(Instant at, String backOn) {
        lapse.filter(open -> at.isAfter(open.since))
                .ifPresent(open -> ended.accept(withSignOfLife(open)
                        .setUntil(Times.toProto(at))
                        .setBackOn(backOn)
                        .build()));
        lapse = Optional.empty();
    }

    /** Returns where the VM worked before the lapse that has just ended, which may blame a host that could not start it. */
    String formerHost() {
        return lapse.isPresent() ? workedOn : workedOnBefore;
    }

    /** Returns the time of the last poll that found the VM working. */
    Instant confirmedAt() {
        return confirmedAt;
    }

    /** Returns the lapse that has not ended yet, if any. It may have begun before the current watch. */
    Optional<Lapse> current(Instant now) {
        boolean isUnconfirmed = lapse.isEmpty() && now.isAfter(confirmedAt.plus(CONFIRMATION_AGE_MAX));
        return (isUnconfirmed ? Optional.of(unconfirmed()) : lapse)
                .map(open -> (open.isPresumedDown ? withSignOfLife(open) : toProto(open)).build());
    }

    /** A host outlives its agent, whose watchdog process renews the lease for a while. */
    private Lapse.Builder withSignOfLife(Open open) {
        boolean tellsMore = hostAliveAt.isAfter(open.since.plus(Watcher.GAP_MAX))
                || (acquaintance != Acquaintance.CONFIRMED && hostAliveAt.isAfter(Instant.MIN));
        return open.cause == OutageCause.UNSEEN && tellsMore
                ? toProto(open).setHostAliveUntil(Times.toProto(hostAliveAt))
                : toProto(open);
    }

    private Lapse.Builder toProto(Open open) {
        return Lapse.newBuilder()
                .setVm(id.value())
                .setSince(Times.toProto(open.since))
                .setCause(open.cause.label())
                .setHost(open.host)
                .setPresumedDown(open.isPresumedDown);
    }
}
