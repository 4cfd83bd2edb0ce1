package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.WmiPath;
import io.drover.sim.hyperv.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Imports VMs from their files. An import creates a planned VM, which is validated, repaired and realised. */
final class ImportMethods {
    private static final String SERVICE = "Msvm_VirtualSystemManagementService";
    private static final long FILE_NOT_AVAILABLE = 0xC0000467L;
    private static final Duration LENGTH = Duration.ofMillis(800);

    private static final List<String> DATA_ROOTS =
            List.of("ConfigurationDataRoot", "SnapshotDataRoot", "SwapFileDataRoot");

    private final EmulatedHost host;

    ImportMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add(SERVICE, "ImportSystemDefinition", this::importSystem);
        methods.add(SERVICE, "ValidatePlannedSystem", this::validate);
        methods.add(SERVICE, "RealizePlannedSystem", this::realize);
    }

    /** Returns the VM that a configuration file describes, or empty if the file is missing, locked or invalid. */
    static Optional<Vm> vmIn(EmulatedHost host, String path) {
        try {
            return Optional.of(host.file(path))
                    .filter(host.definitions::isReadable)
                    .flatMap(host.storage()::read)
                    .flatMap(text -> VmcxFile.parse(host.schema(), text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Map<String, Object> importSystem(CimObject target, Map<String, Object> inputs) {
        String path = HostMethods.text(inputs, "SystemDefinitionFile");
        boolean isNew =
                inputs.getOrDefault("GenerateNewSystemIdentifier", false).equals(true);
        Path file = host.file(path);
        boolean isInUse = host.misbehaviours().has(Misbehaviour.FILE_IN_USE) || !host.definitions.isAvailable(file);
        if (isInUse
                && host.site().fileServer().isKept(file)
                && host.misbehaviours().has(Misbehaviour.KEPT_FILES_NOT_AVAILABLE)) {
            MsvmError problem = MsvmError.of("", FILE_NOT_AVAILABLE, "The file '" + path + "' is not available");
            return MethodResult.started(host.jobs.run(
                    "Msvm_ConcreteJob", 61, LENGTH, List.of(), job -> host.jobs.fail(job, List.of(problem))));
        } else if (isInUse) {
            return MethodResult.of(ReturnCode.FILE_IN_USE);
        }
        Job job = host.jobs.begin("Msvm_ConcreteJob", 61, LENGTH, Map.of());
        Optional<MsvmError> early = problem(path, isNew);
        if (early.isEmpty()) {
            new Checkpoints(host).find(plan(path, file, isNew, job), HostMethods.text(inputs, "SnapshotFolder"));
        }
        host.timeline().after(LENGTH, () -> {
            if (early.isPresent()) {
                host.jobs.fail(job, List.of(early.get()));
            } else {
                host.jobs.succeed(job);
            }
        });
        Map<String, Object> outputs = new java.util.TreeMap<>(MethodResult.started(job));
        job.created.stream().findFirst().ifPresent(each -> outputs.put("ImportedSystem", each));
        return outputs;
    }

    private Optional<MsvmError> problem(String path, boolean isNew) {
        if (host.isDenied(path)) {
            return Optional.of(MsvmError.of(
                    "20413", ImageMethods.ACCESS_DENIED, "The configuration at '" + path + "': access is denied"));
        }
        boolean isStorageGone = host.misbehaviours().has(Misbehaviour.STORAGE_GONE);
        Optional<Vm> vm = isStorageGone ? Optional.empty() : vmIn(host, path);
        if (vm.isEmpty()) {
            boolean isFolderThere = !isStorageGone && hasFolderOf(path);
            return Optional.of(MsvmError.of(
                    "20413",
                    isFolderThere ? MsvmError.FILE_NOT_FOUND : MsvmError.PATH_NOT_FOUND,
                    "The Virtual Machine Management service failed to register the configuration at '" + path
                            + "': the system cannot find the " + (isFolderThere ? "file" : "path") + " specified"));
        }
        if (!isNew
                && (host.vm(vm.get().id()).isPresent()
                        || host.planned(vm.get().id()).isPresent())) {
            return Optional.of(MsvmError.of(
                    "16430",
                    0x80070050L,
                    "Unable to import: a virtual machine with the identifier "
                            + vm.get().id() + " is here already"));
        }
        String memory = VmcxFile.withStates(path).get(2);
        if (!host.storage().exists(host.file(memory))) {
            return Optional.of(
                    MsvmError.of("", MsvmError.FILE_NOT_FOUND, "Unable to import: '" + memory + "' is missing"));
        }
        return host.nextFailure(NextFailures.Work.IMPORT, vm.get().name())
                .or(() -> Fittings.versionProblem(host, vm.get()));
    }

    private boolean hasFolderOf(String path) {
        Path folder = host.file(path).getParent();
        return folder != null && Files.isDirectory(folder);
    }

    private Vm plan(String path, Path file, boolean isNew, Job job) {
        Vm read = vmIn(host, path).orElseThrow();
        Vm planned = Copies.planned(isNew ? Copies.renamed(read, VmForms.newGuid()) : read, host);
        planned.guest = StateFiles.savedGuest(host, VmcxFile.withStates(path).get(2));
        planned.become(planned.guest.isPresent() ? EnabledState.SAVED : EnabledState.OFF, host.now());
        planned.importedFrom = path;
        if (host.has(Misbehaviour.REFERENCE_POINTS_LOST)) {
            planned.referencePoints.clear();
        }
        if (host.misbehaviours().has(Misbehaviour.IMPORT_COPIES_DEFINITION)) {
            String root = host.settings.management.text("DefaultExternalDataRoot");
            DATA_ROOTS.forEach(each -> planned.settings.with(each, root));
        } else {
            planned.settings.with("ConfigurationDataRoot", DiskChains.folderOf(DiskChains.folderOf(path)));
        }
        host.definitions.open(file);
        host.add(planned);
        job.created.add(HostMethods.ref(host, planned));
        return planned;
    }

    private Optional<Vm> plannedIn(Map<String, Object> inputs) {
        return HostMethods.vmOf(host, inputs.get("PlannedSystem")).filter(each -> each.isPlanned);
    }

    private Map<String, Object> validate(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> planned = plannedIn(inputs);
        if (planned.isEmpty()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        Job job = host.jobs.run(
                "Msvm_ConcreteJob", 140, LENGTH, List.of(HostMethods.ref(host, planned.get())), running -> {
                    List<MsvmError> all = new ArrayList<>(problems(host, planned.get()));
                    host.nextFailure(NextFailures.Work.VALIDATE, planned.get().name())
                            .ifPresent(all::add);
                    boolean isMendable =
                            all.stream().allMatch(each -> each.messageId().equals("33012"));
                    if (isMendable) {
                        running.problems.addAll(all);
                    } else {
                        host.jobs.fail(running, all);
                    }
                });
        return MethodResult.started(job);
    }

    /** Returns an error for each switch that a VM is connected to, and that the host lacks. */
    static List<MsvmError> missingSwitches(EmulatedHost host, Vm vm) {
        List<MsvmError> all = new ArrayList<>();
        for (CimObject each : vm.configurableResources().toList()) {
            if (each.type().name().equals(Vm.CONNECTION)
                    && !each.text("LastKnownSwitchName").isEmpty()
                    && each.number("EnabledState") != 3
                    && !isConnected(host, each)) {
                all.add(MsvmError.of(
                        "33012", 0, "Could not find Ethernet switch '" + each.text("LastKnownSwitchName") + "'."));
            }
        }
        return all;
    }

    /** Returns the problems that keep a planned VM from being realised here. */
    static List<MsvmError> problems(EmulatedHost host, Vm vm) {
        List<MsvmError> all = new ArrayList<>(missingSwitches(host, vm));
        for (String disk : vm.diskPaths()) {
            if (!host.storage().exists(host.file(disk))) {
                all.add(MsvmError.of("40010", 0x80070002L, "Could not find the virtual hard disk '" + disk + "'"));
            }
        }
        all.addAll(missingImages(host, vm));
        for (VmCheckpoint each : vm.missingCheckpoints()) {
            all.add(MsvmError.of("", MsvmError.FILE_NOT_FOUND, "Could not find the checkpoint " + each.id()));
        }
        if (vm.state == EnabledState.SAVED) {
            savedStateProblem(host, vm).ifPresent(all::add);
        }
        return all;
    }

    static List<MsvmError> missingImages(EmulatedHost host, Vm vm) {
        return vm.isoPaths().stream()
                .filter(iso -> !host.storage().exists(host.file(iso)))
                .map(iso -> MsvmError.of("40010", 0x80070002L, "Could not find the DVD image '" + iso + "'"))
                .toList();
    }

    static Optional<MsvmError> savedStateProblem(EmulatedHost host, Vm vm) {
        return Compatibility.fits(vm.features, host.shape().features())
                ? Optional.empty()
                : Optional.of(MsvmError.of(
                        "40004", 0xC0370027L, "The saved state of '" + vm.name() + "' cannot be read here"));
    }

    private static boolean isConnected(EmulatedHost host, CimObject connection) {
        return connection.texts("HostResource").stream()
                .flatMap(each -> WmiPath.parse(each, Schema.VIRTUALIZATION).stream())
                .anyMatch(each -> host.find(each).isPresent());
    }

    private Map<String, Object> realize(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> planned = plannedIn(inputs);
        if (planned.isEmpty()) {
            return MethodResult.of(ReturnCode.INVALID_PARAMETER);
        }
        Vm vm = planned.get();
        Job job = host.jobs.run("Msvm_ConcreteJob", 141, LENGTH, List.of(HostMethods.ref(host, vm)), running -> {
            List<MsvmError> all = new ArrayList<>(problems(host, vm));
            host.nextFailure(NextFailures.Work.VALIDATE, vm.name()).ifPresent(all::add);
            host.nextFailure(NextFailures.Work.REALIZE, vm.name()).ifPresent(all::add);
            fileProblem(vm).ifPresent(all::add);
            if (all.isEmpty() && host.vms.containsValue(vm) && host.vm(vm.id()).isEmpty()) {
                register(vm);
                running.created.add(HostMethods.ref(host, vm));
            } else {
                host.jobs.fail(running, all);
            }
        });
        Ref result = Ref.to(
                host.schema().get(Schema.VIRTUALIZATION, "Msvm_ComputerSystem"),
                Map.of("CreationClassName", "Msvm_ComputerSystem", "Name", vm.id()));
        Map<String, Object> outputs = new java.util.TreeMap<>(MethodResult.started(job));
        outputs.put("ResultingSystem", result);
        return outputs;
    }

    private Optional<MsvmError> fileProblem(Vm vm) {
        if (!vm.importedFrom.isEmpty() && !host.storage().isInPlace(host.file(vm.importedFrom))) {
            return Optional.of(MsvmError.of("", MsvmError.FILE_NOT_FOUND, "'" + vm.importedFrom + "' is gone"));
        }
        return host.definitions.isAvailable(host.file(vm.configuration()))
                ? Optional.empty()
                : Optional.of(MsvmError.of("", MsvmError.SHARING_VIOLATION, "'" + vm.configuration() + "' is in use"));
    }

    private void register(Vm vm) {
        String original = vm.importedFrom;
        if (!original.isEmpty()) {
            new FileCarrying(host, host).realize(vm);
        }
        host.remove(vm);
        vm.isPlanned = false;
        vm.importedFrom = "";
        host.register(vm);
        if (!original.isEmpty()) {
            // A VM registered at another path leaves its original file behind.
            host.definitions.closeUnlessRegistered(original);
        }
        host.merging.loaded(vm);
    }
}
