package io.drover.sim.hyperv.host;

/** VM states, with their number and name in Msvm_ComputerSystem. */
public enum EnabledState {
    RUNNING(2, ""),
    /** Exists only as files. */
    OFF(3, ""),
    STOPPING(4, ""),
    /** Saved to its files and ready to resume. */
    SAVED(6, ""),
    /** In memory but not running. */
    PAUSED(9, ""),
    STARTING(10, ""),
    SAVING(1, "Saving"),
    PAUSING(1, "Pausing"),
    RESUMING(1, "Resuming");

    private final int enabledState;
    private final String otherName;

    EnabledState(int enabledState, String otherName) {
        this.enabledState = enabledState;
        this.otherName = otherName;
    }

    int enabledState() {
        return enabledState;
    }

    /** Returns OtherEnabledState, or an empty string if there is none. */
    String otherName() {
        return otherName;
    }

    /** Returns whether the state is not transitional. */
    boolean isSettled() {
        return this == RUNNING || this == OFF || this == SAVED || this == PAUSED;
    }

    /** Returns whether the VM occupies host memory. */
    boolean isInMemory() {
        return this != OFF && this != SAVED;
    }
}
