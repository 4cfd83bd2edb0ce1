package io.drover.engine.agent;

import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.OutsideAct;
import io.drover.model.VmRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which of the host's guests is the VM. Each poll decides that anew, so any state may follow any other. */
final class GuestMatch {
    enum State {
        /** No guest here is the VM. */
        ABSENT,
        /** A guest has its name, and has not been compared with a record. */
        PRESUMED,
        /** The guest has been compared with a record, and is this VM even if its files move. */
        IDENTIFIED
    }

    private final KnownRecord known;
    private final Presence presence;
    private final Lookalikes lookalikes = new Lookalikes();
    private State state = State.ABSENT;
    private @Nullable GuestStatus guest;
    private int candidates;

    GuestMatch(KnownRecord known, Presence presence) {
        this.known = known;
        this.presence = presence;
    }

    State state() {
        return state;
    }

    /**
     * Chooses among all guests that the hypervisor reports under the VM's name.
     *
     * @return whether another guest with the same name has appeared
     */
    boolean see(List<GuestStatus> named) {
        List<GuestStatus> fitting = new ArrayList<>();
        List<GuestStatus> others = new ArrayList<>();
        named.forEach(each -> (fits(each) ? fitting : others).add(each));
        candidates = fitting.size();
        if (fitting.isEmpty()) {
            forget();
        } else {
            guest = fitting.get(0);
            state = record() == null ? State.PRESUMED : State.IDENTIFIED;
        }
        return lookalikes.see(others, record());
    }

    /** Compares the guest with a new record. Returns whether it is another VM or a copy, and has been forgotten. */
    boolean dropIfMistaken() {
        if (guest == null) {
            return false;
        }
        if (fits(guest)) {
            state = State.IDENTIFIED;
            return false;
        }
        forget();
        return true;
    }

    /** A VM is its identifier and the place of its definition, unless it is known to have taken its files elsewhere. */
    private boolean fits(GuestStatus found) {
        VmRecord record = record();
        if (found.isReplica() || (record != null && !found.isOf(record.spec()))) {
            return false;
        }
        if (record == null || !found.hasOtherFilesThan(record.spec())) {
            return true;
        }
        boolean isInMemory = found.state().isInMemory();
        boolean isExpected = known.isAssigned() || record.has(OutsideAct.Kind.TAKEN_AWAY);
        return (state == State.IDENTIFIED && (isInMemory || presence.isOwn()))
                || (isInMemory && isExpected && lookalikes.state() != Lookalikes.State.RESTING_COPY);
    }

    /** Applies the result of a hypervisor call. The next poll may add detail. */
    void becomes(GuestState next) {
        VmRecord record = record();
        if (guest != null) {
            guest = guest.in(next);
        } else if (next == GuestState.RUNNING && record != null) {
            state = State.PRESUMED;
            guest = new GuestStatus(record.id(), next, record.spec().memory(), false, "");
        }
    }

    void forget() {
        state = State.ABSENT;
        guest = null;
    }

    @Nullable
    GuestStatus guest() {
        return guest;
    }

    /** Returns whether the last poll found several guests that match the VM and cannot be told apart. */
    boolean isAmbiguous() {
        return candidates > 1;
    }

    /** Returns whether the last poll found a replica or another copy of the VM, which is not its guest. */
    boolean hasCopy() {
        return lookalikes.hasCopy();
    }

    private @Nullable VmRecord record() {
        SeenVm seen = known.seen();
        return seen == null ? null : seen.record();
    }
}
