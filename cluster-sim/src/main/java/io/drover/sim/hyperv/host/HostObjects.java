package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Maps each class to the source of its objects. Unlisted classes have none. */
final class HostObjects {
    private static final String SETTINGS = "Msvm_VirtualSystemSettingData";
    private static final List<String> RESOURCES = List.of(
            "Msvm_MemorySettingData",
            "Msvm_ProcessorSettingData",
            "Msvm_StorageAllocationSettingData",
            "Msvm_ResourceAllocationSettingData",
            "Msvm_SyntheticEthernetPortSettingData",
            "Msvm_EmulatedEthernetPortSettingData",
            "Msvm_SerialPortSettingData",
            Fittings.SECURITY,
            Fittings.PCI,
            Fittings.GPU,
            Fittings.FIBRE_CHANNEL);

    private final Map<String, Function<SchemaClass, List<CimObject>>> virtualization = new TreeMap<>();
    private final SystemObjects system;
    private final VmObjects vms;
    private final EmulatedHost host;

    HostObjects(EmulatedHost host) {
        this.host = host;
        system = new SystemObjects(host);
        vms = new VmObjects(host);
        ServiceObjects services = new ServiceObjects(host);
        Associations associations = new Associations(host);
        virtualization.put("Msvm_ComputerSystem", type -> vms.systems(type, false));
        virtualization.put("Msvm_PlannedComputerSystem", type -> vms.systems(type, true));
        SummaryInformation summaries = new SummaryInformation(host);
        virtualization.put("Msvm_SummaryInformation", type -> summaries.objects());
        virtualization.put(SETTINGS, type -> vms.settings());
        for (String each : RESOURCES) {
            virtualization.put(each, vms::resources);
        }
        new GuestDevices(host, vms).addTo(virtualization);
        for (String each : List.of("Msvm_ConcreteJob", "Msvm_MigrationJob", "Msvm_StorageJob")) {
            virtualization.put(each, host.jobs::objects);
        }
        virtualization.put(
                "Msvm_EthernetPortAllocationSettingData",
                type -> Stream.concat(vms.resources(type).stream(), services.switchPorts(type).stream())
                        .toList());
        virtualization.put(DiskMerging.SETTINGS, host.merging::objects);
        virtualization.put(ReferencePointMethods.POINT, new ReferencePointMethods(host)::objects);
        new ReplicationObjects(host).addTo(virtualization);
        services.addTo(virtualization);
        associations.addTo(virtualization);
    }

    /** Returns the computer system of one VM, if that is the class and the host shows the VM. */
    Optional<CimObject> vmSystem(SchemaClass type, String id) {
        return showsVms() && isComputerSystem(type) ? vms.realisedSystem(type, id) : Optional.empty();
    }

    private boolean showsVms() {
        return host.hasService() && !host.misbehaviours().has(Misbehaviour.VMS_HIDDEN);
    }

    private static boolean isComputerSystem(SchemaClass type) {
        return type.name().equals("Msvm_ComputerSystem");
    }

    List<CimObject> of(SchemaClass type) {
        return host.misbehaviours().classes().shown(type, trueObjects(type));
    }

    /** Like {@link #of(SchemaClass)}, but may leave out the objects whose InstanceID does not begin with a text. */
    List<CimObject> of(SchemaClass type, String idPrefix) {
        boolean isSettings = type.name().equals(SETTINGS);
        if (!showsVms() || !(isSettings || RESOURCES.contains(type.name()))) {
            return of(type);
        }
        Predicate<CimObject> isWanted =
                each -> each.text("InstanceID").regionMatches(true, 0, idPrefix, 0, idPrefix.length());
        return host.misbehaviours()
                .classes()
                .shown(type, isSettings ? vms.settings(isWanted) : vms.resources(type, isWanted));
    }

    private List<CimObject> trueObjects(SchemaClass type) {
        if (type.namespace().equals(Schema.CLUSTER)) {
            return new ClusterObjects(host).of(type);
        } else if (type.namespace().equals(Schema.GUARDIANS)) {
            return new KeyProtectors(host).objects(type);
        }
        boolean isOfService = type.namespace().equals(Schema.VIRTUALIZATION);
        if (isOfService && !showsVms()) {
            return host.hasService() && isComputerSystem(type) ? List.of(vms.hostSystem(type)) : List.of();
        }
        Function<SchemaClass, List<CimObject>> source =
                isOfService ? virtualization.get(type.name()) : system.source(type.name());
        return source == null ? List.of() : source.apply(type);
    }
}
