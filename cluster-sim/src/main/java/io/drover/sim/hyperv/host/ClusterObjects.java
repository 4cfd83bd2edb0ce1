package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** A Windows failover cluster, as the classes of root/MSCluster describe it on one host. */
final class ClusterObjects {
    static final String VM = "Virtual Machine";
    static final String CONFIGURATION = "Virtual Machine Configuration";

    private static final long VM_GROUP = 111;
    private static final long RESOURCE_ONLINE = 2;
    private static final long NODES_ONLY = 1;
    private static final long WITH_FILE_SHARE = 2;
    private static final String WITNESS = "File Share Witness";

    private final EmulatedHost host;
    private final EmulatedCluster cluster;

    ClusterObjects(EmulatedHost host) {
        this.host = host;
        this.cluster = host.site().cluster();
    }

    List<CimObject> of(SchemaClass type) {
        return of(type, role -> true);
    }

    /** Returns the resources that may have this name, without those of the other roles. */
    List<CimObject> resourcesLike(SchemaClass type, String name) {
        return of(
                type,
                role -> !role.disks.isEmpty()
                        || name.regionMatches(
                                true, name.length() - role.name.length(), role.name, 0, role.name.length()));
    }

    private List<CimObject> of(SchemaClass type, Predicate<ClusterRole> hasResourcesListed) {
        if (!cluster.has(host) && !host.misbehaviours().has(Misbehaviour.CLUSTER_FEATURE)) {
            throw new ProviderFault(ProviderFault.INVALID_NAMESPACE, "There is no namespace " + Schema.CLUSTER + ".");
        }
        if (!cluster.runsOn(host)
                || !cluster.hasQuorum()
                || host.misbehaviours().has(Misbehaviour.CLUSTER_SILENT)) {
            throw ClusterFault.NO_ENDPOINT.fault();
        }
        return switch (type.name()) {
            case "MSCluster_Cluster" -> List.of(cluster(type));
            case "MSCluster_Node" ->
                cluster.nodes().stream().map(node -> node(type, node)).toList();
            case "MSCluster_ResourceGroup" -> groups(type);
            case "MSCluster_Resource" -> resources(type, hasResourcesListed);
            case "MSCluster_ClusterSharedVolume" -> List.of(cluster.storage().volume(type, host));
            case "MSCluster_ResourceType" -> List.of(vmType(type));
            case "MSCluster_DiskPartition" -> cluster.storage().partitions(type);
            case "MSCluster_ResourceToDiskPartition" -> partitionsOfDisks(type);
            case "MSCluster_ClusterSharedVolumeToPartition" ->
                List.of(link(
                        type,
                        cluster.storage().volume(type("MSCluster_ClusterSharedVolume"), host),
                        cluster.storage().partition(type("MSCluster_DiskPartition"))));
            case "MSCluster_ClusterToQuorumResource" ->
                witness(type("MSCluster_Resource")).stream()
                        .map(witness -> link(type, cluster(type("MSCluster_Cluster")), witness))
                        .toList();
            case "MSCluster_Network" -> cluster.networks().objects(type);
            case "MSCluster_NetworkInterface" -> cluster.networks().interfaces(type, cluster.nodes());
            default -> List.of();
        };
    }

    private CimObject vmType(SchemaClass type) {
        return named(type, VM)
                .with(
                        "PrivateProperties",
                        new CimObject(type("MSCluster_Property_ResourceType_PrivateProperties"))
                                .with("MoveTypeThreshold", cluster.moveThreshold()));
    }

    private List<CimObject> partitionsOfDisks(SchemaClass type) {
        return cluster.roles().stream()
                .flatMap(role -> role.disks.stream())
                .flatMap(disk -> disk.drive().stream()
                        .map(drive -> link(
                                type,
                                named(type("MSCluster_Resource"), disk.name()),
                                ClusterStorage.partition(type("MSCluster_DiskPartition"), drive))))
                .toList();
    }

    private SchemaClass type(String name) {
        return host.schema().get(Schema.CLUSTER, name);
    }

    private static CimObject link(SchemaClass type, CimObject whole, CimObject part) {
        return new CimObject(type).with("GroupComponent", whole.ref()).with("PartComponent", part.ref());
    }

    private static long bit(boolean isSet) {
        return isSet ? 1 : 0;
    }

    private CimObject cluster(SchemaClass type) {
        ClusterVotes votes = cluster.votes();
        return named(type, EmulatedCluster.NAME)
                .with("ClusterEnforcedAntiAffinity", bit(cluster.enforcesAntiAffinity()))
                .with("DynamicQuorumEnabled", 1L)
                .with("FixQuorum", bit(votes.isForced()))
                .with("QuorumTypeValue", votes.witness() == ClusterVotes.Witness.NONE ? NODES_ONLY : WITH_FILE_SHARE)
                .with("S2DEnabled", bit(cluster.pool().isEnabled()))
                .with("WitnessDynamicWeight", bit(votes.witnessVotes()));
    }

    private Optional<CimObject> witness(SchemaClass type) {
        return Optional.of(cluster.votes().witness())
                .filter(witness -> witness != ClusterVotes.Witness.NONE)
                .map(witness -> coreResource(type, WITNESS, WITNESS, witness.code))
                .map(witness -> host.misbehaviours().has(Misbehaviour.CLUSTER_HIDES_PROPERTIES)
                        ? witness
                        : witness.with(
                                "PrivateProperties",
                                new CimObject(type("MSCluster_Property_Resource_PrivateProperties"))
                                        .with("SharePath", cluster.votes().share)));
    }

    private CimObject coreResource(SchemaClass type, String name, String kind, long state) {
        return named(type, name)
                .with("OwnerGroup", OtherGroups.CORE)
                .with("OwnerNode", coreOwner())
                .with("State", state)
                .with("Type", kind);
    }

    private static CimObject named(SchemaClass type, String name) {
        return new CimObject(type).with("Name", name);
    }

    /** Windows keeps the case in which a node's name was typed. */
    static String nameOf(EmulatedHost node) {
        return node.hostName().toLowerCase(Locale.ROOT);
    }

    private CimObject node(SchemaClass type, ClusterNode node) {
        return named(type, nameOf(node.host))
                .with("DynamicWeight", bit(cluster.votes().hasVote(node)))
                .with("NodeDrainStatus", node.drain.code)
                .with("NodeWeight", 1L)
                .with("State", node.state().code)
                .with("StatusInformation", node.statusInformation());
    }

    /** The groups that are no VMs leave a paused node at once, if they can. */
    private String coreOwner() {
        return nameOf(cluster.nodes().stream()
                .filter(ClusterNode::takesRoles)
                .map(node -> node.host)
                .findFirst()
                .orElse(host));
    }

    private List<CimObject> groups(SchemaClass type) {
        List<CimObject> all = new ArrayList<>(cluster.otherGroups().objects(type, coreOwner()));
        for (ClusterRole role : cluster.roles()) {
            all.add(named(type, role.name)
                    .with("AntiAffinityClassNames", role.policy.antiAffinity())
                    .with("AutoFailbackType", role.policy.failsBack() ? 1L : 0L)
                    .with("GroupType", VM_GROUP)
                    .with("Id", role.id)
                    .with("OwnerNode", nameOf(role.owner))
                    .with("Priority", role.policy.priority())
                    .with("State", role.state().code));
        }
        return all;
    }

    private List<CimObject> resources(SchemaClass type, Predicate<ClusterRole> isListed) {
        List<CimObject> all = new ArrayList<>();
        all.add(coreResource(type, "Cluster Name", "Network Name", RESOURCE_ONLINE));
        witness(type).ifPresent(all::add);
        for (ClusterRole role : cluster.roles().stream().filter(isListed).toList()) {
            role.disks.forEach(disk -> all.add(named(type, disk.name())
                    .with("OwnerGroup", role.name)
                    .with("OwnerNode", nameOf(role.owner))
                    .with("State", RESOURCE_ONLINE)
                    .with("Type", "Physical Disk")));
            for (String kind : List.of(VM, CONFIGURATION)) {
                CimObject resource = named(type, kind + " " + role.name)
                        .with("OwnerGroup", role.name)
                        .with("OwnerNode", nameOf(role.owner))
                        .with("Type", kind);
                boolean isHidden = host.misbehaviours().has(Misbehaviour.CLUSTER_HIDES_PROPERTIES);
                all.add(isHidden ? resource : resource.with("PrivateProperties", privateProperties(role, kind)));
            }
        }
        return all;
    }

    private CimObject privateProperties(ClusterRole role, String kind) {
        CimObject own = new CimObject(type("MSCluster_Property_Resource_PrivateProperties"));
        if (kind.equals(VM)) {
            own.with("DefaultMoveType", role.moveType.code)
                    .with("OfflineAction", role.offlineAction)
                    .with("ShutdownAction", bit(role.failsOnShutdown));
        }
        return host.misbehaviours().has(Misbehaviour.CLUSTER_SPELLS_OTHERWISE)
                ? own.with("VmId", role.vmId.toLowerCase(Locale.ROOT))
                : own.with("VmID", role.vmId);
    }
}
