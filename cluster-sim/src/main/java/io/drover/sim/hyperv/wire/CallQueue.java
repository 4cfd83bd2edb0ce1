package io.drover.sim.hyperv.wire;

import java.time.Duration;

/**
 * How fast a host serves calls. Those that find no free place wait in their order of arrival.
 *
 * @param callsAtOnce at least 1
 * @param callTime for which each call keeps its place, up to ten minutes; with zero, no call ever waits
 */
public record CallQueue(int callsAtOnce, Duration callTime) {
    /** A guess, because no figures of real hosts are published. */
    public static final CallQueue USUAL = new CallQueue(4, Duration.ofMillis(10));

    public static final CallQueue NONE = new CallQueue(1, Duration.ZERO);

    public CallQueue {
        if (callsAtOnce < 1) {
            throw new IllegalArgumentException("calls at once: " + callsAtOnce + " (expected: at least 1)");
        }
        CallMeter.checkLength("call time", callTime);
    }
}
