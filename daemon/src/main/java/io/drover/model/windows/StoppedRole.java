package io.drover.model.windows;

import io.drover.model.OperationId;
import io.drover.model.windows.WindowsNotes.NotedRole;
import java.time.Instant;

/**
 * A role that Drover stops for a drain of its host, and owes a start there. The host's record has it before the order is
 * given, so that every later coordinator brings the role back.
 *
 * @param drain the latest drain that has needed the role to be off
 * @param since when the stage began
 * @param incarnation that of the only agent which can have passed the stop on; 0 if there may have been several
 */
public record StoppedRole(NotedRole role, OperationId drain, Stage stage, Instant since, long incarnation) {

    /** How far the role has got. */
    public enum Stage implements WindowsState {
        /** The stop is ordered, and the role has not been seen off yet. */
        STOPPING,
        /** The role is off, and is to stay so. */
        OFF,
        /** The role is to be brought online. */
        STARTING,
        /** Windows has taken the role over again, and has yet to pause the node again if that is out of service. */
        BACK
    }

    public String group() {
        return role.group();
    }

    /** Returns whether Drover may have lifted the node's pause in Windows for this role. */
    public boolean isReturning() {
        return stage == Stage.STARTING || stage == Stage.BACK;
    }

    /** Returns a copy that has reached another stage. */
    public StoppedRole at(Stage next, Instant now) {
        return new StoppedRole(role, drain, next, now, incarnation);
    }

    /** Returns a copy that stays off for a later drain. */
    public StoppedRole offFor(OperationId later, Instant now) {
        return new StoppedRole(role, later, Stage.OFF, now, incarnation);
    }
}
