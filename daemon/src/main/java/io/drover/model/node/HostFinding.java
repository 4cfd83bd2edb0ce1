package io.drover.model.node;

/**
 * A host condition that an operator should know about.
 *
 * @param level its severity; {@link HealthLevel#HEALTHY} for a problem that has been fixed or does not affect VMs
 * @param text a description, with figures
 * @param isUnanswered whether it only says that a part of the host could not be queried
 */
public record HostFinding(HealthLevel level, String text, boolean isUnanswered) {
    public HostFinding(HealthLevel level, String text) {
        this(level, text, false);
    }
}
