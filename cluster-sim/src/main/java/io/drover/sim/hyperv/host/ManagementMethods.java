package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Creates, modifies and summarizes VMs. */
final class ManagementMethods {
    private static final String SERVICE = "Msvm_VirtualSystemManagementService";

    private final EmulatedHost host;

    ManagementMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add(SERVICE, "DefineSystem", this::define);
        methods.add(SERVICE, "AddResourceSettings", this::addResources);
        methods.add(SERVICE, "ModifyResourceSettings", this::modifyResources);
        methods.add(SERVICE, "RemoveResourceSettings", this::removeResources);
        methods.add(SERVICE, "ModifySystemSettings", this::modifySystem);
        methods.add(SERVICE, "ModifyServiceSettings", this::modifyService);
        methods.add(SERVICE, "GetSummaryInformation", this::summaries);
        methods.add(SERVICE, "GetDefinitionFileSummaryInformation", this::fileSummaries);
    }

    private Map<String, Object> define(CimObject target, Map<String, Object> inputs) {
        CimObject wanted = inputs.containsKey("SystemSettings")
                ? HostMethods.read(host, "Msvm_VirtualSystemSettingData", inputs.get("SystemSettings"))
                : host.forms.object("Msvm_VirtualSystemSettingData", "");
        String given = wanted.text("VirtualSystemIdentifier");
        String id = given.isEmpty() ? VmForms.newGuid() : given.toUpperCase(java.util.Locale.ROOT);
        if (host.vm(id).isPresent()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        String root = wanted.text("ConfigurationDataRoot").isEmpty()
                ? host.settings.management.text("DefaultExternalDataRoot")
                : wanted.text("ConfigurationDataRoot");
        String name = wanted.text("ElementName").isEmpty() ? "New Virtual Machine" : wanted.text("ElementName");
        List<CimObject> resources = new ResourceForms(host).read(HostMethods.list(inputs, "ResourceSettings"));
        Vm vm = host.create(new VmTemplate(id, name, 1024, 1, root, "", false));
        vm.isDefinedByCaller = true;
        vm.settings.takeFrom(withoutPlaces(wanted).without("InstanceID"));
        if (wanted.text("VirtualSystemSubType").equals(VmForms.GENERATION_2)) {
            host.forms.makeGeneration2(vm);
        }
        vm.settings.with("VirtualSystemIdentifier", id);
        resources.forEach(each -> new ResourceForms(host).add(vm, each));
        host.save(vm);
        return MethodResult.done("ResultingSystem", HostMethods.ref(host, vm));
    }

    /** Leaves out where the definition and the guest state are, which only imports and migrations change. */
    private static CimObject withoutPlaces(CimObject settings) {
        return settings.copy()
                .without("ConfigurationDataRoot")
                .without("ConfigurationFile")
                .without("GuestStateDataRoot")
                .without("GuestStateFile");
    }

    private Map<String, Object> addResources(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> vm = HostMethods.vmOf(host, inputs.get("AffectedConfiguration"));
        List<?> texts = HostMethods.list(inputs, "ResourceSettings");
        if (vm.isEmpty() || texts.isEmpty()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        List<CimObject> wanted = new ResourceForms(host).read(texts);
        List<Ref> added = new ArrayList<>();
        if (!HostMethods.ignoresWrites(host)) {
            wanted.forEach(each -> added.add(new ResourceForms(host).add(vm.get(), each)));
            changed(vm.get());
        }
        return MethodResult.done("ResultingResourceSettings", added);
    }

    private void changed(Vm vm) {
        vm.configuredAt = host.now();
        host.save(vm);
    }

    private Map<String, Object> modifyResources(CimObject target, Map<String, Object> inputs) {
        List<?> texts = HostMethods.list(inputs, "ResourceSettings");
        List<CimObject> wanted = new ResourceForms(host).read(texts);
        List<Ref> modified = new ArrayList<>();
        for (CimObject each : wanted) {
            Optional<Vm> owner = ownerOf(each.text("InstanceID"));
            if (owner.isEmpty()) {
                return MethodResult.of(ReturnCode.INVALID_PARAMETER);
            }
            CimObject resource = resource(owner.get(), each.text("InstanceID")).orElseThrow();
            if (owner.get().state != EnabledState.OFF && changesProcessors(resource, each)) {
                return MethodResult.of(ReturnCode.INVALID_STATE);
            }
            if (!HostMethods.ignoresWrites(host)) {
                resource.takeFrom(each);
                changed(owner.get());
            }
            modified.add(resource.ref());
        }
        return modified.isEmpty()
                ? MethodResult.of(ReturnCode.INVALID_PARAMETER)
                : MethodResult.done("ResultingResourceSettings", modified);
    }

    /** The processor count is fixed once the VM has started, but a caller may send it unchanged. */
    private static boolean changesProcessors(CimObject known, CimObject wanted) {
        return known.type().name().equals("Msvm_ProcessorSettingData")
                && wanted.value("VirtualQuantity").isPresent()
                && !wanted.value("VirtualQuantity").equals(known.value("VirtualQuantity"));
    }

    /** Prefers a planned VM, whose resources have the same IDs as those of the realised one. */
    private Optional<Vm> ownerOf(String instanceId) {
        return host.listed().stream()
                .filter(each -> resource(each, instanceId).isPresent())
                .max(java.util.Comparator.comparing(each -> each.isPlanned));
    }

    private static Optional<CimObject> resource(Vm vm, String instanceId) {
        return vm.configurableResources()
                .filter(each -> each.text("InstanceID").equalsIgnoreCase(instanceId))
                .findFirst();
    }

    private Map<String, Object> removeResources(CimObject target, Map<String, Object> inputs) {
        List<?> refs = HostMethods.list(inputs, "ResourceSettings");
        for (Object each : refs) {
            String id = each instanceof Ref ref ? ref.key("InstanceID") : "";
            Optional<Vm> owner = ownerOf(id);
            if (owner.isEmpty()) {
                return MethodResult.of(ReturnCode.INVALID_PARAMETER);
            }
            if (!HostMethods.ignoresWrites(host)) {
                Predicate<CimObject> isMeant = known -> known.text("InstanceID").equalsIgnoreCase(id);
                owner.get().resources.removeIf(isMeant);
                owner.get()
                        .checkpoints
                        .forEach(checkpoint -> checkpoint.resources().removeIf(isMeant));
                changed(owner.get());
            }
        }
        return MethodResult.of(refs.isEmpty() ? ReturnCode.INVALID_PARAMETER : ReturnCode.DONE);
    }

    private Map<String, Object> modifySystem(CimObject target, Map<String, Object> inputs) {
        CimObject wanted =
                HostMethods.read(host, "Msvm_VirtualSystemSettingData", inputs.getOrDefault("SystemSettings", ""));
        Optional<Vm> vm = host.listed().stream()
                .filter(each -> each.settings.text("InstanceID").equalsIgnoreCase(wanted.text("InstanceID")))
                .findFirst();
        if (vm.isEmpty()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        if (VmObjects.isStorageGone(host, vm.get())) {
            // Its definition is unreachable or locked by another host, so it can only be turned off or removed.
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        if (vm.get().isPlanned && wanted.value("GuestStateDataRoot").isPresent()) {
            throw new ProviderFault(ProviderFault.INVALID_PARAMETER, "GuestStateDataRoot cannot be set.");
        }
        if (!vm.get().isPlanned && movesFiles(vm.get(), wanted)) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        for (String root : List.of("ConfigurationDataRoot", "SnapshotDataRoot")) {
            if (wanted.value(root).isPresent()) {
                var _ = host.file(wanted.text(root) + "\\"); // Refuses a path that is not absolute.
            }
        }
        if (!HostMethods.ignoresWrites(host)) {
            vm.get().settings.takeFrom(withoutPlaces(wanted));
            wanted.value("ConfigurationDataRoot")
                    .filter(_ -> vm.get().isPlanned)
                    .ifPresent(root -> vm.get().settings.with("ConfigurationDataRoot", root));
            changed(vm.get());
        }
        return MethodResult.of(ReturnCode.DONE);
    }

    private static boolean movesFiles(Vm vm, CimObject wanted) {
        Predicate<String> changes =
                root -> wanted.value(root).isPresent() && !wanted.text(root).equalsIgnoreCase(vm.settings.text(root));
        return changes.test("ConfigurationDataRoot") || (!vm.checkpoints.isEmpty() && changes.test("SnapshotDataRoot"));
    }

    private Map<String, Object> modifyService(CimObject target, Map<String, Object> inputs) {
        CimObject wanted = HostMethods.read(
                host, "Msvm_VirtualSystemManagementServiceSettingData", inputs.getOrDefault("SettingData", ""));
        if (!HostMethods.ignoresWrites(host)) {
            host.settings.management.takeFrom(wanted.without("InstanceID"));
        }
        return MethodResult.of(ReturnCode.DONE);
    }

    private Map<String, Object> summaries(CimObject target, Map<String, Object> inputs) {
        List<?> wanted = HostMethods.list(inputs, "SettingData");
        List<?> codes = HostMethods.list(inputs, "RequestedInformation");
        boolean isEmpty = host.misbehaviours().has(Misbehaviour.LISTS_EMPTY);
        List<Vm> vms = wanted.isEmpty()
                ? host.listed().stream()
                        .filter(each -> !each.isPlanned && !isEmpty)
                        .toList()
                : wanted.stream()
                        .flatMap(each -> HostMethods.vmOf(host, each).stream())
                        .toList();
        if (vms.size() < wanted.size()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        SummaryInformation summaries = new SummaryInformation(host);
        List<CimObject> found =
                vms.stream().map(each -> summaries.of(each, codes)).toList();
        return MethodResult.done("SummaryInformation", found);
    }

    private Map<String, Object> fileSummaries(CimObject target, Map<String, Object> inputs) {
        List<CimObject> found = new ArrayList<>();
        for (Object file : HostMethods.list(inputs, "DefinitionFiles")) {
            Optional<Vm> vm = ImportMethods.vmIn(host, file.toString());
            if (vm.isEmpty()) {
                return MethodResult.of(ReturnCode.FAILED);
            }
            found.add(new CimObject(host.schema().get(Schema.VIRTUALIZATION, "Msvm_SummaryInformation"))
                    .with("Name", vm.get().id())
                    .with("ElementName", vm.get().name())
                    .with("Notes", String.join("\n", vm.get().settings.texts("Notes"))));
        }
        return MethodResult.done("SummaryInformation", found);
    }
}
