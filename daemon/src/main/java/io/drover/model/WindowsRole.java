package io.drover.model;

import java.util.List;

/**
 * The policies of a VM that is a role of a Windows failover cluster.
 *
 * @param name the name of its group
 * @param antiAffinityClasses groups that share one of these names keep apart
 * @param isEnforced whether they keep apart even if one must stay off for it
 */
public record WindowsRole(
        String name, Priority priority, List<String> antiAffinityClasses, boolean isEnforced, FailbackMode failback) {
    public WindowsRole {
        antiAffinityClasses = List.copyOf(antiAffinityClasses);
    }

    /** The computer names of a role's owners. The preferred ones are in order, best first. */
    public record Owners(List<String> preferred, List<String> possible) {
        public Owners {
            preferred = List.copyOf(preferred);
            possible = List.copyOf(possible);
        }
    }
}
