package io.drover.model.node;

/**
 * A hardware fault on a node's record. An empty host often looks well, and a reboot resets its counters, so the fault
 * stays until an operator clears it.
 *
 * @param found what the probe said
 * @param isCleared whether an operator has cleared it; it is then remembered only while the probe says the same
 */
public record HostFault(ProbeStatus found, boolean isCleared) {
    /** Returns whether a probe shows this fault, and nothing new. A reworded evidence brings a cleared fault back once. */
    public boolean isShownBy(ProbeStatus probe) {
        return probe.name().equals(found.name()) && probe.evidence().equals(found.evidence());
    }
}
