package io.drover.model.node;

import java.util.Optional;

/**
 * What a node tells the voters with each renewal. That is all that the cluster learns of a node whose reports do not
 * arrive.
 *
 * @param trouble why it sends no reports, in its own words; empty if it knows of no reason
 * @param health the worst result of its probes
 * @param joiningFrom the folder and host of an agent whose join has not been answered. It renews the lease of its last
 *     incarnation, while the records may already have the next
 * @param isLeavingEmpty whether the agent is about to stop and its host has no guests, so that no voter has to stay for
 *     it
 * @param isByWatchdog whether the watchdog process renews in place of the agent
 */
public record RenewalNote(
        String trouble,
        HealthLevel health,
        Optional<NodeHome> joiningFrom,
        boolean isLeavingEmpty,
        boolean isByWatchdog) {
    public static final RenewalNote NONE = new RenewalNote("", HealthLevel.HEALTHY, Optional.empty());

    /** Creates the note of an agent that stays. */
    public RenewalNote(String trouble, HealthLevel health, Optional<NodeHome> joiningFrom) {
        this(trouble, health, joiningFrom, false, false);
    }

    public RenewalNote leavingEmpty(boolean is) {
        return new RenewalNote(trouble, health, joiningFrom, is, isByWatchdog);
    }

    public RenewalNote byWatchdog(boolean is) {
        return new RenewalNote(trouble, health, joiningFrom, isLeavingEmpty, is);
    }

    /** Returns the note of an agent that has just started. */
    public static RenewalNote joining(NodeHome home) {
        return new RenewalNote("", HealthLevel.HEALTHY, Optional.of(home));
    }
}
