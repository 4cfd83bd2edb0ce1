package io.drover.model.vm;

import io.drover.model.Labelled;

/** A VM's automatic start action: what Hyper-V does with it when its host boots. */
public enum StartAction implements Labelled {
    /** The VM stays off. */
    NOTHING,
    /** The VM starts if it was running when the host went down. */
    START_IF_RUNNING,
    /** The VM always starts. */
    START,
    /** The VM starts after five minutes or more, unless Drover has called that off. */
    DELAYED,

    /** The host has not reported it. */
    UNKNOWN;

    /** Returns whether Hyper-V is known to start the VM at some time. */
    public boolean starts() {
        return isImmediate() || this == DELAYED;
    }

    /** Returns whether Hyper-V is known to start the VM before an agent could prevent that. */
    public boolean isImmediate() {
        return this == START || this == START_IF_RUNNING;
    }
}
