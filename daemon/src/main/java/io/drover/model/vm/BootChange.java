package io.drover.model.vm;

import java.time.Duration;

/** A change that Drover has made to how Hyper-V starts a VM by itself. The VM's notes have the former value. */
public enum BootChange {
    /** The automatic start or recovery action is set to nothing. */
    ACTIONS,

    /** The automatic start is delayed. */
    DELAY;

    /** The time that a booted host has to join the cluster, and to learn that its copy of a VM is outdated. */
    public static final Duration START_DELAY = Duration.ofMinutes(5);
}
