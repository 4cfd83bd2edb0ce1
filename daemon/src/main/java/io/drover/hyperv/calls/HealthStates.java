package io.drover.hyperv.calls;

/** Interprets the HealthState of a VM or a switch. Only a documented failure is a reason to act. */
public final class HealthStates {
    private static final int NOT_REPORTED = 0;
    private static final int OK = 5;

    private HealthStates() {}

    /** Returns whether it is a major, critical or unrecoverable failure. */
    public static boolean isFailure(int health) {
        return health == 20 || health == 25 || health == 30;
    }

    /** Returns whether the host reports anything other than OK. */
    public static boolean isDoubtful(int health) {
        return health != NOT_REPORTED && health != OK;
    }
}
