package io.drover.model;

import java.util.List;
import java.util.Set;

/**
 * A rule that keeps VMs together or apart.
 *
 * @param name unique in the cluster
 * @param vms at least two, without duplicates; VMs that are not clustered are ignored
 * @param enforced if true, a VM waits rather than break the rule; otherwise the rule is best effort
 */
public record AffinityRule(String name, Kind kind, List<VmId> vms, boolean enforced) {
    /** What a rule asks for. */
    public enum Kind {
        /** All on one node. */
        TOGETHER,

        /** No two on one node. */
        SEPARATE
    }

    /**
     * Validates the rule.
     *
     * @throws IllegalArgumentException if it names fewer than two VMs, or one twice
     */
    public AffinityRule {
        vms = List.copyOf(vms);
        if (vms.size() < 2 || Set.copyOf(vms).size() != vms.size()) {
            throw new IllegalArgumentException(
                    "vms of rule '" + name + "': " + vms + " (expected: at least two, each once)");
        }
    }
}
