package io.drover.sim.estates;

import static io.drover.sim.estates.Hosts.ANY;
import static io.drover.sim.estates.Hosts.CLUSTER;
import static io.drover.sim.estates.Hosts.STANDALONE;

import io.drover.model.vm.MoveCondition;
import java.util.regex.Pattern;

/** The requests through which a condition shows, and the questions that have no answer without them. */
enum Reading {
    OWNERS(MoveCondition.POSSIBLE_OWNER, CLUSTER, Side.BOTH, Bars.ALL, "GetPossibleOwners"),
    FREE_MEMORY(MoveCondition.MEMORY, ANY, Side.TARGETS, Bars.ALL, "Msvm_NumaNode|Win32_OperatingSystem"),
    WHOLE_HOST(MoveCondition.TARGET_STATE, ANY, Side.TARGETS, Bars.ALL, "Envelope"),
    HOST_VECTORS(MoveCondition.PROCESSOR_MAKER, ANY, Side.TARGETS, Bars.LIVE, "GetSystemCompatibility\\w+"),
    VM_VECTORS(MoveCondition.PROCESSOR_FEATURES, ANY, Side.SOURCE, Bars.LIVE, "GetSystemCompatibility\\w+"),
    VIRTUAL_PROCESSORS(MoveCondition.PROCESSOR_COUNT, ANY, Side.SOURCE, Bars.ALL, "Msvm_ProcessorSettingData"),
    RELEASE(MoveCondition.CONFIGURATION_VERSION, ANY, Side.TARGETS, Bars.ALL, "Win32_OperatingSystem"),
    SWITCHES(MoveCondition.SWITCH, ANY, Side.TARGETS, Bars.ALL, "Msvm_VirtualEthernetSwitch"),
    LINKS(MoveCondition.SWITCH, ANY, Side.TARGETS, Bars.ALL, "MSFT_NetAdapter"),
    CONNECTIONS(MoveCondition.SWITCH, ANY, Side.SOURCE, Bars.ALL, "Msvm_EthernetPortAllocationSettingData"),
    VM_SETTINGS(MoveCondition.LOCAL_FILES, ANY, Side.SOURCE, Bars.ALL, "Msvm_VirtualSystemSettingData"),
    DISKS_AND_IMAGES(MoveCondition.LOCAL_IMAGE, ANY, Side.SOURCE, Bars.ALL, "Msvm_StorageAllocationSettingData"),
    DRIVES(MoveCondition.HOST_DEVICE, ANY, Side.SOURCE, Bars.ALL, "Msvm_ResourceAllocationSettingData"),
    ASSIGNED_DEVICES(MoveCondition.HOST_DEVICE, ANY, Side.SOURCE, Bars.ALL, "Msvm_PciExpressSettingData"),
    GPU_PARTITIONS(MoveCondition.TARGET_HARDWARE, ANY, Side.SOURCE, Bars.ALL, "Msvm_GpuPartitionSettingData"),
    FIBRE_CHANNEL_PORTS(MoveCondition.TARGET_HARDWARE, ANY, Side.SOURCE, Bars.ALL, "Msvm_SyntheticFcPortSettingData"),
    HOST_HARDWARE(
            MoveCondition.TARGET_HARDWARE,
            ANY,
            Side.TARGETS,
            Bars.PERHAPS,
            "Msvm_PartitionableGpu|Msvm_ExternalFcPort"),
    TPMS(MoveCondition.TPM_KEY, ANY, Side.SOURCE, Bars.ALL, "Msvm_SecuritySettingData"),
    PROTECTORS(MoveCondition.TPM_KEY, ANY, Side.SOURCE, Bars.PERHAPS, "GetKeyProtector"),
    GUARDIANS(MoveCondition.TPM_KEY, ANY, Side.TARGETS, Bars.PERHAPS, "MSFT_HgsGuardian|StdRegProv"),
    SOURCE_MIGRATION(
            MoveCondition.MIGRATION_ENABLED,
            ANY,
            Side.SOURCE,
            Bars.LIVE,
            "Msvm_VirtualSystemMigrationServiceSettingData"),
    TARGET_MIGRATION(
            MoveCondition.MIGRATION_ENABLED,
            ANY,
            Side.TARGETS,
            Bars.LIVE,
            "Msvm_VirtualSystemMigrationServiceSettingData"),
    MIGRATION_NETWORKS(
            MoveCondition.MIGRATION_PATH,
            STANDALONE,
            Side.TARGETS,
            Bars.LIVE,
            "Msvm_VirtualSystemMigrationNetworkSettingData|Msvm_VirtualSystemMigrationService"),
    VOLUMES(MoveCondition.STORAGE_REACH, CLUSTER, Side.TARGETS, Bars.ALL, "MSCluster_ClusterSharedVolume"),
    VM_STATES(MoveCondition.STORAGE_PAUSE, ANY, Side.SOURCE, Bars.ALL, "Msvm_ComputerSystem|\\w*SummaryInformation"),
    STORAGE_HEALTH(MoveCondition.PAUSE, CLUSTER, Side.BOTH, Bars.PERHAPS, "MSFT_StorageJob|MSFT_VirtualDisk");

    /** The hosts on which the requests fail. */
    enum Side {
        SOURCE,
        TARGETS,
        BOTH
    }

    final MoveCondition condition;
    final Hosts hosts;
    final Bars withholds;
    private final Side side;
    private final Pattern request;

    Reading(MoveCondition condition, Hosts hosts, Side side, Bars withholds, String words) {
        this.condition = condition;
        this.hosts = hosts;
        this.side = side;
        this.withholds = withholds;
        this.request = Pattern.compile("\\b(?:" + words + ")\\b");
    }

    boolean isPartOf(String envelope, boolean isToSource) {
        return (side == Side.BOTH || isToSource == (side == Side.SOURCE))
                && request.matcher(envelope).find();
    }
}
