package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.List;
import java.util.Map;

/** The reference points from which backup programs track changes. They are only names in a VM's definition. */
final class ReferencePointMethods {
    static final String POINT = "Msvm_VirtualSystemReferencePoint";

    private static final long CHANGE_TRACKING = 1;

    private final EmulatedHost host;

    ReferencePointMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add(POINT + "Service", "CreateReferencePoint", this::create);
    }

    List<CimObject> objects(SchemaClass type) {
        return host.listed().stream()
                .flatMap(vm -> vm.referencePoints.stream().map(id -> point(vm, id)))
                .toList();
    }

    private CimObject point(Vm vm, String id) {
        return host.forms.object(POINT, id).with("HasAssociatedData", false).with("VirtualSystemIdentifier", vm.id());
    }

    private Map<String, Object> create(CimObject target, Map<String, Object> inputs) {
        Vm vm = HostMethods.vmOf(host, inputs.get("AffectedSystem"))
                .filter(_ -> inputs.getOrDefault("ReferencePointType", 0L).equals(CHANGE_TRACKING))
                .orElseThrow(() -> new IllegalArgumentException("no such VM or type"));
        if (vm.isPlanned || VmObjects.isStorageGone(host, vm)) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        String id = VmForms.newGuid();
        vm.referencePoints.add(id);
        host.save(vm);
        return MethodResult.done("ResultingReferencePoint", point(vm, id).ref());
    }
}
