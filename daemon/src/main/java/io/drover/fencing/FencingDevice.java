package io.drover.fencing;

import io.drover.model.node.PowerState;
import io.drover.platform.polling.Deadline;

/**
 * A device that supplies or controls a node's power, such as a baseboard controller or an outlet. Methods block no
 * later than the deadline, and are thread-safe and idempotent. An interrupted thread stops waiting and keeps its
 * interrupt status.
 */
public interface FencingDevice extends AutoCloseable {
    /** Returns the device's type and location for display, without secrets. */
    String name();

    /**
     * Reads the power state. Never throws: an unreachable or wrong device yields {@link PowerState#UNKNOWN} with a
     * reason. The text need not name the device.
     */
    PowerReading read(Deadline deadline);

    /**
     * Requests a hard power-off, without involving the node. Returns once the device accepts the command. Read the
     * state to confirm that it took effect.
     *
     * @throws FencingException if the device did not confirm the command; it may still have accepted it
     */
    void requestOff(Deadline deadline);

    /**
     * Requests power-on. Returns once the device accepts the command.
     *
     * @throws FencingException as for {@link #requestOff}
     */
    void requestOn(Deadline deadline);

    /** Closes connections and leaves the device unchanged. */
    @Override
    void close();
}
