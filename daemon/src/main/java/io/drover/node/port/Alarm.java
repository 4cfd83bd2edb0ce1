package io.drover.node.port;

import java.time.Duration;

/**
 * A timer for a deadline that mostly moves later, such as the end of a lease. Only one check is pending unless an
 * earlier one is needed. Runs on its loop.
 */
public final class Alarm {
    private final Loop loop;
    private final Runnable poll;
    private boolean isSet;
    private long at;

    /** Creates an unset alarm. */
    public Alarm(Loop loop, Runnable poll) {
        this.loop = loop;
        this.poll = poll;
    }

    /** Schedules the check at or before this monotonic time. The check must set the next alarm itself. */
    public void set(long next) {
        if (isSet && at - next <= 0) {
            return;
        }
        isSet = true;
        at = next;
        loop.pollAfter(Duration.ofNanos(Math.max(0, next - loop.nanos()) + 1), () -> {
            if (isSet && at == next) {
                isSet = false;
                poll.run();
            }
        });
    }
}
