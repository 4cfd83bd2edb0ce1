package io.drover.model;

import java.util.Optional;

/**
 * What a node tells the voters with each renewal. That is all that the cluster learns of a node whose reports do not
 * arrive.
 *
 * @param trouble why it sends no reports, in its own words; empty if it knows of no reason
 * @param health the worst result of its probes
 * @param joiningFrom the folder and host of an agent whose join has not been answered. It renews the lease of its last
 *     incarnation, while the records may already have the next
 */
public record RenewalNote(String trouble, HealthLevel health, Optional<NodeHome> joiningFrom) {
    public static final RenewalNote NONE = new RenewalNote("", HealthLevel.HEALTHY, Optional.empty());

    /** Returns the note of an agent that has just started. */
    public static RenewalNote joining(NodeHome home) {
        return new RenewalNote("", HealthLevel.HEALTHY, Optional.of(home));
    }
}
