package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters of a migration.
 *
 * @param destination the target's name; empty for none
 * @param newSystem the VM's new settings; NULL properties stay unchanged
 * @param newResources the VM's new resources
 */
record MigrationRequest(
        Vm vm, String destination, CimObject settings, Optional<CimObject> newSystem, List<CimObject> newResources) {
    static final long VM_ONLY = 32768;
    static final long STORAGE_ONLY = 32769;
    static final long STAGED = 32770;
    static final long VM_AND_STORAGE = 32771;
    static final long STORAGE_DEEP_CHECK = 32772;
    private static final long TCP = 5;
    private static final long SMB = 32768;

    /**
     * Parses a method's inputs.
     *
     * @throws IllegalArgumentException if a parameter is invalid
     */
    static MigrationRequest read(EmulatedHost host, Map<String, Object> inputs) {
        Vm vm = HostMethods.vmOf(host, inputs.get("ComputerSystem"))
                .filter(each -> !each.isPlanned)
                .orElseThrow(() -> new IllegalArgumentException("no such VM"));
        CimObject settings = HostMethods.read(
                host, "Msvm_VirtualSystemMigrationSettingData", inputs.getOrDefault("MigrationSettingData", ""));
        long type = settings.number("MigrationType");
        if (type < VM_ONLY || type > STORAGE_DEEP_CHECK) {
            throw new IllegalArgumentException("MigrationType " + type);
        }
        long transport = settings.number("TransportType");
        boolean isLeftOut = transport == 0 && !host.misbehaviours().has(Misbehaviour.TRANSPORT_REQUIRED);
        if (!isLeftOut && transport != TCP && transport != SMB) {
            throw new IllegalArgumentException("TransportType " + transport);
        }
        String destination = HostMethods.text(inputs, "DestinationHost");
        if (destination.isEmpty() && type != STORAGE_ONLY && type != STORAGE_DEEP_CHECK) {
            throw new IllegalArgumentException("no DestinationHost");
        }
        Optional<CimObject> newSystem = Optional.ofNullable(inputs.get("NewSystemSettingData"))
                .filter(each -> !each.toString().isBlank())
                .map(each -> HostMethods.read(host, "Msvm_VirtualSystemSettingData", each));
        List<CimObject> newResources = HostMethods.list(inputs, "NewResourceSettingData").stream()
                .map(each -> HostMethods.read(host, "CIM_ResourceAllocationSettingData", each))
                .toList();
        return new MigrationRequest(vm, destination, settings, newSystem, newResources);
    }

    /** Returns the request of Move-VM without options. */
    static MigrationRequest live(Vm vm, EmulatedHost target) {
        CimObject settings = target.forms
                .object("Msvm_VirtualSystemMigrationSettingData", "")
                .with("MigrationType", VM_ONLY);
        return new MigrationRequest(vm, target.hostName(), settings, Optional.empty(), List.of());
    }

    long type() {
        return settings.number("MigrationType");
    }

    boolean movesVm() {
        return type() == VM_ONLY || type() == VM_AND_STORAGE || type() == STAGED;
    }

    boolean movesStorage() {
        return type() == VM_AND_STORAGE || type() == STORAGE_ONLY || type() == STORAGE_DEEP_CHECK;
    }

    /** Returns the requested path for a disk. */
    String newPath(CimObject disk) {
        return newResources.stream()
                .filter(each -> each.text("InstanceID").equalsIgnoreCase(disk.text("InstanceID")))
                .flatMap(each -> each.texts("HostResource").stream())
                .findFirst()
                .orElse(disk.texts("HostResource").stream().findFirst().orElse(""));
    }
}
