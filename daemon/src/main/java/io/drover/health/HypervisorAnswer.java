package io.drover.health;

/** A cheap call that only a working hypervisor answers. */
@FunctionalInterface
public interface HypervisorAnswer {
    /**
     * Calls the hypervisor and blocks. Runs on a probe thread, which is interrupted on timeout.
     *
     * @throws RuntimeException if there is no answer; its message is the probe's evidence
     */
    void ask();
}
