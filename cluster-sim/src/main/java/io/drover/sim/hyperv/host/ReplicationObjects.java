package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The WMI objects of Hyper-V Replica. Each VM also has them for extended replication. */
record ReplicationObjects(EmulatedHost host) {
    void addTo(Map<String, Function<SchemaClass, List<CimObject>>> sources) {
        sources.put(
                "Msvm_ReplicationRelationship",
                type -> objects(each -> new CimObject(type)
                        .with("ReplicationState", each.state)
                        .with("ReplicationHealth", each.health())
                        .with("LastReplicationTime", each.lastArrival)));
        sources.put(
                "Msvm_ReplicationSettingData",
                type -> objects(each -> new CimObject(type)
                        .with("PrimaryConnectionPoint", each.primaryHost)
                        .with("RecoveryConnectionPoint", each.replicaHost)
                        .with("ReplicationInterval", each.interval.toSeconds())
                        .with("IncludedDisks", each.includedDisks)));
        sources.put(
                "Msvm_ReplicationServiceSettingData",
                type -> List.of(new CimObject(type)
                        .with("InstanceID", "Microsoft:" + host.hostName())
                        .with("RecoveryServerEnabled", host.isReplicaServer)));
    }

    private List<CimObject> objects(Function<Relationship, CimObject> form) {
        return host.listed().stream()
                .filter(vm -> !vm.isPlanned)
                .flatMap(vm -> Stream.of(
                        form.apply(vm.replication).with("InstanceID", "Microsoft:" + vm.id() + "\\HVR\\0"),
                        form.apply(vm.replication.extension()).with("InstanceID", "Microsoft:" + vm.id() + "\\HVR\\1")))
                .toList();
    }
}
