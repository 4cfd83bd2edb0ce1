package io.drover.model.node;

import java.time.Instant;

/**
 * A power-off that the cluster has decided on by itself, and will undo.
 *
 * @param since when the power-off was decided, or confirmed in the stage {@code OFF}
 */
public record PowerCycle(Instant since, Stage stage) {
    /** What the fencing device has reported so far. */
    public enum Stage {
        /** Nothing: the host may have been off already. */
        DECIDED,
        /** The host had power. */
        WAS_ON,
        /** The host had power, and is now off and fenced. */
        OFF
    }

    public boolean isOff() {
        return stage == Stage.OFF;
    }
}
