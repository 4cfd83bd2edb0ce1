package io.drover.engine.update;

/**
 * What the leader of a run has learned since it last asked.
 *
 * @param nowNanos a monotonic time of any origin
 * @param result of the last step
 * @param cluster as it was seen after that step
 * @param isLate whether the end time has passed, after which no host is begun and no guest is stopped
 */
public record RollingUpdateFacts(long nowNanos, StepResult result, ClusterSnapshot cluster, boolean isLate) {
    /** Creates the facts of a run that may take any time. */
    public RollingUpdateFacts(long nowNanos, StepResult result, ClusterSnapshot cluster) {
        this(nowNanos, result, cluster, false);
    }
}
