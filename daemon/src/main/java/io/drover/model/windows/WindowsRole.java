package io.drover.model.windows;

import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.Priority;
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

    /**
     * The computer names of a role's owners, and what they own.
     *
     * @param preferred in order, best first
     * @param resources all that is in the role's group; empty if that is unknown
     */
    public record Owners(List<String> preferred, List<String> possible, List<Resource> resources) {
        public Owners {
            preferred = List.copyOf(preferred);
            possible = List.copyOf(possible);
            resources = List.copyOf(resources);
        }
    }

    /**
     * A resource in the group of a role.
     *
     * @param type the cluster's name for it, which is the same in every language
     * @param hypervisorId the GUID of its VM; empty if it has none, or the cluster does not say
     */
    public record Resource(String name, String type, String hypervisorId) {}
}
