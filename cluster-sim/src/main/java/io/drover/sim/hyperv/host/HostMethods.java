package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.CimXml;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.Method;
import io.drover.sim.hyperv.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Dispatches method calls to their handlers. */
final class HostMethods {
    /** Handles one method. An {@link IllegalArgumentException} signals an invalid input. */
    interface Handler {
        Map<String, Object> invoke(CimObject target, Map<String, Object> inputs);
    }

    /** These read no file. Looking at the files of all VMs before each would make a large host quadratically slow. */
    private static final Set<String> ASKED_FOR_EACH_VM = Set.of("GetPossibleOwners", "GetSystemCompatibilityVectors");

    private final EmulatedHost host;
    private final Map<String, Handler> handlers = new TreeMap<>();

    HostMethods(EmulatedHost host) {
        this.host = host;
        for (String job : List.of("Msvm_ConcreteJob", "Msvm_MigrationJob", "Msvm_StorageJob")) {
            add(job, "RequestStateChange", (target, inputs) -> host.jobs.change(target.text("InstanceID"), inputs));
            add(job, "GetErrorEx", (target, inputs) -> host.jobs.errors(target.text("InstanceID")));
            add(job, "GetError", (target, inputs) -> host.jobs.error(target.text("InstanceID")));
            add(job, "KillJob", (target, inputs) -> MethodResult.of(ReturnCode.NOT_SUPPORTED));
        }
        new PowerMethods(host).addTo(this);
        new ManagementMethods(host).addTo(this);
        new RemovalMethods(host).addTo(this);
        new ReplicationMethods(host).addTo(this);
        new PlannedFailoverMethods(host).addTo(this);
        new ReplicationSetupMethods(host).addTo(this);
        new FileMethods(host).addTo(this);
        new ReferencePointMethods(host).addTo(this);
        new SystemParts(host).addTo(this);
        host.merging.addTo(this);
        new ImportMethods(host).addTo(this);
        new Checkpoints(host).addTo(this);
        new ImageMethods(host).addTo(this);
        new KeyProtectors(host).addTo(this);
        RegistryMethods.addTo(this, host);
        new ClusterMethods(host).addTo(this);
        new GuestDevices(host, new VmObjects(host)).addTo(this);
        new MigrationMethods(host).addTo(this);
        new MigrationSettingsMethods(host).addTo(this);
        for (String each :
                List.of("TypeText", "TypeCtrlAltDel", "TypeKey", "PressKey", "ReleaseKey", "TypeScancodes")) {
            add("Msvm_Keyboard", each, (target, inputs) -> MethodResult.of(ReturnCode.DONE));
        }
    }

    void add(String className, String method, Handler handler) {
        handlers.put(className + "." + method, handler);
    }

    Map<String, Object> invoke(CimObject target, Method method, Map<String, Object> inputs) {
        Handler handler = handlers.get(target.type().name() + "." + method.name());
        if (handler == null) {
            return MethodResult.of(ReturnCode.NOT_SUPPORTED);
        }
        host.site().touches().called(target, method.name(), inputs);
        Optional<Long> told = host.nextFailures().takeAnswer(method.name());
        if (told.isPresent()) {
            return MethodResult.of(told.get());
        }
        boolean hasEntity = inputs.values().stream()
                .map(Object::toString)
                .anyMatch(text -> text.contains("<INSTANCE") && text.contains("&amp;"));
        if (hasEntity && !host.misbehaviours().has(Misbehaviour.AMPERSAND_ENTITY_ACCEPTED)) {
            return MethodResult.of(ReturnCode.FAILED);
        }
        if (!ASKED_FOR_EACH_VM.contains(method.name())) {
            host.follow();
        }
        try {
            return handler.invoke(target, inputs);
        } catch (IllegalArgumentException e) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
    }

    /** Returns the VM that a reference points to, directly or through its settings. */
    static Optional<Vm> vmOf(EmulatedHost host, @Nullable Object reference) {
        if (!(reference instanceof Ref ref)) {
            return Optional.empty();
        }
        boolean isPlanned = ref.className().equals("Msvm_PlannedComputerSystem");
        return switch (ref.className()) {
            case "Msvm_ComputerSystem", "Msvm_PlannedComputerSystem" ->
                host.listed().stream()
                        .filter(each -> each.isPlanned == isPlanned && each.id().equalsIgnoreCase(ref.key("Name")))
                        .findFirst();
            case "Msvm_VirtualSystemSettingData" ->
                host.listed().stream()
                        .filter(each -> each.settings.text("InstanceID").equalsIgnoreCase(ref.key("InstanceID")))
                        .findFirst();
            default -> Optional.empty();
        };
    }

    /** Returns a reference to a VM. */
    static Ref ref(EmulatedHost host, Vm vm) {
        return Ref.to(
                vm.type(host.schema()),
                Map.of("CreationClassName", vm.type(host.schema()).name(), "Name", vm.id()));
    }

    /** Parses an object that was passed as text. */
    static CimObject read(EmulatedHost host, String className, Object text) {
        return CimXml.parse(host.schema(), Schema.VIRTUALIZATION, className, text.toString());
    }

    static List<?> list(Map<String, Object> inputs, String name) {
        return inputs.get(name) instanceof List<?> list ? list : List.of();
    }

    static String text(Map<String, Object> inputs, String name) {
        return inputs.getOrDefault(name, "").toString();
    }

    static boolean ignoresWrites(EmulatedHost host) {
        return host.misbehaviours().has(Misbehaviour.ACCEPT_AND_IGNORE_WRITES);
    }
}
