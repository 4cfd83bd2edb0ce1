package io.drover.engine.update;

/**
 * What a rolling update is waiting for.
 *
 * @param why for people, worded to follow "because"
 */
public record Holdup(Kind kind, String why) {
    /** Each kind of wait gets the update's whole limit. */
    public enum Kind {
        COORDINATOR,
        /** The cluster is disarmed or stopped. */
        ADMINISTRATOR,
        /** The {@link UpdateGate} is closed. */
        GATE,
        /** VMs need the host. */
        CAPACITY,
        /** The voters or the Windows cluster need the host. */
        QUORUM,
        /** Something about the Windows cluster is not known yet. */
        READING,
        /** The storage of the Windows cluster is not whole again after the last host. */
        REPAIR,
        /** The host is down, out of contact or shutting down. */
        HOST,
        /** The host's agent does not answer about a command. */
        AGENT,
        /** The host does not work again after the commands. */
        RETURN,
        FAILBACK;

        /** Whether an election or an agent's restart causes it for a few seconds. */
        boolean mayBeBrief() {
            return this != ADMINISTRATOR && this != CAPACITY;
        }
    }
}
