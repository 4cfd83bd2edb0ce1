package io.drover.hyperv.management;

import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers which VMs are in the groups of one node of a Windows cluster. Listing the resources is the provider's slowest
 * work, and a group keeps its VM, so they are listed only when the node has a new group. Blocks; thread-safe.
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
    record Entry(String group, Optional<String> guid) {
        static Entry of(CimInstance resource) {
            return new Entry(ClusterCalls.group(resource), ClusterCalls.guidOf(resource));
        }
    }

    /** The ID tells a group from a later one of the same name. */
    private record Group(String name, String id) {
        static Group of(CimInstance row) {
            return new Group(ClusterCalls.name(row), row.text("Id").orElse(""));
        }
    }

    RoleVms(ClusterCalls windows) {
        this.windows = windows;
    }

    /** Returns the VMs in the groups of a node, which have just been listed with their IDs. */
    synchronized List<Entry> in(String node, List<CimInstance> groups) {
        if (!groups.stream().map(Group::of).allMatch(known::contains)) {
            list(node, groups);
        }
        Set<String> names = groups.stream().map(ClusterCalls::name).collect(Collectors.toSet());
        return entries.stream().filter(entry -> names.contains(entry.group())).toList();
    }

    /** Has the next call list the resources again. */
    synchronized void forget() {
        known = Set.of();
    }

    /** A group whose VM is not named yet stays new. */
    private void list(String node, List<CimInstance> groups) {
        entries = windows.list(ClusterCalls.VM_RESOURCES + " AND OwnerNode = " + CimQuery.quoted(node)).stream()
                .map(Entry::of)
                .toList();
        Set<String> named = entries.stream()
                .filter(entry -> entry.guid().isPresent())
                .map(Entry::group)
                .collect(Collectors.toSet());
        known = groups.stream()
                .map(Group::of)
                .filter(group -> !group.id().isEmpty() && named.contains(group.name()))
                .collect(Collectors.toSet());
    }
}
