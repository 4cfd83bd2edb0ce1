package io.drover.model.vm;

/** What a VM should be doing. */
public enum DesiredState {
    /** The VM should run. */
    RUNNING,

    /** The VM should be off. */
    OFF
}
