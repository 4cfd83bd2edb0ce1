package io.drover.engine.history;

import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.Lapse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Dates the lapses of one VM. A lapse begins at the last <i>confirmation</i>, a host's poll that found the guest working,
 * and ends at a later one. {@link LapseTracker} supplies the confirmations and the causes. Not thread-safe.
 */
final class LapseBook {
    /** A report on the current shift counts the time since a confirmation as uptime for at most this long. */
    private static final Duration CONFIRMATION_AGE_MAX = Duration.ofSeconds(4);

    private final VmId id;
    private final SilentHostSigns signs;
    private final Consumer<Lapse> ended;
    private Optional<OpenLapse> open = Optional.empty();

    /** When the open lapse was first seen. An earlier confirmation does not end it. */
    private Instant downAt = Instant.MIN;

    /** The time of the last confirmation; before the first, when the book was begun. */
    private Instant confirmedAt;

    /** When a confirmation last ended an outage. */
    private Instant recoveredAt = Instant.MIN;

    private boolean hasWorked;

    /** Where the VM is taken to be; empty if that is unknown. */
    private String host = "";

    LapseBook(VmId id, Instant now, SilentHostSigns signs, Consumer<Lapse> ended) {
        this.id = id;
        this.confirmedAt = now;
        this.signs = signs;
        this.ended = ended;
    }

    Optional<OpenLapse> open() {
        return open;
    }

    boolean isInOutage() {
        return open.filter(OpenLapse::isOutage).isPresent();
    }

    Instant confirmedAt() {
        return confirmedAt;
    }

    /** Returns whether the next confirmation should have come by this time. */
    boolean isOverdue(Instant time) {
        return time.isAfter(confirmedAt.plus(ShiftRecorder.GAP_MAX));
    }

    /** Returns whether an outage has ended after this time. */
    boolean hasRecoveredSince(Instant time) {
        return recoveredAt.isAfter(time);
    }

    String host() {
        return host;
    }

    void locate(String next) {
        host = next;
    }

    /** Takes the confirmation of a coordinator's first poll, which may be older than the book. */
    void confirmFirst(String by, Instant at) {
        confirmedAt = at;
        confirm(by, at);
    }

    /** Returns whether a confirmation is newer than the last one, and than the open lapse. */
    boolean isNews(Instant at) {
        return at.isAfter(confirmedAt) && !at.isBefore(downAt);
    }

    /** Takes a confirmation. An outage ends at once, and unknown time when confirmations come regularly again. */
    void confirm(String by, Instant at) {
        if (isInOutage()) {
            close(at, by);
            recoveredAt = at;
        } else if (!isOverdue(at)) {
            // A short gap is uptime only between two confirmations.
            close(hasWorked ? confirmedAt : at, by);
        } else if (open.isEmpty()) {
            open = Optional.of(unconfirmed());
        } else if (open.get().since().plus(UnseenTime.SHORT).isBefore(at)) {
            // On a host whose polls are always slow, this moment of uptime limits how far back a later outage is dated.
            close(at.minusMillis(1), by);
        }
        confirmedAt = at;
        hasWorked = true;
        host = by;
    }

    /**
     * Notes why the VM does not work now. The time since an overdue confirmation stays unknown, and an unplanned outage
     * keeps its first cause.
     */
    void note(OutageCause cause, String blamed, Instant now) {
        OpenLapse lapse =
                open.orElseGet(() -> isOverdue(now) ? unconfirmed() : new OpenLapse(confirmedAt, cause, blamed));
        boolean continues = lapse.cause() == cause || (lapse.cause().isUnplanned() && cause.isUnplanned());
        if (open.isEmpty() || !continues) {
            downAt = now;
        }
        open = Optional.of(lapse);
        if (!continues) {
            close(now, "");
            open = Optional.of(new OpenLapse(now, cause, blamed));
        }
    }

    /** Notes a cause that Windows states late, and that therefore holds since the last confirmation. */
    void noteSinceConfirmation(OutageCause cause, Instant now) {
        if (open.isEmpty() && cause != OutageCause.UNSEEN) {
            open = Optional.of(new OpenLapse(confirmedAt, cause, host));
            downAt = now;
        }
        note(cause, host, now);
    }

    /** Notes a recorded failure, which also explains a lapse that had only been known as a missing start. */
    void noteFailure(OutageCause cause, String blamed, Instant now) {
        open = open.map(lapse ->
                lapse.cause() == OutageCause.NOT_STARTED ? new OpenLapse(lapse.since(), cause, lapse.host()) : lapse);
        note(cause, blamed, now);
    }

    /** Notes that the guest has outlived its host's fence. That fence proves no stop, so the whole lapse is unknown time. */
    void noteOutlivedFence(String fenced, Instant now) {
        if (!signs.hasOutlivedFence()) {
            open = Optional.of(
                    new OpenLapse(open.map(OpenLapse::since).orElse(confirmedAt), OutageCause.UNSEEN, fenced));
            signs.outliveFence(now);
        }
    }

    /** Notes that a role runs on a node without an agent. An outage ends here, and unknown time begins. */
    void noteRunningUnseen(String node, Instant now) {
        if (isInOutage()) {
            close(now, node);
            open = Optional.of(new OpenLapse(now, OutageCause.UNSEEN, ""));
        }
        host = "";
        note(OutageCause.UNSEEN, host, now);
    }

    /** Returns the lapse that has not ended yet, if any. It may have begun before the current shift. */
    Optional<Lapse> current(Instant now) {
        boolean isUnconfirmed = open.isEmpty() && now.isAfter(confirmedAt.plus(CONFIRMATION_AGE_MAX));
        return (isUnconfirmed ? Optional.of(unconfirmed()) : open)
                .map(lapse -> new Lapse(
                        id.value(),
                        lapse.since(),
                        Optional.empty(),
                        lapse.cause(),
                        lapse.host(),
                        "",
                        signs.last(lapse, hasWorked).filter(_ -> signs.haveEnded(now))));
    }

    private OpenLapse unconfirmed() {
        return new OpenLapse(confirmedAt, OutageCause.UNSEEN, host);
    }

    private void close(Instant at, String backOn) {
        open.filter(lapse -> at.isAfter(lapse.since()))
                .ifPresent(lapse -> ended.accept(new Lapse(
                        id.value(),
                        lapse.since(),
                        Optional.of(at),
                        lapse.cause(),
                        lapse.host(),
                        backOn,
                        signs.last(lapse, hasWorked))));
        open = Optional.empty();
        signs.endLapse();
    }
}
