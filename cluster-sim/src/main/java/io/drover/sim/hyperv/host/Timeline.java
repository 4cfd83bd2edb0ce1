package io.drover.sim.hyperv.host;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;

/** The clock and event queue of all emulated hosts. Events run under the site lock. */
public interface Timeline extends InstantSource, AutoCloseable {
    /** Runs a task after a delay. */
    void after(Duration delay, Runnable what);

    /** Does work under the site lock, after the events that time has reached. */
    <T> T inTurn(Supplier<T> work);

    /** Blocks for the given time. The caller must not hold the site lock. */
    void await(Duration length);

    @Override
    void close();
}
