package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Reads where the roles of this host may run, how much memory their guests have, and their {@link RoleFacts}. Blocks. */
record OwnersSignal(HostCalls calls, SignalQueries queries, Supplier<List<SystemFacts>> guests) {
    void read() {
        String own = "OwnerNode = " + CimQuery.quoted(HostOffers.computer(calls));
        List<CimInstance> roles = queries.list(
                CLUSTER, "Name,State,Priority", "MSCluster_ResourceGroup WHERE GroupType = 111 AND " + own);
        if (roles.isEmpty()) {
            return;
        }
        List<CimInstance> resources =
                queries.list(CLUSTER, "Name,OwnerGroup,Type,State", "MSCluster_Resource WHERE " + own);
        List<CimInstance> vms = new ClusterCalls(calls).list(ClusterCalls.VM_RESOURCES + " AND " + own);
        RoleFactsReader facts = new RoleFactsReader(queries, resources, vms);
        roles.forEach(role -> queries.add(ClusterCalls.name(role), facts.of(role)));
        Map<String, Long> memory = memoryByRole(vms);
        for (CimInstance role : roles) {
            String name = ClusterCalls.name(role);
            List<String> parts = resources.stream()
                    .filter(resource -> ClusterCalls.group(resource).equals(name))
                    .map(ClusterCalls::name)
                    .toList();
            // Windows may unregister the VM of a role that is offline.
            boolean isOffline = ClusterCodes.role(ClusterCodes.of(role, "State")) == RoleState.OFFLINE;
            if (parts.isEmpty() || !(isOffline || memory.containsKey(name))) {
                queries.doubt("the VM of role '" + name + "' is not listed");
            } else {
                List<String> owners = new ClusterCalls(calls).possibleOwners(parts);
                queries.add(new ObservedPart(PartState.ROLE_OWNERS, name, owners, memory.getOrDefault(name, 0L), 0));
            }
        }
    }

    private Map<String, Long> memoryByRole(List<CimInstance> vms) {
        Map<String, Long> byGuid = new HashMap<>();
        guests.get().forEach(guest -> byGuid.put(guest.guid(), guest.hasMemory() ? guest.memory() : 0));
        Map<String, Long> byRole = new HashMap<>();
        for (CimInstance vm : vms) {
            ClusterCalls.guidOf(vm)
                    .map(byGuid::get)
                    .ifPresent(bytes -> byRole.merge(ClusterCalls.group(vm), bytes, Long::sum));
        }
        return byRole;
    }
}
