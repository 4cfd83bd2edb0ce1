package io.drover.engine.maintenance;

/**
 * What the leader of a run has learned since it last asked.
 *
 * @param nowNanos a monotonic time of any origin
 * @param result of the last step
 * @param cluster as it was seen after that step
 */
public record MaintenanceFacts(long nowNanos, StepResult result, ClusterSight cluster) {}
