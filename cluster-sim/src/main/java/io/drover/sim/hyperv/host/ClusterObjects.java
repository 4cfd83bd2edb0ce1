package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A Windows failover cluster, as the classes of root/MSCluster describe it on one host. */
final class ClusterObjects {
    static final String VM = "Virtual Machine";
    static final String CONFIGURATION = "Virtual Machine Configuration";

    /** Win32 error 1753. */
    private static final long NO_ENDPOINT = 0x800706D9L;

    private static final long VM_GROUP = 111;
    private static final long CORE_GROUP = 1;
    private static final String CORE = "Cluster Group";

    private final EmulatedHost host;
    private final EmulatedCluster cluster;

    ClusterObjects(EmulatedHost host) {
        this.host = host;
        this.cluster = host.site().cluster();
    }

    List<CimObject> of(SchemaClass type) {
        if (!cluster.has(host) && !host.misbehaviours().has(Misbehaviour.CLUSTER_FEATURE)) {
            throw new ProviderFault(ProviderFault.INVALID_NAMESPACE, "There is no namespace " + Schema.CLUSTER + ".");
        }
        if (!cluster.runsOn(host)
                || !cluster.hasQuorum()
                || host.misbehaviours().has(Misbehaviour.CLUSTER_SILENT)) {
            throw new ProviderFault(NO_ENDPOINT, "The cluster service cannot be reached.");
        }
        return switch (type.name()) {
            case "MSCluster_Cluster" ->
                List.of(named(type, EmulatedCluster.NAME)
                        .with("ClusterEnforcedAntiAffinity", cluster.enforcesAntiAffinity() ? 1L : 0L));
            case "MSCluster_Node" ->
                cluster.nodes().stream().map(node -> node(type, node)).toList();
            case "MSCluster_ResourceGroup" -> groups(type);
            case "MSCluster_Resource" -> resources(type);
            case "MSCluster_ClusterSharedVolume" ->
                List.of(named(type, ClusterStorage.VOLUME)
                        .with("FaultState", cluster.storage().access().code));
            default -> List.of();
        };
    }

    private static CimObject named(SchemaClass type, String name) {
        return new CimObject(type).with("Name", name);
    }

    /** Windows keeps the case in which a node's name was typed. */
    static String nameOf(EmulatedHost node) {
        return node.hostName().toLowerCase(Locale.ROOT);
    }

    private static CimObject node(SchemaClass type, ClusterNode node) {
        return named(type, nameOf(node.host))
                .with("NodeDrainStatus", node.drain.code)
                .with("State", node.state().code)
                .with("StatusInformation", node.statusInformation());
    }

    /** The core group leaves a paused node at once, if it can. */
    private String coreOwner() {
        return nameOf(cluster.nodes().stream()
                .filter(ClusterNode::takesRoles)
                .map(node -> node.host)
                .findFirst()
                .orElse(host));
    }

    /** Every cluster has a group of its own, which is no VM. */
    private List<CimObject> groups(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        all.add(named(type, CORE)
                .with("GroupType", CORE_GROUP)
                .with("OwnerNode", coreOwner())
                .with("State", ClusterRole.State.ONLINE.code));
        for (ClusterRole role : cluster.roles()) {
            all.add(named(type, role.name)
                    .with("AntiAffinityClassNames", role.policy.antiAffinity())
                    .with("AutoFailbackType", role.policy.failsBack() ? 1L : 0L)
                    .with("GroupType", VM_GROUP)
                    .with("OwnerNode", nameOf(role.owner))
                    .with("Priority", role.policy.priority())
                    .with("State", role.state().code));
        }
        return all;
    }

    private List<CimObject> resources(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        all.add(named(type, "Cluster Name")
                .with("OwnerGroup", CORE)
                .with("OwnerNode", coreOwner())
                .with("Type", "Network Name"));
        for (ClusterRole role : cluster.roles()) {
            role.disks.forEach(disk -> all.add(named(type, disk)
                    .with("OwnerGroup", role.name)
                    .with("OwnerNode", nameOf(role.owner))
                    .with("Type", "Physical Disk")));
            for (String kind : List.of(VM, CONFIGURATION)) {
                CimObject resource = named(type, kind + " " + role.name)
                        .with("OwnerGroup", role.name)
                        .with("OwnerNode", nameOf(role.owner))
                        .with("Type", kind);
                boolean isHidden = host.misbehaviours().has(Misbehaviour.CLUSTER_HIDES_PROPERTIES);
                all.add(isHidden ? resource : resource.with("PrivateProperties", privateProperties(role)));
            }
        }
        return all;
    }

    private CimObject privateProperties(ClusterRole role) {
        CimObject own =
                new CimObject(host.schema().get(Schema.CLUSTER, "MSCluster_Property_Resource_PrivateProperties"));
        return host.misbehaviours().has(Misbehaviour.CLUSTER_SPELLS_OTHERWISE)
                ? own.with("VmId", role.vmId.toLowerCase(Locale.ROOT))
                : own.with("VmID", role.vmId);
    }
}
