package io.drover.hyperv.management;

import io.drover.hyperv.wsman.CimInstance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers which VMs are in which groups of a Windows cluster. Listing the resources is the provider's slowest work, and
 * a group keeps its VM, so they are listed only for a group that is new. Blocks; thread-safe.
 */
final class RoleVms {
    private final ClusterCalls windows;
    private Set<Group> known = Set.of();
    private List<Entry> entries = List.of();

    /**
     * A resource of the type Virtual Machine.
     *
     * @param guid empty if the cluster does not say
     */
    record Entry(String group, Optional<String> guid) {}

    /** The ID tells a group from a later one of the same name. */
    private record Group(String name, String id) {
        static Group of(CimInstance row) {
            return new Group(ClusterCalls.name(row), row.text("Id").orElse(""));
        }
    }

    RoleVms(ClusterCalls windows) {
        this.windows = windows;
    }

    /** Returns the VMs in these groups, which have just been listed with their IDs. */
    synchronized List<Entry> in(List<CimInstance> groups) {
        List<Entry> all = groups.stream().map(Group::of).allMatch(known::contains) ? entries : anew(groups);
        Set<String> names = groups.stream().map(ClusterCalls::name).collect(Collectors.toSet());
        return all.stream().filter(entry -> names.contains(entry.group())).toList();
    }

    /** Lists all VMs, also those in other groups. A group whose VM is not named yet stays new. */
    synchronized List<Entry> anew(List<CimInstance> groups) {
        entries = windows.list(ClusterCalls.VM_RESOURCES).stream()
                .map(resource -> new Entry(ClusterCalls.group(resource), ClusterCalls.guidOf(resource)))
                .toList();
        Set<String> named = entries.stream()
                .filter(entry -> entry.guid().isPresent())
                .map(Entry::group)
                .collect(Collectors.toSet());
        known = groups.stream()
                .map(Group::of)
                .filter(group -> !group.id().isEmpty() && named.contains(group.name()))
                .collect(Collectors.toSet());
        return entries;
    }
}
