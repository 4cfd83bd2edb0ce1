package io.drover.engine.guard;

import io.drover.engine.guard.Deadlines.Duty;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what a guard does with each guest. Guests are handled independently, so an unresponsive one delays no others.
 * All state can be rediscovered, and guests are checked again after each action, so the guard also kills a guest
 * resumed by an agent that wakes up too late. Not thread-safe.
 *
 * <p>Times are in nanoseconds on the monotonic clock.
 */
public final class GuardWatch {
    /** How long a guest's state may stay unknown after the lease expires. */
    private static final long UNKNOWN_LIMIT_NANOS = 200_000_000L;

    /** The guests in the host's memory, from the latest listing since the lease was last valid. */
    private List<VmId> present = List.of();

    /** Whether each guest was running at its last check; absent if there is no valid result. */
    private final Map<VmId, Boolean> executing = new HashMap<>();

    /** Since when each guest's state has been unknown after the lease expired. */
    private final Map<VmId, Long> unknownSince = new HashMap<>();

    /** When each guest was paused. Checks started before then are stale. */
    private final Map<VmId, Long> heldAt = new HashMap<>();

    private final Set<VmId> beingHeld = new HashSet<>();

    /** Guests whose kill was requested, and when the request completed; empty while it is in progress. */
    private final Map<VmId, Optional<Long>> ending = new HashMap<>();

    /** When the lease was first seen to have expired; empty until then. */
    private Optional<Long> endSeenAt = Optional.empty();

    /** Whether {@link #present} is from an earlier listing, because there is none since the lease was last valid. */
    private boolean isAssumed;

    private boolean isListed;

    public GuardWatch() {}

    /** An action to take on a guest. */
    public sealed interface Act {
        VmId vm();

        /** Pause the guest, and report the outcome to {@link GuardWatch#held} or {@link GuardWatch#notHeld}. */
        record Hold(VmId vm) implements Act {}

        /**
         * Forcibly kill the guest, and report the outcome to {@link GuardWatch#ended} or {@link GuardWatch#notEnded}.
         */
        record End(VmId vm, String why) implements Act {}
    }

    /** Discards the observations, which are stale because the lease is valid. */
    public void forget() {
        present = List.of();
        isAssumed = false;
        isListed = false;
        executing.clear();
        unknownSince.clear();
        heldAt.clear();
        endSeenAt = Optional.empty();
    }

    /**
     * Records the guests in the host's memory.
     *
     * @param askedAt when the listing was requested; guests killed since count as present until the next listing
     */
    public void listed(List<VmId> guests, long askedAt) {
        present = List.copyOf(guests);
        isAssumed = false;
        isListed = true;
        Set<VmId> here = new HashSet<>(guests);
        executing.keySet().retainAll(here);
        unknownSince.keySet().retainAll(here);
        ending.values().removeIf(done -> done.filter(at -> askedAt - at >= 0).isPresent());
    }

    /** Goes by the guests of an earlier listing, unless there is a current one. Any of them may be running. */
    public void assume(List<VmId> guests) {
        if (!isListed) {
            present = List.copyOf(guests);
            isAssumed = true;
        }
    }

    /**
     * Returns the actions to take now.
     *
     * @param duty what the deadlines require
     */
    public List<Act> acts(Duty duty, long now) {
        if (duty == Duty.KILL && endSeenAt.isEmpty()) {
            endSeenAt = Optional.of(now);
            // The agent may have paused the guests at the last moment, so check them again.
            executing.values().removeIf(executes -> executes);
        }
        List<Act> acts = new ArrayList<>();
        for (VmId vm : present) {
            switch (duty) {
                case NONE -> {}
                case HOLD -> {
                    if (executing.getOrDefault(vm, isAssumed) && beingHeld.add(vm)) {
                        acts.add(new Act.Hold(vm));
                    }
                }
                case KILL -> reasonToEnd(vm, now).ifPresent(why -> end(vm, why, acts));
                case CLEAR -> end(vm, "the lease ended long ago; another node may have it by now", acts);
            }
        }
        return acts;
    }

    private void end(VmId vm, String why, List<Act> acts) {
        if (ending.putIfAbsent(vm, Optional.empty()) == null) {
            acts.add(new Act.End(vm, why));
        }
    }

    /**
     * Returns why a guest must be killed after lease expiry, or empty if it is known not to be running or still has
     * time to answer.
     */
    private Optional<String> reasonToEnd(VmId vm, long now) {
        Boolean known = executing.get(vm);
        if (known != null) {
            unknownSince.remove(vm);
            return known ? Optional.of("the lease has ended") : Optional.empty();
        }
        long since = unknownSince.computeIfAbsent(vm, unused -> now);
        return now - since > UNKNOWN_LIMIT_NANOS
                ? Optional.of("the lease has ended, and it does not say whether it executes")
                : Optional.empty();
    }

    /**
     * Records whether a guest is running.
     *
     * @param executes empty if unknown
     * @param askedAt when the check started; the guest may have been paused since
     */
    public void found(VmId vm, Optional<Boolean> executes, long askedAt) {
        if (executes.isEmpty()) {
            executing.remove(vm);
        } else if (!executes.get() || !isOutOfDate(vm, askedAt)) {
            executing.put(vm, executes.get());
        }
    }

    private boolean isOutOfDate(VmId vm, long askedAt) {
        return endSeenAt.filter(end -> askedAt - end < 0).isPresent()
                || Optional.ofNullable(heldAt.get(vm))
                        .filter(held -> askedAt - held < 0)
                        .isPresent();
    }

    /** Records that a guest was paused. */
    public void held(VmId vm, long now) {
        beingHeld.remove(vm);
        heldAt.put(vm, now);
        executing.put(vm, false);
    }

    /** Records that a guest could not be paused. */
    public void notHeld(VmId vm) {
        beingHeld.remove(vm);
    }

    /** Records that a kill was sent. It is sent again if the guest appears in a later listing. */
    public void ended(VmId vm, long now) {
        ending.put(vm, Optional.of(now));
    }

    /** Records that a kill could not be sent. */
    public void notEnded(VmId vm) {
        ending.remove(vm);
    }

    /** Whether every guest is known not to be running. */
    public boolean allStand() {
        return !isAssumed && present.stream().allMatch(vm -> Boolean.FALSE.equals(executing.get(vm)));
    }
}
