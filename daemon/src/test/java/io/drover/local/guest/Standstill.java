package io.drover.local.guest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** For how long a guest stood still, by its own serial log. */
public final class Standstill {
    private static final int SECONDS = 60;

    private Standstill() {}

    /**
     * The longest time for which the guest stood still: the ticks that two neighbouring seconds of the host's clock lack
     * together, since a standstill may begin in one and end in the next. Right to about two ticks; on a host that is too
     * busy to give the guest its processor, that shows too. Zero for a log of less than four seconds.
     *
     * @param hz the guest's ticks a second
     */
    public static Duration longest(SerialLog log, int hz) {
        List<Long> missing = missingPerSecond(log.ticks(), hz);
        long longest = 0;
        for (int i = 0; i + 1 < missing.size(); i++) {
            longest = Math.max(longest, missing.get(i) + missing.get(i + 1));
        }
        return Duration.ofNanos(longest * Duration.ofSeconds(1).toNanos() / hz);
    }

    /** Ticks that each whole second lacks; a second without any tick counts for the one before it. */
    private static List<Long> missingPerSecond(List<SerialLog.Tick> ticks, int hz) {
        List<Long> missing = new ArrayList<>();
        int begin = 0;
        boolean whole = false; // The first second has begun before the log.
        for (int i = 1; i < ticks.size(); i++) {
            int seconds = Math.floorMod(ticks.get(i).second() - ticks.get(begin).second(), SECONDS);
            if (seconds == 0) {
                continue;
            }
            if (whole) {
                missing.add(Math.max(0, (long) seconds * hz - (i - begin)));
            }
            whole = true;
            begin = i;
        }
        return missing;
    }
}
