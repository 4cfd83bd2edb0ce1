package io.drover.health;

import io.drover.model.node.ProbeStatus;

/** Notified when a probe's verdict changes. */
@FunctionalInterface
public interface VerdictListener {
    /**
     * Reports a level change. Runs on the probes' single timer thread, so it must return immediately. Calls arrive one
     * at a time, in order.
     */
    void changed(ProbeStatus before, ProbeStatus after);
}
