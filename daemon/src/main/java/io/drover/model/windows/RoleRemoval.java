package io.drover.model.windows;

import io.drover.model.text.Summaries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a role may be removed from its Windows cluster, which destroys all resources of its group. Pure. */
public sealed interface RoleRemoval {
    /** The group holds this VM and nothing else. */
    record Allowed(String role, String hypervisorId) implements RoleRemoval {}

    /** The group holds more, or nobody says what it holds. */
    record Refused(String why, String remedy) implements RoleRemoval {}

    /** Decides by all resources of the role's group. */
    static RoleRemoval of(String role, List<WindowsRole.Resource> resources) {
        Optional<String> vm = resources.stream()
                .filter(resource -> resource.type().equalsIgnoreCase("Virtual Machine"))
                .map(WindowsRole.Resource::hypervisorId)
                .findFirst()
                .filter(guid -> !guid.isEmpty());
        if (vm.isEmpty()) {
            return new Refused(
                    "it is not known what the group of its role '" + role + "' holds",
                    "run this version of Drover on its host, and its smoke test there");
        }
        boolean isAlone = resources.stream()
                .allMatch(
                        resource -> isOfVm(resource) && resource.hypervisorId().equalsIgnoreCase(vm.get()));
        return isAlone
                ? new Allowed(role, vm.get())
                : new Refused(
                        "the group of its role '" + role + "' holds more than the VM: "
                                + Summaries.all(resources.stream()
                                        .map(WindowsRole.Resource::name)
                                        .toList()),
                        "give the VM a role of its own, with its files on a share or a Cluster Shared Volume");
    }

    private static boolean isOfVm(WindowsRole.Resource resource) {
        return Stream.of("Virtual Machine", "Virtual Machine Configuration")
                .anyMatch(resource.type()::equalsIgnoreCase);
    }
}
