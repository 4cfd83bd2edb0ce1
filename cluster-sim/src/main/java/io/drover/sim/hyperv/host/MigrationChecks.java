package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.storage.SharedStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the reasons a migration cannot succeed, before it begins. */
final class MigrationChecks {
    private final EmulatedHost source;
    private final MigrationRequest request;
    private final boolean triesKeys;
    private final List<MsvmError> problems = new ArrayList<>();

    private MigrationChecks(EmulatedHost source, MigrationRequest request, boolean triesKeys) {
        this.triesKeys = triesKeys;
        this.source = source;
        this.request = request;
    }

    static List<MsvmError> of(EmulatedHost source, MigrationRequest request) {
        return new MigrationChecks(source, request, true).problems();
    }

    /** Returns what a check finds, which may be less than what the migration finds. */
    static List<MsvmError> foreseen(EmulatedHost source, MigrationRequest request) {
        return new MigrationChecks(source, request, !source.misbehaviours().has(Misbehaviour.CHECK_IGNORES_KEYS))
                .problems();
    }

    private List<MsvmError> problems() {
        if (VmObjects.isCutOff(source, request.vm())) {
            add(MsvmError.PATH_NOT_FOUND, "the storage of the virtual machine is out of reach");
        }
        if (request.vm().isBroken) {
            add(MsvmError.SHARING_VIOLATION, "its configuration is missing, or another host has it open");
        }
        if (request.movesVm()) {
            Optional<EmulatedHost> target =
                    source.site().find(request.destination()).filter(EmulatedHost::isUp);
            if (target.isEmpty()) {
                add(
                        MsvmError.RPC_UNAVAILABLE,
                        "could not connect to the Virtual Machine Management service on '" + request.destination()
                                + "'");
                return problems;
            }
            checkServices(target.get());
            if (problems.isEmpty()) {
                checkTarget(target.get()); // An unreachable host is not checked.
            }
        }
        checkStorage();
        return problems;
    }

    private void add(long hresult, String why) {
        problems.add(MsvmError.of(
                "",
                hresult,
                "Virtual machine migration operation for '" + request.vm().name() + "' failed at migration source '"
                        + source.hostName() + "': " + why));
    }

    private void checkServices(EmulatedHost target) {
        boolean isRole = source.site().cluster().role(source, request.vm()).isPresent();
        if (isRole && !request.vm().state.isInMemory()) {
            return; // Only the ownership of the role's group changes, so no listener is needed.
        }
        for (EmulatedHost each : List.of(source, target)) {
            if (!each.settings.isMigrationOn()) {
                add(
                        0,
                        "the user has disabled the listener for Virtual Machine migration connections on '"
                                + each.hostName() + "'.");
            }
        }
        if (isRole) {
            // The cluster service migrates a role as the cluster, over the cluster's networks.
            return;
        }
        boolean isAuthenticated = source.misbehaviours().has(Misbehaviour.WORKGROUP)
                ? Stream.of(source, target)
                        .allMatch(each -> each.misbehaviours().has(Misbehaviour.CLUSTER_SERVICE))
                : Stream.of(source, target).allMatch(each -> each.settings.migration.number("AuthenticationType") == 1)
                        && !source.has(Misbehaviour.DELEGATION_MISSING);
        if (!isAuthenticated) {
            add(MsvmError.NO_CREDENTIALS, "no credentials are available in the security package");
        }
        List<String> listeners = target.settings.listeners();
        List<String> given = request.settings().texts("DestinationIPAddressList");
        boolean isReachable =
                given.isEmpty() ? !listeners.isEmpty() : given.stream().anyMatch(listeners::contains);
        if (target.settings.isMigrationOn() && (!isReachable || target.has(Misbehaviour.MIGRATION_PORT_CLOSED))) {
            add(
                    MsvmError.CONNECTION_TIMED_OUT,
                    "failed to establish a connection with host '" + target.hostName() + "'");
        }
    }

    private void checkTarget(EmulatedHost target) {
        Vm vm = request.vm();
        if (target == source || target.vm(vm.id()).isPresent()) {
            add(0x80070050L, "the virtual machine is on '" + target.hostName() + "' already");
        }
        if (vm.state.isInMemory() && !target.hasRoom(vm.memory(), target.freeMemory() - reserved(target))) {
            add(MsvmError.NOT_ENOUGH_MEMORY, "there is not enough memory on '" + target.hostName() + "'");
        }
        boolean isSameMaker =
                source.equipment().processorMaker().equals(target.equipment().processorMaker());
        // A cluster restores a role that it has saved for the move, and tries the next owner if that fails.
        boolean isRestored = vm.state == EnabledState.SAVED
                && source.site()
                        .cluster()
                        .role(source, vm)
                        .filter(role -> role.isStoppedToMove)
                        .isPresent();
        if ((vm.state.isInMemory() || isRestored)
                && !(isSameMaker
                        && Compatibility.fits(vm.features, target.shape().features()))) {
            problems.add(Compatibility.problem(target));
        }
        checkParents(target);
        checkReach(target);
        source.site().cluster().storage().accessProblem(target, vm).ifPresent(problems::add);
        Fittings.migrationProblem(source, target, vm).ifPresent(problems::add);
        Fittings.keyProblem(target, vm).filter(_ -> triesKeys).ifPresent(problems::add);
        if (request.type() == MigrationRequest.STAGED) {
            return; // A VM is staged precisely so that missing switches can be fixed.
        }
        Optional<Vm> planned = Migration.planned(target, request);
        if (planned.isEmpty()
                && !request.settings().text("DestinationPlannedVirtualSystemId").isEmpty()) {
            add(0x80041002L, "there is no such planned virtual machine on '" + target.hostName() + "'");
            return;
        }
        Vm there = planned.orElseGet(() -> Copies.planned(vm, target));
        problems.addAll(ImportMethods.missingSwitches(target, there));
    }

    /** Returns the MiB that a host has set aside for the guests that are migrating to it. */
    private long reserved(EmulatedHost target) {
        return source.site().hosts().stream()
                .flatMap(host -> host.vms.values().stream())
                .filter(vm -> vm != request.vm() && vm.operation == Migration.MIGRATING && vm.state.isInMemory())
                .filter(vm -> target.planned(vm.id()).isPresent())
                .mapToLong(Vm::memory)
                .sum();
    }

    /** The files that stay where they are must be the same files for the target. */
    private void checkReach(EmulatedHost target) {
        Stream.concat(Stream.of(request.vm().configuration()), request.vm().diskPaths().stream())
                .filter(path -> request.type() == MigrationRequest.VM_ONLY && SharedStorage.isShared(path))
                .filter(path -> target.has(Misbehaviour.STORAGE_GONE)
                        || !target.file(path).equals(source.file(path)))
                .findFirst()
                .ifPresent(path ->
                        add(MsvmError.PATH_NOT_FOUND, "'" + target.hostName() + "' cannot reach '" + path + "'"));
    }

    /** Only the disks of the VM and its checkpoints can move with it. */
    private void checkParents(EmulatedHost target) {
        List<String> own = request.vm().allDiskPaths();
        source.chains.chains(request.vm().diskPaths()).stream()
                .filter(link -> !own.contains(link) && !isShared(link))
                .filter(parent -> target.chains.label(parent).isEmpty())
                .forEach(parent -> add(
                        DiskChains.PARENT_NOT_FOUND,
                        "the parent disk '" + parent + "' is missing on '" + target.hostName() + "'"));
    }

    private boolean isShared(String path) {
        return SharedStorage.isShared(path) || source.site().cluster().storage().movesWith(request.vm(), path);
    }

    private void checkStorage() {
        for (CimObject each : request.vm().resources("Msvm_StorageAllocationSettingData")) {
            String path = each.texts("HostResource").stream().findFirst().orElse("");
            boolean isIso = each.text("ResourceSubType").equals(Vm.ISO);
            boolean isLocal = !path.isEmpty() && !isShared(path);
            if (isLocal && isIso && request.movesVm()) {
                add(0xC03A0014L, "the attachment '" + path + "' failed to open");
            } else if (isLocal && request.type() == MigrationRequest.VM_ONLY) {
                add(MsvmError.PATH_NOT_FOUND, "the virtual hard disk '" + path + "' is on local storage");
            }
        }
        boolean isLocal = !isShared(request.vm().configuration());
        if (isLocal && request.type() == MigrationRequest.VM_ONLY) {
            add(MsvmError.PATH_NOT_FOUND, "the configuration is on local storage");
        }
    }
}
