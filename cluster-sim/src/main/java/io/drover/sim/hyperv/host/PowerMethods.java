package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts, stops, saves and pauses VMs, and asks guests to shut down. */
final class PowerMethods {
    /** How long state changes take. */
    static final Duration CHANGE = Duration.ofMillis(500);

    static final Duration SAVE = Duration.ofSeconds(2);
    static final Duration SHUTDOWN = Duration.ofSeconds(3);
    static final Duration HEARTBEAT_AFTER = Duration.ofSeconds(2);

    private final EmulatedHost host;

    PowerMethods(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add("Msvm_ComputerSystem", "RequestStateChange", this::change);
        methods.add("Msvm_PlannedComputerSystem", "RequestStateChange", this::changePlanned);
        methods.add("Msvm_ShutdownComponent", "InitiateShutdown", this::shutDown);
    }

    private Map<String, Object> change(CimObject target, Map<String, Object> inputs) {
        if (inputs.containsKey("TimeoutPeriod")) {
            return MethodResult.of(ReturnCode.TIMEOUT_NOT_SUPPORTED);
        }
        Optional<Vm> vm = host.vm(target.text("Name"));
        if (vm.isEmpty()) {
            return MethodResult.of(ReturnCode.NOT_SUPPORTED);
        }
        long requested = inputs.get("RequestedState") instanceof Long number ? number : -1;
        return request(vm.get(), requested);
    }

    /** Begins a change of state, given as a value of RequestedState. */
    Map<String, Object> request(Vm vm, long requested) {
        boolean isPauseOrResume = requested == 9 || (requested == 2 && vm.state == EnabledState.PAUSED);
        boolean mayInterrupt = requested == 3 || (isPauseOrResume && Backups.isInterruptible(host, vm));
        boolean isBusy = !vm.state.isSettled() || (vm.operation != 0 && !mayInterrupt);
        if (isBusy || host.misbehaviours().has(Misbehaviour.INVALID_STATE)) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        if ((VmObjects.isStorageGone(host, vm) || vm.replication.refusesStart()) && requested != 3) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        if (VmObjects.showsAs(host, vm, Misbehaviour.MISSING_DEFINITION_SAVED)
                || (requested == 2 && vm.state == EnabledState.PAUSED && !host.disks.regain(vm))) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        if (requested == 6 && !vm.resources(Fittings.PCI).isEmpty()) {
            return MethodResult.of(ReturnCode.NOT_SUPPORTED);
        }
        return change(vm, requested);
    }

    private Map<String, Object> change(Vm vm, long requested) {
        EnabledState from = vm.state;
        if (requested == 2 && (from == EnabledState.OFF || from == EnabledState.SAVED)) {
            return start(vm);
        }
        if (requested == 2 && from == EnabledState.PAUSED) {
            return through(vm, 26, EnabledState.RESUMING, EnabledState.RUNNING, CHANGE);
        }
        if (requested == 3 && from != EnabledState.OFF) {
            return through(vm, 13, EnabledState.STOPPING, EnabledState.OFF, host.stopTime);
        }
        if (requested == 6 && (from == EnabledState.RUNNING || from == EnabledState.PAUSED)) {
            return through(vm, 14, EnabledState.SAVING, EnabledState.SAVED, SAVE);
        }
        if (requested == 9 && from == EnabledState.RUNNING) {
            return through(vm, 26, EnabledState.PAUSING, EnabledState.PAUSED, host.pauseTime);
        }
        if ((requested == 10 || requested == 11) && from == EnabledState.RUNNING) {
            Job job = host.jobs.run(
                    "Msvm_ConcreteJob", 15, CHANGE, List.of(HostMethods.ref(host, vm)), _ -> host.boot(vm));
            return MethodResult.started(job);
        }
        boolean isKnown = requested == 2 || requested == 3 || requested == 6 || (requested >= 9 && requested <= 11);
        return MethodResult.of(isKnown ? ReturnCode.INVALID_STATE : ReturnCode.INVALID_PARAMETER);
    }

    private Map<String, Object> through(Vm vm, int jobType, EnabledState between, EnabledState end, Duration length) {
        vm.become(between, host.now());
        Job job = host.jobs.run("Msvm_ConcreteJob", jobType, length, List.of(HostMethods.ref(host, vm)), _ -> {
            if (vm.state == between) {
                settle(vm, end);
            }
        });
        return MethodResult.started(job);
    }

    void settle(Vm vm, EnabledState end) {
        vm.become(end, host.now());
        vm.isShuttingDown = false;
        if (end == EnabledState.OFF) {
            vm.guest = Optional.empty();
        }
        // The saved memory is written before others find the disks free.
        host.save(vm);
        if (!end.isInMemory()) {
            host.disks.close(vm);
            vm.processId = 0;
        }
    }

    private Map<String, Object> start(Vm vm) {
        EnabledState from = vm.state;
        vm.become(EnabledState.STARTING, host.now());
        Job job = host.jobs.run("Msvm_ConcreteJob", 12, CHANGE, List.of(HostMethods.ref(host, vm)), started -> {
            if (vm.state == EnabledState.STARTING) {
                finishStart(vm, from, started);
            }
        });
        return MethodResult.started(job);
    }

    private void finishStart(Vm vm, EnabledState from, Job job) {
        Optional<MsvmError> problem = startProblem(vm)
                .or(() -> ImportMethods.savedStateProblem(host, vm).filter(_ -> from == EnabledState.SAVED));
        if (problem.isPresent()) {
            vm.become(from, host.now());
            host.jobs.fail(job, List.of(problem.get()));
            host.site().cluster().role(host, vm).ifPresent(role -> role.hasFailed = true);
        } else if (from == EnabledState.SAVED && vm.guest.isPresent()) {
            host.attachDisks(vm);
            vm.processId = host.newProcess();
            vm.become(EnabledState.RUNNING, host.now());
        } else {
            host.boot(vm);
        }
        host.save(vm);
        if (problem.isEmpty()) {
            host.merging.resume(vm);
        }
    }

    Optional<MsvmError> startProblem(Vm vm) {
        Optional<MsvmError> told = host.nextFailure(NextFailures.Work.START, vm.name())
                .or(() -> host.site().cluster().storage().accessProblem(host, vm))
                .or(() -> Fittings.keyProblem(host, vm))
                .or(() -> Fittings.deviceProblem(host, vm))
                .or(() -> ImportMethods.missingSwitches(host, vm).stream().findFirst());
        if (told.isPresent()) {
            return told;
        }
        if (host.has(Misbehaviour.WORKER_START_FAILS)) {
            return Optional.of(
                    MsvmError.of("", MsvmError.UNSPECIFIED, "'" + vm.name() + "' failed to start worker process"));
        }
        long free = host.freeMemory() + (vm.state == EnabledState.STARTING ? vm.memory() : 0);
        boolean isShort = !host.hasRoom(vm.memory(), free);
        if (isShort || host.misbehaviours().has(Misbehaviour.START_FAILS)) {
            return Optional.of(MsvmError.of(
                    "3122",
                    MsvmError.NOT_ENOUGH_MEMORY,
                    "'" + vm.name() + "' could not initialize: not enough memory in the system"));
        }
        return fileProblem(vm)
                .map(each -> MsvmError.of(each.messageId(), each.hresult(), "'" + vm.name() + "': " + each.text()));
    }

    private Optional<MsvmError> fileProblem(Vm vm) {
        if (vm.isBroken || (vm.hasTpm() && !host.definitions.isUsable(host.file(vm.guestState())))) {
            return Optional.of(
                    MsvmError.of("", MsvmError.FILE_NOT_FOUND, "its definition or guest state cannot be opened"));
        }
        return vm.diskPaths().stream()
                .flatMap(each -> host.chains.damage(each).stream())
                .findFirst()
                .or(() -> ImportMethods.missingImages(host, vm).stream().findFirst())
                .or(() -> host.disks
                        .firstInUse(vm)
                        .map(disk -> MsvmError.of(
                                "12010",
                                MsvmError.SHARING_VIOLATION,
                                "the attachment '" + disk + "' is used by another process")));
    }

    /** The only change a planned VM allows is discarding its saved state. */
    private Map<String, Object> changePlanned(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> vm = host.planned(target.text("Name"));
        boolean isDiscard = inputs.getOrDefault("RequestedState", 0L).equals(3L);
        if (vm.isEmpty() || !isDiscard) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        vm.get().guest = Optional.empty();
        vm.get().become(EnabledState.OFF, host.now());
        return MethodResult.of(ReturnCode.DONE);
    }

    private Map<String, Object> shutDown(CimObject target, Map<String, Object> inputs) {
        Optional<Vm> found = host.vm(target.text("SystemName"));
        if (found.isEmpty() || found.get().state != EnabledState.RUNNING) {
            return MethodResult.of(ReturnCode.INVALID_STATE);
        }
        return shutDown(found.get(), inputs.getOrDefault("Force", false).equals(true));
    }

    /** Asks a running guest to shut down. */
    Map<String, Object> shutDown(Vm vm, boolean isForced) {
        if (vm.isShuttingDown) {
            return MethodResult.of(ReturnCode.SHUTDOWN_IN_PROGRESS);
        }
        if (VmObjects.heartbeat(host, vm) != VmObjects.HEARTBEAT_OK) {
            return MethodResult.of(ReturnCode.NOT_READY);
        }
        boolean isLocked = vm.isLocked || host.misbehaviours().has(Misbehaviour.GUESTS_LOCKED);
        if (isLocked && !isForced) {
            return MethodResult.of(ReturnCode.MACHINE_LOCKED);
        }
        if (!host.misbehaviours().has(Misbehaviour.SHUTDOWN_IGNORED)) {
            vm.isShuttingDown = true;
            host.timeline().after(SHUTDOWN, () -> {
                if (vm.isShuttingDown && vm.state == EnabledState.RUNNING && host.vms.containsValue(vm)) {
                    settle(vm, EnabledState.OFF);
                }
                vm.isShuttingDown = false;
            });
        }
        return MethodResult.of(ReturnCode.DONE);
    }
}
