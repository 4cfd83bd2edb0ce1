package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The association objects, each of which links two others. */
final class Associations {
    private static final long CREATED = 5;

    private final EmulatedHost host;

    Associations(EmulatedHost host) {
        this.host = host;
    }

    void addTo(Map<String, Function<SchemaClass, List<CimObject>>> sources) {
        sources.put("Msvm_SettingsDefineState", this::settingsOfVms);
        sources.put("Msvm_VirtualSystemSettingDataComponent", this::resourcesOfSettings);
        sources.put("Msvm_VirtualSystemMigrationServiceSettingDataComponent", this::networksOfSettings);
        sources.put("Msvm_SnapshotOfVirtualSystem", this::checkpointsOfVms);
        sources.put("Msvm_AffectedJobElement", this::affected);
        sources.put("Msvm_ReplicaSystemDependency", this::testCopies);
        sources.put("Msvm_HostedDependency", this::hosted);
        sources.put("Msvm_SystemDevice", this::devices);
        sources.put("Msvm_ElementSettingData", this::settingsOfServices);
    }

    private List<CimObject> settingsOfVms(SchemaClass type) {
        return host.listed().stream()
                .map(vm -> new CimObject(type)
                        .with("ManagedElement", HostMethods.ref(host, vm))
                        .with("SettingData", vm.settings.ref()))
                .toList();
    }

    private List<CimObject> checkpointsOfVms(SchemaClass type) {
        return host.listed().stream()
                .flatMap(vm -> vm.checkpoints.stream()
                        .map(each -> dependency(
                                type, HostMethods.ref(host, vm), each.settings().ref())))
                .toList();
    }

    private List<CimObject> testCopies(SchemaClass type) {
        return host.listed().stream()
                .flatMap(copy -> host.vm(copy.replication.testOf).stream()
                        .map(replica -> dependency(type, HostMethods.ref(host, replica), HostMethods.ref(host, copy))))
                .toList();
    }

    private List<CimObject> resourcesOfSettings(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        for (Vm vm : host.listed()) {
            for (CimObject resource : vm.resources) {
                all.add(component(type, vm.settings.ref(), resource.ref()));
            }
            for (VmCheckpoint each : vm.checkpoints) {
                each.disks()
                        .forEach(disk -> all.add(component(type, each.settings().ref(), disk.ref())));
            }
        }
        return all;
    }

    private List<CimObject> networksOfSettings(SchemaClass type) {
        return host.settings.networks.stream()
                .map(each -> component(type, host.settings.migration.ref(), each.ref()))
                .toList();
    }

    private static CimObject component(SchemaClass type, Ref group, Ref part) {
        return new CimObject(type).with("GroupComponent", group).with("PartComponent", part);
    }

    private List<CimObject> affected(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        for (Job job : host.jobs.all()) {
            job.affected.forEach(each -> all.add(affects(type, job, each, 0)));
            job.created.forEach(each -> all.add(affects(type, job, each, CREATED)));
        }
        return all;
    }

    private static CimObject affects(SchemaClass type, Job job, Ref element, long effect) {
        return new CimObject(type)
                .with("AffectedElement", element)
                .with("AffectingElement", job.ref())
                .with("ElementEffects", List.of(effect));
    }

    /** Memory and processors depend on their NUMA node. */
    private List<CimObject> hosted(SchemaClass type) {
        List<Ref> nodes = refs("Msvm_NumaNode");
        List<CimObject> all = new ArrayList<>();
        List<Ref> memories = refs("Msvm_Memory");
        List<Ref> processors = refs("Msvm_Processor");
        for (int i = 0; i < memories.size(); i++) {
            all.add(dependency(type, nodes.get(i), memories.get(i)));
        }
        int perNode = Math.max(1, processors.size() / nodes.size());
        for (int i = 0; i < processors.size(); i++) {
            all.add(dependency(type, nodes.get(Math.min(i / perNode, nodes.size() - 1)), processors.get(i)));
        }
        return all;
    }

    private static CimObject dependency(SchemaClass type, Ref antecedent, Ref dependent) {
        return new CimObject(type).with("Antecedent", antecedent).with("Dependent", dependent);
    }

    private List<CimObject> devices(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        for (String device : GuestDevices.classes()) {
            for (Ref each : refs(device)) {
                Ref system = Ref.to(
                        host.schema().get(Schema.VIRTUALIZATION, "Msvm_ComputerSystem"),
                        Map.of("CreationClassName", "Msvm_ComputerSystem", "Name", each.key("SystemName")));
                all.add(component(type, system, each));
            }
        }
        return all;
    }

    private List<CimObject> settingsOfServices(SchemaClass type) {
        return List.of(
                settingsOf(type, refs("Msvm_VirtualSystemMigrationService"), host.settings.migration.ref()),
                settingsOf(type, refs("Msvm_VirtualSystemManagementService"), host.settings.management.ref()));
    }

    private static CimObject settingsOf(SchemaClass type, List<Ref> services, Ref settings) {
        return new CimObject(type)
                .with("IsCurrent", 1L)
                .with("IsDefault", 1L)
                .with("IsNext", 1L)
                .with("ManagedElement", services.get(0))
                .with("SettingData", settings);
    }

    private List<Ref> refs(String className) {
        return host.objectsOf(host.schema().get(Schema.VIRTUALIZATION, className)).stream()
                .map(CimObject::ref)
                .toList();
    }
}
