package io.drover.node.watchdog;

import java.io.IOException;

/** A timer outside the operating system that resets the host unless it is fed. Not thread-safe. */
public interface HardwareWatchdog {
    /** Restarts the timer. */
    void feed() throws IOException;

    /** Disarms the timer. */
    void release() throws IOException;

    /** Used on a host without a watchdog. */
    HardwareWatchdog NONE = new HardwareWatchdog() {
        @Override
        public void feed() {}

        @Override
        public void release() {}
    };
}
