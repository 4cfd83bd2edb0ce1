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
                        .with("FailedOverReplicationType", each.failedOverType)
                        .with("LastReplicationType", each.lastType)
                        .with("LastReplicationTime", each.lastArrival)));
        sources.put(
                "Msvm_ReplicationSettingData",
                type -> objects(each -> new CimObject(type)
                        .with("PrimaryConnectionPoint", each.primaryHost)
                        .with("RecoveryConnectionPoint", each.replicaHost)
                        .with("AuthenticationType", each.connection.authentication())
                        .with("BypassProxyServer", false)
                        .with("CertificateThumbPrint", each.connection.thumbprint())
                        .with("RecoveryServerPortNumber", each.connection.port())
                        .with("ReplicationInterval", each.interval.toSeconds())
                        .with("IncludedDisks", each.includedDisks)));
        sources.put("Msvm_ReplicationServiceSettingData", type -> List.of(service(type)));
    }

    private CimObject service(SchemaClass type) {
        ReplicaServer.Accepts accepts = host.replicaServer.accepts();
        boolean hasCertificate = (accepts.bits & ReplicaServer.Accepts.CERTIFICATE.bits) != 0;
        return new CimObject(type)
                .with("AllowedAuthenticationType", accepts.bits)
                .with("CertificateThumbPrint", hasCertificate ? host.replicaServer.thumbprint() : "")
                .with("HttpPort", ReplicaServer.HTTP_PORT)
                .with("HttpsPort", ReplicaServer.HTTPS_PORT)
                .with("InstanceID", "Microsoft:" + host.hostName())
                .with("RecoveryServerEnabled", accepts != ReplicaServer.Accepts.NONE);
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
