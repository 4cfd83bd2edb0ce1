package io.drover.model.update;

/** Why a rolling update stops. As long as hosts are left, it can be resumed. */
public enum Ending {
    /** Every host has had its turn. Some may have failed. */
    FINISHED,
    PAUSED,
    TOO_MANY_FAILURES,
    /** Too many hosts are unproven, or an agent has to be upgraded first. */
    GATE_CLOSED,
    /** The cluster could not spare the current host within the limit. */
    HOST_IS_NEEDED,
    /** The last host works, but the storage was not whole again within the limit. */
    REPAIR_UNFINISHED,
    /** The end time has passed. */
    TOO_LATE,
    /** Somebody has cancelled the run, or taken it over. */
    TAKEN_AWAY,
    /** The cluster has refused or not answered a call that the run cannot do without. */
    CALL_FAILED
}
