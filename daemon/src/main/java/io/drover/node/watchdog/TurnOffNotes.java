package io.drover.node.watchdog;

import io.drover.model.VmId;
import io.drover.node.watchdog.LeaseTurnOff.Caller;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which guests agent or watchdog process may have turned off for the lease. Such a guest can look shut down, and would stay off
 * without its note. The notes are part of the {@link WatchdogPage}, and share its room for 442 guests with the paused ones.
 * For further guests there is only the hold mark. Thread-safe; times are monotonic nanoseconds.
 *
 * <p>A note is one word. From its lowest bits up, it has the hash of the VM's name, a zero bit, a bit for each caller,
 * and the second until which the turn-off may take effect.
 */
public final class TurnOffNotes {
    private static final int CALLERS_AT = Integer.SIZE + 1;
    private static final int SECOND_AT = CALLERS_AT + Caller.values().length;
    private static final long KEY = (1L << SECOND_AT) - 1;

    private final WatchdogPage page;

    TurnOffNotes(WatchdogPage page) {
        this.page = page;
    }

    /** Writes or replaces a caller's note. The two callers have their own, because either may hang in a request. */
    void note(VmId vm, Caller caller, long mayTakeEffectUntil) {
        long key = 1L << (caller == Caller.AGENT ? CALLERS_AT : CALLERS_AT + 1) | Integer.toUnsignedLong(hash(vm));
        // The fraction of a second is rounded up.
        long note = (seconds(mayTakeEffectUntil) + 1) << SECOND_AT | key;
        if (!replaceFirst(word -> (word & KEY) == key, note)) {
            var _ = replaceFirst(word -> word == 0, note);
        }
    }

    private boolean replaceFirst(Predicate<Long> which, long note) {
        for (int at = WatchdogPage.AT_HELD_GUESTS; at < WatchdogPage.AT_SUCCESSION; at += Long.BYTES) {
            long word = page.get(at);
            if (which.test(word) && page.replace(at, word, note)) {
                return true;
            }
        }
        return false;
    }

    /** Returns those of these VMs that have a note. */
    public Set<VmId> among(Collection<VmId> vms) {
        Set<VmId> noted = new HashSet<>();
        for (int at = WatchdogPage.AT_HELD_GUESTS; at < WatchdogPage.AT_SUCCESSION; at += Long.BYTES) {
            long word = page.get(at);
            if (isNote(word)) {
                vms.stream().filter(vm -> hash(vm) == (int) word).forEach(noted::add);
            }
        }
        return noted;
    }

    /** Removes a VM's notes whose turn-off could not take effect after this time. */
    public void removeIfOver(VmId vm, long time) {
        for (int at = WatchdogPage.AT_HELD_GUESTS; at < WatchdogPage.AT_SUCCESSION; at += Long.BYTES) {
            long word = page.get(at);
            // The shift makes the difference wrap around as the stored seconds do.
            if (isNote(word) && hash(vm) == (int) word && (seconds(time) << SECOND_AT) - (word & ~KEY) >= 0) {
                var _ = page.replace(at, word, 0);
            }
        }
    }

    private static boolean isNote(long word) {
        return (word & KEY) >>> CALLERS_AT != 0;
    }

    private static int hash(VmId vm) {
        return vm.value().hashCode();
    }

    private static long seconds(long nanos) {
        return Duration.ofNanos(nanos).toSeconds();
    }
}
