package io.drover.hyperv.calls;

import static java.util.Map.entry;

import io.drover.hyperv.wsman.CimInstance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WMI classes and properties that Drover can work without, and those of them that one host does not provide. A name
 * is {@code Class} or {@code Class.Property}. Thread-safe.
 */
public final class OptionalFeatures {
    private static final Logger LOG = LoggerFactory.getLogger(OptionalFeatures.class);

    private static final Map<String, String> FEATURES = Map.ofEntries(
            entry("MSCluster_ClusterSharedVolume", "the state of Cluster Shared Volumes"),
            entry("MSCluster_ClusterSharedVolume.BackupState", "showing the backup of a volume"),
            entry("MSCluster_NetworkInterface.Adapter", "recognising the network of the BMCs"),
            entry("MSCluster_Node.StatusInformation", "detecting an isolated or quarantined Windows node"),
            entry("MSFT_HgsGuardian", "checking TPM guardians"),
            entry("MSFT_NetAdapter", "link monitoring"),
            entry("MSFT_PhysicalDisk", "disk health monitoring"),
            entry("MSFT_PhysicalDisk.CannotPoolReason", "telling the disks of a storage pool from the host's own"),
            entry("MSFT_PhysicalDisk.DeviceId", "the number of a failing disk"),
            entry("MSFT_PhysicalDisk.FriendlyName", "the name of a failing disk"),
            entry("MSFT_PhysicalDisk.Size", "the reserve of a storage pool"),
            entry("MSFT_StorageJob.BytesProcessed", "the progress of a storage repair"),
            entry("MSFT_StorageJob.BytesTotal", "the progress of a storage repair"),
            entry("MSFT_StoragePool.AllocatedSize", "the use of a storage pool"),
            entry("MSFT_StoragePool.Size", "the use of a storage pool"),
            entry("MSFT_VirtualDisk.ProvisioningType", "recognising thin volumes"),
            entry("Msvm_ComputerSystem.HealthState", "VM health monitoring"),
            entry("Msvm_ComputerSystem.ReplicationState", "detecting a failed-over replica that is off"),
            entry("Msvm_DiskMergeSettingData", "suspending disk merges"),
            entry("Msvm_EmulatedEthernetPortSettingData", "keeping the MAC addresses of legacy adapters"),
            entry("Msvm_EthernetPortAllocationSettingData.LastKnownSwitchName", "matching switches by name"),
            entry("Msvm_ExternalEthernetPort", "link monitoring"),
            entry("Msvm_ExternalFcPort", "placement of VMs with Fibre Channel"),
            entry("Msvm_KvpExchangeComponent", "reporting guest names and addresses"),
            entry("Msvm_MemorySettingData.DynamicMemoryEnabled", "detecting Dynamic Memory"),
            entry("Msvm_NumaNode", "capacity per NUMA node"),
            entry("Msvm_PartitionableGpu", "placement of VMs with GPU partitions"),
            entry("Msvm_ReplicationRelationship", "Hyper-V Replica monitoring"),
            entry("Msvm_ReplicationRelationship.ReplicationHealth", "Hyper-V's health check before a planned failover"),
            entry("Msvm_ReplicationServiceSettingData", "Hyper-V Replica monitoring"),
            entry("Msvm_ReplicationSettingData", "Hyper-V Replica monitoring"),
            entry("Msvm_ShutdownComponent", "guest shutdown"),
            entry("Msvm_SummaryInformation", "heartbeat and load monitoring"),
            entry("Msvm_SummaryInformation.HealthState", "VM health monitoring"),
            entry("Msvm_SummaryInformation.Heartbeat", "heartbeat monitoring"),
            entry("Msvm_SummaryInformation.MemoryAvailable", "memory demand"),
            entry("Msvm_SummaryInformation.NumberOfProcessors", "processor load"),
            entry("Msvm_SummaryInformation.ProcessorLoad", "processor load"),
            entry("Msvm_SummaryInformation.ReplicationState", "detecting a failed-over replica that is off"),
            entry("Msvm_SummaryInformation.UpTime", "reporting crashes after which Hyper-V restarts a VM"),
            entry("Msvm_SyntheticEthernetPortSettingData", "keeping MAC addresses"),
            entry("Msvm_VirtualEthernetSwitch.HealthState", "switch health monitoring"),
            entry("Msvm_VirtualEthernetSwitch.OperationalStatus", "switch status monitoring"),
            entry("Msvm_VirtualSystemManagementServiceSettingData", "checking the MAC address range and NUMA spanning"),
            entry("Msvm_VirtualSystemSettingData.Version", "checking configuration versions"),
            entry("Win32_NTLogEvent", "detecting VM crashes and hardware errors"),
            entry("Win32_OperatingSystem", "reading the host's version, clock and boot time"),
            entry("Win32_OperatingSystem.LastBootUpTime", "restarting VMs that shut down with their host"),
            entry("Win32_OperatingSystem.LocalDateTime", "the age of replicas and of hardware events"),
            entry("Win32_OperatingSystem.Version", "checking configuration versions"),
            entry("Win32_PerfRawData_Counters_HyperVVirtualStorageDevice", "detecting hung guests"),
            entry("Win32_Processor", "checking the processor manufacturer"),
            entry("Win32_Volume", "checking free disk space"));

    private final Map<String, String> warnings = new ConcurrentSkipListMap<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    OptionalFeatures() {}

    /** Returns the names of all optional classes and properties. */
    public static Set<String> names() {
        return FEATURES.keySet();
    }

    /** Returns a warning for each optional class or property whose last read failed. */
    public List<String> warnings() {
        return List.copyOf(warnings.values());
    }

    /** Records a failed read, and logs the first one. Ignores a name that is not optional. */
    public void unavailable(String name, String reason) {
        String feature = FEATURES.get(name);
        if (feature != null) {
            String warning = feature + " is unavailable, because the host does not provide " + name;
            warnings.put(name, warning);
            if (logged.add(name)) {
                LOG.warn("{}: {}", warning, reason);
            }
        }
    }

    void available(String name) {
        warnings.remove(name);
    }

    /** Records the optional properties that a complete object lacks. They must be scalars: NULL arrays are not sent. */
    public void checkProperties(CimInstance object) {
        String prefix = object.cimClass().name() + ".";
        names().stream().filter(name -> name.startsWith(prefix)).forEach(name -> {
            if (object.has(name.substring(prefix.length()))) {
                available(name);
            } else {
                unavailable(name, "it is missing from the response");
            }
        });
    }
}
