package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.util.Map;

/** The methods of root/MSCluster. Those that change something have no return value, and fail with a fault. */
final class ClusterMethods {
    private final EmulatedHost host;

    ClusterMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add("MSCluster_Node", "Pause", this::pause);
        methods.add("MSCluster_Node", "Resume", this::resume);
        methods.add("MSCluster_Node", "WillOfflineLoseQuorum", this::isNeeded);
        methods.add("MSCluster_ResourceGroup", "DestroyGroup", this::destroy);
        methods.add("MSCluster_ResourceGroup", "GetPreferredOwners", this::preferred);
        methods.add("MSCluster_Resource", "GetPossibleOwners", this::possible);
        new RoleMigrationMethods(host).addTo(methods);
        new RolePowerMethods(host).addTo(methods);
    }

    private EmulatedCluster cluster() {
        return host.site().cluster();
    }

    private Map<String, Object> pause(CimObject target, Map<String, Object> inputs) {
        boolean drains = option(inputs, "DrainType", 0, 2) > 0;
        cluster().pauseRefusal(node(target), drains).ifPresent(refusal -> {
            throw refusal.fault();
        });
        cluster().pause(node(target), drains);
        return ClusterFault.accepted(host, Misbehaviour.CLUSTER_PAUSE_FAILS_FALSELY);
    }

    private Map<String, Object> resume(CimObject target, Map<String, Object> inputs) {
        long failback = option(inputs, "FailbackType", 0, 2);
        if (!cluster().node(node(target)).isPaused) {
            throw ClusterFault.NODE_NOT_PAUSED.fault();
        }
        cluster().resume(node(target), failback);
        return ClusterFault.accepted(host, Misbehaviour.CLUSTER_PAUSE_FAILS_FALSELY);
    }

    private Map<String, Object> isNeeded(CimObject target, Map<String, Object> inputs) {
        return Map.of("ReturnValue", cluster().votes().needs(cluster().node(node(target))));
    }

    /** The option that also cleans up is not emulated, so that no caller can come to rely on it. */
    private Map<String, Object> destroy(CimObject target, Map<String, Object> inputs) {
        var _ = option(inputs, "Options", 1, 1);
        ClusterRole role = cluster().role(target.text("Name"));
        if (role.move.isPresent()) {
            throw ClusterFault.INVALID_STATE.fault();
        }
        cluster().remove(role);
        return Map.of();
    }

    private Map<String, Object> preferred(CimObject target, Map<String, Object> inputs) {
        return Map.of(
                "NodeNames",
                cluster().role(target.text("Name")).policy.preferred().stream()
                        .flatMap(name -> host.site().find(name).stream())
                        .map(ClusterObjects::nameOf)
                        .toList());
    }

    /** Only the VM's own resource is restricted, so a caller has to ask both. */
    private Map<String, Object> possible(CimObject target, Map<String, Object> inputs) {
        RolePolicy policy = target.text("Type").equals(ClusterObjects.VM)
                ? cluster().role(target.text("OwnerGroup")).policy
                : RolePolicy.USUAL;
        return Map.of(
                "NodeNames",
                cluster().nodes().stream()
                        .map(node -> node.host)
                        .filter(policy::allows)
                        .map(ClusterObjects::nameOf)
                        .toList());
    }

    /** Returns the number that a method which changes something takes, unless the host refuses all of those. */
    private long option(Map<String, Object> inputs, String name, long least, long most) {
        ClusterFault.checkAccess(host);
        if (inputs.get(name) instanceof Long number && number >= least && number <= most) {
            return number;
        }
        throw new ProviderFault(ProviderFault.INVALID_PARAMETER, name + " (expected: " + least + " to " + most + ").");
    }

    private EmulatedHost node(CimObject target) {
        return host.site().find(target.text("Name")).orElseThrow();
    }
}
