package io.drover.node.lease;

import io.drover.engine.agent.InheritedLease;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.QuorumEra;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.node.port.Disk;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One incarnation's lease, as it affects the node's VMs. Thread-safe and non-blocking.
 *
 * @param disk stores the list of guests the lease covers
 */
public record NodeLease(LeaseKeeper keeper, long incarnation, Disk disk) {
    /**
     * Returns the lease state, computed from the monotonic clock rather than cached. It is {@link LeaseState#NONE}
     * until the voters have made promises to this particular incarnation.
     */
    public LeaseState state() {
        return keeper.state(incarnation);
    }

    /** Returns the era in which this node asks for its lease. */
    public QuorumEra era(ClusterSettings settings) {
        return new QuorumEra(keeper.recordsSince(), QuorumEra.numberOf(keeper.voters(), settings));
    }

    /** Returns whether a voter has reported this incarnation as revoked. */
    public boolean isRevoked() {
        return keeper.isRevoked(incarnation);
    }

    /**
     * Returns the remainder of the previous process's or incarnation's lease.
     *
     * @param now the time on the agent's clock, which the result also uses
     */
    public Optional<InheritedLease> inherited(Instant now) {
        return keeper.inherited(incarnation)
                .map(left -> new InheritedLease(
                        now.plus(left.pausesIn()), now.plus(left.endsIn()), now.plus(left.givesUpIn())));
    }

    /** Returns whether no earlier incarnation has held a lease as a member since the host booted. */
    public boolean isFirstOfBoot() {
        return keeper.isFirstOfBoot(incarnation);
    }

    /** Returns whether paused guests were paused because of the lease rather than by an operator. */
    public boolean isHoldMarkSet() {
        return keeper.isHoldMarkSet();
    }

    /** Notes that the agent enforces the lease now, and returns whether it has the grace of a late return. */
    public boolean checkLateReturn() {
        return keeper.checkLateReturn();
    }

    /** Returns the protected guests that the watchdog process has paused, if it has paused one since the last call. */
    public List<VmId> takePausedByWatchdog() {
        return keeper.page()
                .takePaused()
                .map(isPaused ->
                        guests().entries().keySet().stream().filter(isPaused).toList())
                .orElse(List.of());
    }

    /** Notes that a guest was saved for the lease, or may yet be paused for it. Once this returns, the note outlives the process. */
    public void noteHeldForLease(VmId vm) {
        keeper.page().noteHeld(vm);
    }

    /**
     * Returns the guests of a poll that have such a note, and forgets those that have run since. A running guest that is
     * no longer listed keeps its note while the hold mark is set, because a call to pause it may still take effect.
     */
    public List<VmId> heldForLease(List<GuestStatus> polled) {
        Optional<ProtectedGuests> underMark = isHoldMarkSet() ? disk.protectedGuests() : Optional.empty();
        return keeper.page()
                .keepHeld(polled.stream()
                        .filter(guest -> switch (guest.state()) {
                            case SAVED, PAUSED -> true;
                            case RUNNING ->
                                underMark
                                        .filter(listed -> !listed.contains(guest.vm()))
                                        .isPresent();
                            default -> false;
                        })
                        .map(GuestStatus::vm)
                        .toList());
    }

    /** Makes the lease long enough to pause the guests of a poll that it covers. */
    public void guestsAre(List<GuestStatus> polled) {
        ProtectedGuests listed = guests();
        keeper.guestsAre((int) polled.stream()
                .filter(guest ->
                        guest.state().isInMemory() && listed.vmOf(guest).isPresent())
                .count());
    }

    /** Sets or clears the hold mark. Once this returns, the change outlives the process. */
    public void setHoldMark(boolean isSet) {
        keeper.setHoldMark(isSet);
    }

    /** Returns the guests that the lease covers. A node has that list before it joins. */
    public ProtectedGuests guests() {
        return disk.protectedGuests().orElseThrow();
    }

    /** Persists the list of covered guests. Once this returns, the watchdog process and later processes use it. */
    public void keep(ProtectedGuests guests) {
        disk.keep(guests);
        keeper.page().listChanged();
    }

    /** Replaces the listener that runs on the lease's loop when any of this state may have changed. */
    public void onChange(Runnable listener) {
        keeper.onChange(listener);
    }
}
