package io.drover.engine.watchdog;

import io.drover.engine.watchdog.Deadlines.Duty;
import io.drover.engine.watchdog.WatchdogRules.Act;
import io.drover.model.VmId;
import java.util.Optional;

/**
 * Decides about one guest that stands still after its lease has ended. It keeps its memory, in place or saved, unless
 * another host asks for the disks and no save frees them. Times are in nanoseconds on the monotonic clock.
 */
final class PausedGuest {
    private static final long READ_EVERY = 500_000_000L;
    private static final long SAVE_EVERY = 10_000_000_000L;

    /** How long a new owner waits for a save. */
    private static final long SAVE_LIMIT = 20_000_000_000L;

    private final VmId vm;

    /** The request found first. It may have been left by an owner of long ago, so only a later one counts. */
    private Optional<String> firstRequest = Optional.empty();

    private boolean isWanted;

    /** When to read the request next; empty while that is being done. */
    private Optional<Long> readAt;

    private Save save = Save.NOT_BEGUN;
    private long saveSince;
    private long saveNotBefore;

    private enum Save {
        NOT_BEGUN,
        BEGUN,
        FAILED
    }

    PausedGuest(VmId vm, long now) {
        this.vm = vm;
        this.readAt = Optional.of(now);
        this.saveNotBefore = now;
    }

    /** Returns what to do now. The caller reports the outcome of a read or a failed save. */
    Optional<Act> act(Duty duty, long now) {
        if (duty == Duty.CLEAR) {
            boolean isHopeless = save == Save.FAILED || (save == Save.BEGUN && now - saveSince > SAVE_LIMIT);
            if (isWanted && isHopeless) {
                return Optional.of(new Act.End(vm, true));
            }
            boolean isDue = save == Save.NOT_BEGUN || (save == Save.FAILED && now - saveSince > SAVE_EVERY);
            if (isDue && now - saveNotBefore >= 0) {
                save = Save.BEGUN;
                saveSince = now;
                return Optional.of(new Act.Save(vm));
            }
        }
        if (isWanted || readAt.filter(at -> now - at >= 0).isEmpty()) {
            return Optional.empty();
        }
        readAt = Optional.empty();
        return Optional.of(new Act.ReadRequest(vm));
    }

    /**
     * Records the request that lies beside the disk.
     *
     * @param token an empty string if there is none; empty if that is unknown
     */
    void requestRead(Optional<String> token, long now) {
        readAt = Optional.of(now + READ_EVERY);
        if (firstRequest.isEmpty()) {
            firstRequest = token;
        }
        isWanted |= token.filter(found -> !found.isEmpty()).isPresent() && !token.equals(firstRequest);
    }

    void runsAgain(long now) {
        saveNotBefore = now + WatchdogRules.REST_BEFORE_SAVE.toNanos();
    }

    void notSaved(long now) {
        save = Save.FAILED;
        saveSince = now;
    }
}
