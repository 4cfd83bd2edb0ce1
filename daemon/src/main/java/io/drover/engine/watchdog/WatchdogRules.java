package io.drover.engine.watchdog;

import io.drover.engine.watchdog.Deadlines.Duty;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what a watchdog process does with each guest. Guests are handled independently, so an unresponsive one delays no others.
 * All state can be rediscovered, and guests are checked again after each action, so the watchdog process also stops a guest
 * resumed by an agent that wakes up too late. Not thread-safe.
 *
 * <p>Times are in nanoseconds on the monotonic clock.
 */
public final class WatchdogRules {
    /**
     * How long a guest stays paused before agent or watchdog process save it. Hyper-V does not say whether a VM that it is saving
     * runs, so the watchdog process must have seen it paused, or it would turn it off.
     */
    public static final Duration REST_BEFORE_SAVE = Duration.ofSeconds(2);

    /**
     * How long the pause may be under way of a guest that has begun to run after the lease ended. Hyper-V does that when
     * storage returns, and so does a backup that has saved it. It has its disks open, so no other host runs it. A host
     * that has longer for its first pause has as long for this one.
     */
    public static final Duration SECOND_PAUSE = Duration.ofSeconds(2);

    /** How long a guest's state may stay unknown before it is paused. */
    private static final long UNKNOWN_LIMIT_NANOS = 200_000_000L;

    /** How long the watchdog process tries to pause a guest that has begun to run again after the lease expired. */
    private static final long PAUSE_LIMIT_NANOS = 500_000_000L;

    /** How long a kill counts without a listing. Hyper-V may restart a guest whose process has ended. */
    private static final long END_AGAIN_NANOS = 1_000_000_000L;

    /** How long a failing kill is repeated at every poll. After that it waits for a listing, or at most a second. */
    private static final long FAST_RETRIES_NANOS = 5_000_000_000L;

    /** Since when every kill of each guest has failed. */
    private final Map<VmId, Long> failingSince = new HashMap<>();

    /** The guests in the host's memory, from the latest listing since the lease was last valid. */
    private List<VmId> present = List.of();

    /** Whether each guest was running at its last check; absent if there is no valid result. */
    private final Map<VmId, Boolean> executing = new HashMap<>();

    /** Since when each guest's state has been unknown. */
    private final Map<VmId, Long> unknownSince = new HashMap<>();

    /** When each guest was paused. Checks started before then are stale. */
    private final Map<VmId, Long> heldAt = new HashMap<>();

    /** The guests that have been known to stand still since the lease expired. */
    private final Map<VmId, PausedGuest> paused = new HashMap<>();

    /** The guests that have come into memory since a listing that was asked for after the lease expired. */
    private final Set<VmId> newcomers = new HashSet<>();

    /** Since when a paused guest runs again, or a newcomer runs. */
    private final Map<VmId, Long> runningSince = new HashMap<>();

    private final Set<VmId> beingHeld = new HashSet<>();

    /** Guests whose kill was requested, and when the request completed; empty while it is in progress. */
    private final Map<VmId, Optional<Long>> ending = new HashMap<>();

    /** When the lease was first seen to have expired; empty until then. */
    private Optional<Long> endSeenAt = Optional.empty();

    /** Whether {@link #present} is from an earlier listing, because there is none since the lease was last valid. */
    private boolean isAssumed;

    /** When the listing of {@link #present} was asked for; empty if there is none since the lease was last valid. */
    private Optional<Long> listedAt = Optional.empty();

    private long secondPauseNanos = SECOND_PAUSE.toNanos();

    public WatchdogRules() {}

    /** Adopts the time to pause that these deadlines allow. */
    public void deadlinesAre(Deadlines lease) {
        secondPauseNanos = Math.max(SECOND_PAUSE.toNanos(), lease.killAt() - lease.holdAt());
    }

    /** An action to take on a guest. */
    public sealed interface Act {
        VmId vm();

        /** Pause the guest, and report the outcome to {@link WatchdogRules#held} or {@link WatchdogRules#notHeld}. */
        record Hold(VmId vm) implements Act {}

        /**
         * Turn the guest off, and report the outcome to {@link WatchdogRules#ended}, {@link WatchdogRules#spared} or {@link
         * WatchdogRules#notEnded}.
         *
         * @param isForDisks whether another host needs its disks; otherwise it is read again, and spared unless it runs
         */
        record End(VmId vm, boolean isForDisks) implements Act {}

        /** Save the paused guest, and report a failure to {@link WatchdogRules#notSaved}. */
        record Save(VmId vm) implements Act {}

        /** Read whether another host asks for the guest's disks, and report to {@link WatchdogRules#requestRead}. */
        record ReadRequest(VmId vm) implements Act {}
    }

    /** Discards the observations, which are stale because the lease is valid. */
    public void forget() {
        present = List.of();
        isAssumed = false;
        listedAt = Optional.empty();
        newcomers.clear();
        executing.clear();
        unknownSince.clear();
        heldAt.clear();
        paused.clear();
        runningSince.clear();
        failingSince.clear();
        endSeenAt = Optional.empty();
    }

    /**
     * Records the guests in the host's memory.
     *
     * @param askedAt when the listing was requested; guests killed since count as present until the next listing
     */
    public void listed(List<VmId> guests, long askedAt) {
        Set<VmId> here = new HashSet<>(guests);
        if (listedAt.filter(this::isAfterTheEnd).isPresent()) {
            Set<VmId> before = new HashSet<>(present);
            guests.stream().filter(vm -> !before.contains(vm)).forEach(newcomers::add);
        }
        present = List.copyOf(guests);
        isAssumed = false;
        listedAt = Optional.of(askedAt);
        newcomers.retainAll(here);
        executing.keySet().retainAll(here);
        unknownSince.keySet().retainAll(here);
        paused.keySet().retainAll(here);
        runningSince.keySet().retainAll(here);
        failingSince.keySet().retainAll(here);
        ending.values().removeIf(done -> done.filter(at -> askedAt - at >= 0).isPresent());
    }

    /** Goes by the guests of an earlier listing, unless there is a current one. Any of them may be running. */
    public void assume(List<VmId> guests) {
        if (listedAt.isEmpty()) {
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
        if ((duty == Duty.KILL || duty == Duty.CLEAR) && endSeenAt.isEmpty()) {
            endSeenAt = Optional.of(now);
        }
        List<Act> acts = new ArrayList<>();
        for (VmId vm : present) {
            switch (duty) {
                case NONE -> {}
                case HOLD -> {
                    if (needsPause(vm, now) && beingHeld.add(vm)) {
                        acts.add(new Act.Hold(vm));
                    }
                }
                case KILL, CLEAR ->
                    afterTheEnd(vm, duty, now).filter(act -> isNew(act, now)).ifPresent(acts::add);
            }
        }
        return acts;
    }

    /** A guest whose state is still unknown when the lease ends is turned off, so a pause is its only chance. */
    private boolean needsPause(VmId vm, long now) {
        Boolean executes = executing.get(vm);
        if (executes != null) {
            unknownSince.remove(vm);
            return executes;
        }
        return isAssumed || now - unknownSince.computeIfAbsent(vm, _ -> now) > UNKNOWN_LIMIT_NANOS;
    }

    private boolean isNew(Act act, long now) {
        if (act instanceof Act.End) {
            if (ending.getOrDefault(act.vm(), Optional.empty())
                    .filter(at -> now - at >= END_AGAIN_NANOS)
                    .isPresent()) {
                ending.remove(act.vm());
            }
            return ending.putIfAbsent(act.vm(), Optional.empty()) == null;
        }
        return !(act instanceof Act.Hold) || beingHeld.add(act.vm());
    }

    private Optional<Act> afterTheEnd(VmId vm, Duty duty, long now) {
        if (stands(vm)) {
            runningSince.remove(vm);
            return Optional.ofNullable(paused.get(vm)).flatMap(guest -> guest.act(duty, now));
        }
        Optional.ofNullable(paused.get(vm)).ifPresent(guest -> guest.runsAgain(now));
        long limit = beingHeld.contains(vm) ? secondPauseNanos : PAUSE_LIMIT_NANOS;
        boolean hasStood = paused.containsKey(vm) || newcomers.contains(vm);
        boolean mayPause = hasStood && now - runningSince.computeIfAbsent(vm, _ -> now) < limit;
        return Optional.of(mayPause ? new Act.Hold(vm) : new Act.End(vm, false));
    }

    /**
     * Records whether a guest is running.
     *
     * @param executes empty if unknown
     * @param askedAt when the check started; the guest may have been paused since
     */
    public void found(VmId vm, Optional<Boolean> executes, long askedAt) {
        if (executes.isEmpty()) {
            // A paused guest whose storage hangs may stop answering, and is no less paused for that.
            if (!paused.containsKey(vm)) {
                executing.remove(vm);
            }
        } else if (!executes.get()) {
            noteStanding(vm, askedAt);
        } else if (!isOutOfDate(vm, askedAt)) {
            executing.put(vm, true);
        }
    }

    private void noteStanding(VmId vm, long at) {
        executing.put(vm, false);
        if (isAfterTheEnd(at)) {
            paused.computeIfAbsent(vm, _ -> new PausedGuest(vm, at));
        }
    }

    private boolean isAfterTheEnd(long at) {
        return endSeenAt.filter(end -> at - end >= 0).isPresent();
    }

    /**
     * Records the last request for a guest's disks.
     *
     * @param token an empty string if there is none; empty if that is unknown
     */
    public void requestRead(VmId vm, Optional<String> token, long now) {
        Optional.ofNullable(paused.get(vm)).ifPresent(guest -> guest.requestRead(token, now));
    }

    /** Records that a guest could not be saved. */
    public void notSaved(VmId vm, long now) {
        Optional.ofNullable(paused.get(vm)).ifPresent(guest -> guest.notSaved(now));
    }

    private boolean isOutOfDate(VmId vm, long askedAt) {
        Long held = heldAt.get(vm);
        return held != null && askedAt - held < 0;
    }

    /** Records that a guest was paused. */
    public void held(VmId vm, long now) {
        beingHeld.remove(vm);
        heldAt.put(vm, now);
        noteStanding(vm, now);
    }

    /** Records that a guest could not be paused. */
    public void notHeld(VmId vm) {
        beingHeld.remove(vm);
    }

    /** Records that a kill was sent. It is sent again if the guest appears in a later listing, or if none comes. */
    public void ended(VmId vm, long now) {
        failingSince.remove(vm);
        ending.put(vm, Optional.of(now));
    }

    /** Records that a kill was not needed, because the guest does not run. */
    public void spared(VmId vm, long now) {
        failingSince.remove(vm);
        ending.remove(vm);
        if (present.contains(vm)) {
            noteStanding(vm, now);
        }
    }

    /** Records that a kill was withdrawn, or could not be sent. */
    public void notEnded(VmId vm, long now) {
        if (now - failingSince.computeIfAbsent(vm, _ -> now) < FAST_RETRIES_NANOS) {
            ending.remove(vm);
        } else {
            ending.put(vm, Optional.of(now));
        }
    }

    /** Returns whether the last kill of a guest has failed. */
    public boolean isKillFailing(VmId vm) {
        return failingSince.containsKey(vm);
    }

    /** Returns whether a guest is known not to be running. */
    public boolean stands(VmId vm) {
        return Boolean.FALSE.equals(executing.get(vm));
    }

    /** Whether every guest is known not to be running. */
    public boolean allStand() {
        return !isAssumed && present.stream().allMatch(this::stands);
    }
}
