package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.util.Map;

/** The methods of root/MSCluster. They have no return value, and fail with a fault. */
final class ClusterMethods {
    private static final long INVALID_PARAMETER = 0x80041008L;
    /** Win32 error 5058. */
    private static final long NODE_NOT_PAUSED = 0x800713C2L;
    /** Win32 error 5023. */
    private static final long INVALID_STATE = 0x8007139FL;
    /** Win32 error 5987, ERROR_CLUSTER_SPACE_DEGRADED. */
    private static final long SPACE_DEGRADED = 0x80071763L;

    private final EmulatedHost host;

    ClusterMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add("MSCluster_Node", "Pause", this::pause);
        methods.add("MSCluster_Node", "Resume", this::resume);
        methods.add("MSCluster_ResourceGroup", "DestroyGroup", this::destroy);
        methods.add("MSCluster_ResourceGroup", "GetPreferredOwners", this::preferred);
        methods.add("MSCluster_Resource", "GetPossibleOwners", this::possible);
    }

    private EmulatedCluster cluster() {
        return host.site().cluster();
    }

    private Map<String, Object> pause(CimObject target, Map<String, Object> inputs) {
        boolean drains = option(inputs, "DrainType", 0, 2) > 0;
        if (cluster().isRepairing()) {
            throw new ProviderFault(SPACE_DEGRADED, "A clustered space is in a degraded condition.");
        }
        cluster().pause(node(target), drains);
        return Map.of();
    }

    private Map<String, Object> resume(CimObject target, Map<String, Object> inputs) {
        long failback = option(inputs, "FailbackType", 0, 2);
        if (!cluster().node(node(target)).isPaused) {
            throw new ProviderFault(NODE_NOT_PAUSED, "The cluster node is not paused.");
        }
        cluster().resume(node(target), failback);
        return Map.of();
    }

    /** The option that also cleans up is not emulated, so that no caller can come to rely on it. */
    private Map<String, Object> destroy(CimObject target, Map<String, Object> inputs) {
        long unused = option(inputs, "Options", 1, 1);
        ClusterRole role = role(target.text("Name"));
        if (role.move.isPresent()) {
            throw new ProviderFault(INVALID_STATE, "The group is being moved.");
        }
        cluster().remove(role);
        return Map.of();
    }

    private Map<String, Object> preferred(CimObject target, Map<String, Object> inputs) {
        return Map.of(
                "NodeNames",
                role(target.text("Name")).policy.preferred().stream()
                        .flatMap(name -> host.site().find(name).stream())
                        .map(ClusterObjects::nameOf)
                        .toList());
    }

    /** Only the VM's own resource is restricted, so a caller has to ask both. */
    private Map<String, Object> possible(CimObject target, Map<String, Object> inputs) {
        RolePolicy policy = target.text("Type").equals(ClusterObjects.VM)
                ? role(target.text("OwnerGroup")).policy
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
        if (host.misbehaviours().has(Misbehaviour.CLUSTER_REFUSES)) {
            throw new ProviderFault(MsvmError.ACCESS_DENIED, "Access is denied.");
        }
        if (inputs.get(name) instanceof Long number && number >= least && number <= most) {
            return number;
        }
        throw new ProviderFault(INVALID_PARAMETER, name + " (expected: " + least + " to " + most + ").");
    }

    private EmulatedHost node(CimObject target) {
        return host.site().find(target.text("Name")).orElseThrow();
    }

    private ClusterRole role(String name) {
        return cluster().roles().stream()
                .filter(role -> role.name.equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new ProviderFault(INVALID_PARAMETER, "The group '" + name + "' is no virtual machine."));
    }
}
