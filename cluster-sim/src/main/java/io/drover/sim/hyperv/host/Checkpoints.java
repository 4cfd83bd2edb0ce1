package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.WmiPath;
import io.drover.sim.hyperv.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, applies and deletes checkpoints, and finds their files for an import. */
final class Checkpoints {
    /** The kind of a person's checkpoint. */
    static final String LASTING = "Microsoft:Hyper-V:Snapshot:Realized";

    /** The kind of a backup's checkpoint. */
    static final String RECOVERY = "Microsoft:Hyper-V:Snapshot:Recovery";

    /** The VM setting that selects production or standard checkpoints. */
    static final String USER_TYPE = "UserSnapshotType";

    static final long STANDARD = 5;

    private static final String SERVICE = "Msvm_VirtualSystemSnapshotService";
    private static final long RECOVERY_TYPE = 32768;
    private static final int JOB_APPLYING = 71;
    private static final int JOB_DELETING = 72;

    private final EmulatedHost host;

    Checkpoints(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add(SERVICE, "CreateSnapshot", this::create);
        methods.add(
                SERVICE,
                "DestroySnapshot",
                (target, inputs) -> with(inputs.getOrDefault("AffectedSnapshot", ""), this::destroy));
        methods.add(
                SERVICE, "ApplySnapshot", (target, inputs) -> with(inputs.getOrDefault("Snapshot", ""), this::apply));
        methods.add("Msvm_VirtualSystemManagementService", "ImportSnapshotDefinitions", this::importAll);
    }

    private Map<String, Object> create(CimObject target, Map<String, Object> inputs) {
        Vm vm = HostMethods.vmOf(host, inputs.get("AffectedSystem"))
                .orElseThrow(() -> new IllegalArgumentException("no such VM"));
        if (isBusy(vm) || obstacle(vm).isPresent()) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        boolean isRecovery = inputs.getOrDefault("SnapshotType", 0L).equals(RECOVERY_TYPE);
        return MethodResult.done(
                "ResultingSnapshot",
                take(vm, isRecovery ? RECOVERY : LASTING).settings().ref());
    }

    private boolean isBusy(Vm vm) {
        return vm.isPlanned || vm.operation != 0 || !vm.state.isSettled() || VmObjects.isStorageGone(host, vm);
    }

    private Optional<String> obstacle(Vm vm) {
        return VmObjects.isStorageGone(host, vm)
                ? Optional.of("its storage is out of reach")
                : vm.diskPaths().stream()
                        .flatMap(each -> host.chains.damage(each).stream())
                        .map(MsvmError::text)
                        .findFirst()
                        .or(() -> host.disks.firstInUse(vm).map(disk -> disk + " is in use"));
    }

    /**
     * Takes a checkpoint.
     *
     * @throws IllegalArgumentException if the host cannot use the VM's files
     */
    @CanIgnoreReturnValue
    VmCheckpoint take(Vm vm, String kind) {
        obstacle(vm).ifPresent(why -> {
            throw new IllegalArgumentException(vm.name() + " cannot have a checkpoint: " + why);
        });
        String id = VmForms.newGuid();
        CimObject settings = vm.settings
                .copy()
                .with("ConfigurationFile", "Snapshots\\" + id + ".vmcx")
                .with("ConfigurationID", id)
                .with("CreationTime", host.now())
                .with("ElementName", vm.name() + " - (" + host.now() + ")")
                .with("GuestStateFile", "Snapshots\\" + id + ".vmgs")
                .with("InstanceID", "Microsoft:" + id)
                .with("VirtualSystemType", kind);
        VmCheckpoint checkpoint = new VmCheckpoint(
                settings,
                Stream.concat(
                                vm.disks().stream(),
                                vm.resources.stream()
                                        .filter(each ->
                                                each.text("ResourceSubType").equals(Vm.ISO)
                                                        || each.type().name().equals(Vm.CONNECTION)))
                        .map(each -> each.copy().with("InstanceID", "Microsoft:" + id + "\\" + VmForms.partOf(each)))
                        .collect(Collectors.toCollection(ArrayList::new)));
        checkpoint.placeIn(vm.settings.text("SnapshotDataRoot"));
        List<String> files = checkpoint.files();
        host.storage().write(host.file(files.get(0)), VmcxFile.format(checkpoint));
        host.storage()
                .write(
                        host.file(files.get(1)),
                        StateFiles.guestState(StateFiles.tpmCount(host, host.file(vm.guestState()))));
        boolean hasMemory = kind.equals(LASTING) && vm.settings.number(USER_TYPE) == STANDARD && vm.guest.isPresent();
        host.storage()
                .writeSparse(
                        host.file(files.get(2)),
                        StateFiles.NO_MEMORY,
                        hasMemory ? vm.memory() << 20 : StateFiles.EMPTY_BYTES);
        vm.checkpoints.add(checkpoint);
        vm.settings.with("Parent", host.forms.path(settings));
        host.ledger().checkpointTaken(vm, id);
        host.disks.branch(vm, Optional.empty());
        return checkpoint;
    }

    private Map<String, Object> with(Object reference, BiFunction<Vm, VmCheckpoint, Map<String, Object>> work) {
        String wanted = reference instanceof Ref ref ? ref.key("InstanceID") : "";
        for (Vm vm : host.listed()) {
            for (VmCheckpoint each : vm.checkpoints) {
                if (each.settings().text("InstanceID").equalsIgnoreCase(wanted)) {
                    return isBusy(vm) ? MethodResult.of(ReturnCode.INVALID_STATE) : work.apply(vm, each);
                }
            }
        }
        return MethodResult.of(ReturnCode.INVALID_PARAMETER);
    }

    private Map<String, Object> destroy(Vm vm, VmCheckpoint checkpoint) {
        delete(vm, checkpoint);
        return MethodResult.started(host.jobs.run(
                "Msvm_ConcreteJob", JOB_DELETING, PowerMethods.CHANGE, List.of(HostMethods.ref(host, vm)), _ -> {
                    if (host.vms.containsValue(vm)) {
                        host.merging.resume(vm);
                    }
                }));
    }

    /** Deletes a checkpoint, and leaves its disks to be merged. */
    void delete(Vm vm, VmCheckpoint checkpoint) {
        vm.checkpoints.remove(checkpoint);
        Stream.concat(Stream.of(vm.settings), vm.checkpoints.stream().map(VmCheckpoint::settings))
                .filter(each -> WmiPath.parse(each.text("Parent"), Schema.VIRTUALIZATION)
                        .filter(checkpoint.settings().ref()::matches)
                        .isPresent())
                .forEach(child -> checkpoint
                        .settings()
                        .value("Parent")
                        .ifPresentOrElse(above -> child.with("Parent", above), () -> child.without("Parent")));
        host.deleteFiles(vm, checkpoint.files());
        vm.pendingMerges.addAll(checkpoint.diskPaths());
        host.ledger().checkpointDeleted(vm, checkpoint.id());
        host.save(vm);
    }

    private Map<String, Object> apply(Vm vm, VmCheckpoint checkpoint) {
        if (vm.state.isInMemory()) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        List<MsvmError> problems = problems(vm, checkpoint);
        if (problems.isEmpty()) {
            revert(vm, checkpoint);
        }
        return MethodResult.started(host.jobs.run(
                "Msvm_ConcreteJob", JOB_APPLYING, PowerMethods.CHANGE, List.of(HostMethods.ref(host, vm)), job -> {
                    if (!problems.isEmpty()) {
                        host.jobs.fail(job, problems);
                    }
                }));
    }

    private List<MsvmError> problems(Vm vm, VmCheckpoint checkpoint) {
        return Stream.of(
                        checkpoint.files().stream()
                                .filter(each -> !host.storage().exists(host.file(each)))
                                .map(each -> MsvmError.of("", MsvmError.FILE_NOT_FOUND, "'" + each + "' is missing")),
                        checkpoint.diskPaths().stream().flatMap(each -> host.chains.damage(each).stream()),
                        host.disks.firstInUse(vm).stream()
                                .map(each -> MsvmError.of("", MsvmError.SHARING_VIOLATION, "'" + each + "' is in use")))
                .flatMap(each -> each)
                .toList();
    }

    /** Throws away what the VM has written since its last checkpoint, and puts it on new disks above this one. */
    private void revert(Vm vm, VmCheckpoint checkpoint) {
        for (CimObject disk : vm.disks()) {
            for (CimObject frozen : checkpoint.disks()) {
                if (VmForms.partOf(frozen).equals(VmForms.partOf(disk))) {
                    disk.texts("HostResource").forEach(each -> host.merging.discard(vm, each));
                    disk.with("HostResource", frozen.texts("HostResource"));
                    Vm.replacePaths(List.of(disk), parent -> host.chains.branch(parent, Optional.empty()));
                }
            }
        }
        long tpmCount = StateFiles.tpmCount(host, host.file(checkpoint.files().get(1)));
        host.storage().overwrite(host.file(vm.guestState()), StateFiles.guestState(tpmCount));
        host.ledger().reverted(vm, tpmCount);
        vm.settings.with("Parent", host.forms.path(checkpoint.settings()));
        new PowerMethods(host).settle(vm, EnabledState.OFF);
        host.merging.resume(vm);
    }

    private Map<String, Object> importAll(CimObject target, Map<String, Object> inputs) {
        Vm planned = HostMethods.vmOf(host, inputs.get("PlannedSystem"))
                .orElseThrow(() -> new IllegalArgumentException("no such VM"));
        find(planned, HostMethods.text(inputs, "SnapshotFolder"));
        return MethodResult.of(ReturnCode.DONE);
    }

    /** Notes which of the missing checkpoints of a planned VM a folder holds. */
    void find(Vm planned, String folder) {
        for (VmCheckpoint each : planned.missingCheckpoints()) {
            if (!folder.isEmpty()
                    && each.filesIn(folder).stream().map(host::file).allMatch(host.storage()::exists)) {
                planned.checkpointFolders.put(each.id(), folder);
            }
        }
    }
}
