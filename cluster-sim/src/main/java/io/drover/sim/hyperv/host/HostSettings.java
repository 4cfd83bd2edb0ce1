package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A host's administrative settings. Not thread-safe. */
final class HostSettings {
    static final String USER_MANAGED = "Microsoft:UserManaged";

    final CimObject migration;
    final CimObject management;
    final List<CimObject> networks = new ArrayList<>();
    private final Schema schema;
    private final HostShape shape;

    HostSettings(Schema schema, HostShape shape) {
        this.schema = schema;
        this.shape = shape;
        migration = object("Msvm_VirtualSystemMigrationServiceSettingData")
                .with("AuthenticationType", 1L)
                .with("ElementName", "Migration Service Setting Data")
                .with("EnableCompression", true)
                .with("EnableSmbTransport", false)
                .with("EnableVirtualSystemMigration", true)
                .with("InstanceID", "Microsoft:MigrationServiceSettingData")
                .with("MaximumActiveStorageMigration", 2L)
                .with("MaximumActiveVirtualSystemMigration", 2L);
        management = object("Msvm_VirtualSystemManagementServiceSettingData")
                .with("DefaultExternalDataRoot", "C:\\ProgramData\\Microsoft\\Windows\\Hyper-V")
                .with("DefaultVirtualHardDiskPath", "C:\\Users\\Public\\Documents\\Hyper-V\\Virtual Hard Disks")
                .with("ElementName", "Hyper-V Virtual System Management Service")
                .with("EnhancedSessionModeEnabled", false)
                .with("HbaLunTimeout", 30L)
                .with("HypervisorRootSchedulerEnabled", false)
                .with("InstanceID", "Microsoft:" + shape.name())
                .with("MaximumMacAddress", macPrefix(shape) + "FFFF")
                .with("MinimumMacAddress", macPrefix(shape) + "0000")
                .with("NumaSpanningEnabled", true);
        networks.add(network(subnetOf(shape.migrationAddress()), 24, 0));
    }

    /** Hosts derive their pools from their IP addresses. */
    private static String macPrefix(HostShape shape) {
        return String.format(Locale.ROOT, "00155D%02X", bits(shape.migrationAddress()) & 0xFF);
    }

    private CimObject object(String className) {
        return new CimObject(schema.get(Schema.VIRTUALIZATION, className));
    }

    private CimObject network(String subnet, int prefix, long metric) {
        return object("Msvm_VirtualSystemMigrationNetworkSettingData")
                .with("ElementName", "Migration Network Setting Data")
                .with("InstanceID", "Microsoft:" + VmForms.newGuid())
                .with("Metric", metric)
                .with("PrefixLength", (long) prefix)
                .with("SubnetNumber", subnet)
                .with("Tags", List.of(USER_MANAGED));
    }

    private static String subnetOf(String address) {
        return address.substring(0, address.lastIndexOf('.')) + ".0";
    }

    /** Replaces the migration networks by these, each such as {@code 192.0.2.0/24}. */
    void setNetworks(List<String> subnets) {
        networks.clear();
        for (String subnet : subnets) {
            String[] parts = subnet.split("/", 2);
            networks.add(network(parts[0], Integer.parseInt(parts[1]), 0));
        }
    }

    /** Adds a network given by an administrator. */
    CimObject added(CimObject given) {
        CimObject added = network("0.0.0.0", 0, 0).takeFrom(given.copy().without("InstanceID"));
        networks.add(added);
        return added;
    }

    boolean isMigrationOn() {
        return migration.truth("EnableVirtualSystemMigration");
    }

    /** Returns the addresses that accept migrations: the host's, if one of the networks contains it. */
    List<String> listeners() {
        boolean isIn = networks.stream().anyMatch(this::hasAddress);
        return isMigrationOn() && isIn ? List.of(shape.migrationAddress()) : List.of();
    }

    private boolean hasAddress(CimObject network) {
        long prefix = network.number("PrefixLength");
        long mask = prefix == 0 ? 0 : (0xFFFF_FFFFL << (32 - prefix)) & 0xFFFF_FFFFL;
        return (bits(shape.migrationAddress()) & mask) == (bits(network.text("SubnetNumber")) & mask);
    }

    private static long bits(String address) {
        long bits = 0;
        for (String part : address.split("\\.", -1)) {
            bits = (bits << 8) | (part.matches("\\d{1,3}") ? Long.parseLong(part) : 0);
        }
        return bits & 0xFFFF_FFFFL;
    }
}
