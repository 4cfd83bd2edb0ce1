package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import java.util.Map;

/**
 * The methods of root/MSCluster that take a role offline and bring it online. The cluster always gets a role offline: it
 * turns off a guest that refuses its shutdown.
 */
record RolePowerMethods(EmulatedHost host) {
    // The values of OfflineAction and of VM_RESDLL_CONTEXT.
    private static final long TURN_OFF = 0;
    private static final long SAVE = 1;
    private static final long SHUT_DOWN = 2;

    // The values of RequestedState.
    private static final long TO_RUNNING = 2;
    private static final long TO_OFF = 3;
    private static final long TO_SAVED = 6;

    void addTo(HostMethods methods) {
        methods.add("MSCluster_ResourceGroup", "TakeOfflineParams", this::takeOffline);
        methods.add("MSCluster_ResourceGroup", "BringOnline", this::bringOnline);
    }

    private Map<String, Object> takeOffline(CimObject group, Map<String, Object> inputs) {
        ClusterRole role = settled(group);
        Integer asked = HostMethods.list(inputs, "Parameters").isEmpty()
                ? null
                : RoleMigrationMethods.actions(RoleMigrationMethods.bytes(inputs, "Parameters"))
                        .get(ClusterObjects.VM);
        long action = asked == null ? role.offlineAction : asked;
        role.vm().filter(vm -> vm.state.isInMemory()).ifPresent(vm -> stop(role, vm, action));
        return Map.of();
    }

    private void stop(ClusterRole role, Vm vm, long action) {
        PowerMethods power = new PowerMethods(role.owner);
        host.site().touches().note(vm, Touches.Hand.CLUSTER, "offline");
        role.isTakenOffline = true;
        if (action == SAVE) {
            var _ = power.request(vm, TO_SAVED);
        } else if (action != TURN_OFF) {
            var _ = power.shutDown(vm, action != SHUT_DOWN);
        }
        if (action != SAVE && !vm.isShuttingDown) {
            var _ = power.request(vm, TO_OFF);
        }
    }

    /** A paused node's groups can be taken offline, but not brought online. */
    private Map<String, Object> bringOnline(CimObject group, Map<String, Object> inputs) {
        ClusterRole role = settled(group);
        if (!host.site().cluster().node(role.owner).takesRoles()) {
            throw ClusterFault.NODE_PAUSED.fault();
        }
        role.vm().filter(vm -> !vm.state.isInMemory()).ifPresent(vm -> start(role, vm));
        return Map.of();
    }

    /** Starts or restores a role's VM on its owner, or fails the role. */
    static void start(ClusterRole role, Vm vm) {
        PowerMethods power = new PowerMethods(role.owner);
        role.owner.site().touches().note(vm, Touches.Hand.CLUSTER, "online");
        role.hasFailed = power.startProblem(vm).isPresent();
        if (!role.hasFailed) {
            var _ = power.request(vm, TO_RUNNING);
        }
    }

    private ClusterRole settled(CimObject group) {
        ClusterFault.checkAccess(host);
        ClusterRole role = host.site().cluster().role(group.text("Name"));
        if (role.target.isPresent()
                || role.vm().filter(vm -> !vm.state.isSettled()).isPresent()) {
            throw ClusterFault.INVALID_STATE.fault();
        }
        return role;
    }
}
