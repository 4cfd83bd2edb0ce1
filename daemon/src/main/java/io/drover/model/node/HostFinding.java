package io.drover.model.node;

/**
 * A host condition that an operator should know about.
 *
 * @param level its severity; {@link HealthLevel#HEALTHY} for a problem that has been fixed or does not affect VMs
 * @param text a description, with figures
 */
public record HostFinding(HealthLevel level, String text) {}
