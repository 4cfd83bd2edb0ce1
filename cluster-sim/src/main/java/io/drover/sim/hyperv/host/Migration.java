package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.CimXml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One migration, from the start of its job to its end. Not thread-safe. */
final class Migration {
    /** The second value of OperationalStatus. */
    static final int MIGRATING = 32774;

    private static final int STORAGE_MOVING = 32778;
    private static final int JOB_MOVING = 305;
    private static final int JOB_MOVING_ALL = 306;
    private static final int JOB_MOVING_STORAGE = 307;
    private static final int JOB_CREATING = 300;
    private static final long DISK_MIB = 2048;
    private static final Duration SHORTEST = Duration.ofMillis(500);
    private static final Duration REFUSAL = Duration.ofMillis(200);

    private final EmulatedHost source;
    private final MigrationRequest request;
    private final Vm vm;
    private final Job job;
    private Optional<Vm> planned = Optional.empty();
    private boolean isOwnPlan;

    private Migration(EmulatedHost source, MigrationRequest request) {
        this.source = source;
        this.request = request;
        this.vm = request.vm();
        this.job = source.jobs.begin("Msvm_MigrationJob", jobType(), length(), details());
        job.affected.add(HostMethods.ref(source, vm));
    }

    /** Starts a migration and returns its job. */
    static Job begin(EmulatedHost source, MigrationRequest request) {
        Migration migration = new Migration(source, request);
        migration.begin();
        return migration.job;
    }

    /** Returns how many VMs are migrating from or to a host. */
    static int active(EmulatedHost host) {
        return count(host, JOB_MOVING, JOB_MOVING_ALL);
    }

    /** Returns how many storage migrations involve a host. */
    static int activeStorage(EmulatedHost host) {
        return count(host, JOB_MOVING_STORAGE, JOB_MOVING_ALL);
    }

    private static int count(EmulatedHost host, int first, int second) {
        int count = 0;
        for (EmulatedHost each : host.site().hosts()) {
            for (Job job : each.jobs.all()) {
                boolean isHere = each == host
                        || host.shape()
                                .isMeantBy(job.details
                                        .getOrDefault("DestinationHost", "")
                                        .toString());
                if (!job.isOver() && !job.isRefused && isHere && (job.jobType == first || job.jobType == second)) {
                    count++;
                }
            }
        }
        return count;
    }

    /** Returns the planned VM that a request names on the target. */
    static Optional<Vm> planned(EmulatedHost target, MigrationRequest request) {
        String id = request.settings().text("DestinationPlannedVirtualSystemId");
        return id.isEmpty() ? Optional.empty() : target.planned(id);
    }

    private int jobType() {
        return switch ((int) request.type()) {
            case (int) MigrationRequest.VM_ONLY -> JOB_MOVING;
            case (int) MigrationRequest.VM_AND_STORAGE -> JOB_MOVING_ALL;
            case (int) MigrationRequest.STAGED -> JOB_CREATING;
            default -> JOB_MOVING_STORAGE;
        };
    }

    private Duration length() {
        int sharedBy = active(source) + 1;
        MigrationLink network = source.site().network();
        Duration length = SHORTEST;
        if (request.type() != MigrationRequest.STAGED && request.movesVm() && vm.state.isInMemory()) {
            length = length.plus(network.memory(vm.memory(), sharedBy));
        }
        if (request.movesStorage()) {
            length = length.plus(network.storage(DISK_MIB * vm.disks().size(), sharedBy));
        }
        return length;
    }

    private Map<String, Object> details() {
        Map<String, Object> details = new TreeMap<>();
        details.put("DestinationHost", request.destination());
        details.put("MigrationType", request.type());
        details.put("VirtualSystemName", vm.id());
        request.newSystem().ifPresent(each -> details.put("NewSystemSettingData", CimXml.format(each)));
        if (!request.newResources().isEmpty()) {
            details.put(
                    "NewResourceSettingData",
                    request.newResources().stream().map(CimXml::format).toList());
        }
        return details;
    }

    private void begin() {
        List<MsvmError> problems = new ArrayList<>(MigrationChecks.of(source, request));
        limit().ifPresent(problems::add);
        source.nextFailure(NextFailures.Work.MOVE, vm.name()).ifPresent(problems::add);
        if (!problems.isEmpty()) {
            job.isRefused = true;
            source.timeline().after(REFUSAL, () -> source.jobs.fail(job, problems));
            return;
        }
        vm.operation = request.movesVm() ? MIGRATING : STORAGE_MOVING;
        job.isCancellable = !source.misbehaviours().has(Misbehaviour.NOT_CANCELLABLE);
        job.undo = this::undo;
        if (request.movesVm()) {
            plan();
        }
        Duration half = job.expected.dividedBy(2);
        source.timeline().after(half, this::halfway);
        source.timeline().after(job.expected, this::finish);
    }

    private Optional<MsvmError> limit() {
        for (EmulatedHost each : hosts()) {
            long max = each.settings.migration.number("MaximumActiveVirtualSystemMigration");
            boolean isOver = request.type() != MigrationRequest.STAGED && request.movesVm() && active(each) > max;
            if (isOver || source.misbehaviours().has(Misbehaviour.MIGRATION_LIMIT_REACHED)) {
                return Optional.of(MsvmError.of(
                        "",
                        0,
                        "The virtual machine migration for '" + vm.name()
                                + "' was not started: the virtual machine migration limit \"" + max
                                + "\" was reached on '" + each.hostName() + "'."));
            }
        }
        return Optional.empty();
    }

    private List<EmulatedHost> hosts() {
        return target().filter(each -> each != source)
                .map(each -> List.of(source, each))
                .orElse(List.of(source));
    }

    private Optional<EmulatedHost> target() {
        return source.site().find(request.destination());
    }

    private void plan() {
        EmulatedHost target = target().orElseThrow();
        planned = planned(target, request);
        if (planned.isEmpty()) {
            Vm made = Copies.planned(vm, target);
            relocate(made);
            target.add(made);
            planned = Optional.of(made);
            isOwnPlan = request.type() != MigrationRequest.STAGED;
        }
    }

    /** Applies the requested folders and disk paths to a VM. */
    private void relocate(Vm moved) {
        request.newSystem().ifPresent(wanted -> {
            for (String each : List.of(
                    "ConfigurationDataRoot",
                    "SnapshotDataRoot",
                    "SwapFileDataRoot",
                    "SuspendDataRoot",
                    "LogDataRoot")) {
                wanted.value(each).ifPresent(value -> moved.settings.with(each, value));
            }
        });
        for (CimObject disk : moved.disks()) {
            String path = request.newPath(disk);
            if (request.movesStorage() || request.type() == MigrationRequest.STAGED) {
                String name = disk.texts("HostResource").stream().findFirst().orElse("");
                String file = name.substring(name.lastIndexOf('\\') + 1);
                disk.with("HostResource", List.of(path.isEmpty() ? defaultDiskFolder() + "\\" + file : path));
            }
        }
    }

    private String defaultDiskFolder() {
        return source.settings.management.text("DefaultVirtualHardDiskPath");
    }

    private boolean isAlive() {
        return !job.isOver() && source.isUp() && source.vms.containsValue(vm);
    }

    private void halfway() {
        if (!isAlive()) {
            return;
        }
        job.isStuck = source.misbehaviours().has(Misbehaviour.MIGRATION_HANGS);
        if (source.misbehaviours().has(Misbehaviour.MIGRATION_FAILS)) {
            fail(MsvmError.CONNECTION_RESET, "an existing connection was closed by the remote host");
        } else if (request.movesVm() && target().filter(this::failsToReceive).isPresent()) {
            fail(
                    MsvmError.UNSPECIFIED,
                    "the operation failed at migration destination '" + request.destination() + "'");
        }
    }

    private boolean failsToReceive(EmulatedHost target) {
        return target.has(Misbehaviour.INCOMING_MIGRATION_FAILS)
                || (vm.state.isInMemory() && target.has(Misbehaviour.WORKER_START_FAILS));
    }

    private void fail(long hresult, String why) {
        undo();
        source.jobs.fail(
                job,
                List.of(MsvmError.of(
                        "",
                        hresult,
                        "Live migration of '" + vm.name() + "' failed at migration source '" + source.hostName() + "': "
                                + why)));
    }

    /** Leaves the VM unchanged on the source and removes what was prepared. */
    private void undo() {
        vm.operation = 0;
        boolean isLeft = source.misbehaviours().has(Misbehaviour.PLANNED_VM_LEFT_BEHIND);
        if (isOwnPlan && !isLeft) {
            target().ifPresent(target -> planned.ifPresent(target::remove));
        }
    }

    private void finish() {
        if (!isAlive() || job.isStuck) {
            return;
        }
        boolean isTargetGone =
                request.movesVm() && !target().map(EmulatedHost::isUp).orElse(false);
        if (isTargetGone) {
            fail(MsvmError.CONNECTION_RESET, "the connection to the target was lost");
            return;
        }
        vm.operation = 0;
        if (request.type() == MigrationRequest.STAGED) {
            planned.ifPresent(each -> job.created.add(HostMethods.ref(target().orElseThrow(), each)));
        } else if (request.movesVm()) {
            switchOver(target().orElseThrow());
        } else {
            moveStorage();
        }
        source.nextFailure(NextFailures.Work.WARN_OF_MOVE, vm.name()).ifPresent(job.problems::add);
        source.jobs.succeed(job);
    }

    private void switchOver(EmulatedHost target) {
        if (source.misbehaviours().has(Misbehaviour.MIGRATION_ENDS_ON_NEITHER)) {
            planned.ifPresent(target::remove);
            release();
            return;
        }
        Vm arrived = planned.orElseThrow();
        boolean isDouble = source.misbehaviours().has(Misbehaviour.MIGRATION_ENDS_ON_BOTH);
        FileCarrying files = new FileCarrying(source, target);
        files.migrate(vm, arrived, request);
        target.remove(arrived);
        arrived.isPlanned = false;
        arrived.state = vm.state;
        arrived.isExecuting = vm.isExecuting;
        arrived.stateSince = vm.stateSince;
        arrived.features = vm.features;
        arrived.isLocked = vm.isLocked;
        arrived.replication = vm.replication;
        arrived.guest = isDouble ? vm.guest.map(GuestMemory::copy) : vm.guest;
        arrived.processId = vm.state.isInMemory() ? target.newProcess() : 0;
        arrived.settings.with("IsSaved", vm.state == EnabledState.SAVED);
        if (!isDouble) {
            target.definitions.seize(arrived);
            if (arrived.state.isInMemory()) {
                target.disks.seize(arrived);
            }
            release();
            files.deleteOriginals();
        }
        source.site().cluster().role(source, vm).ifPresent(role -> role.arriveAt(target));
        target.add(arrived);
        target.save(arrived);
        target.ledger().own(target, arrived);
        job.created.add(HostMethods.ref(target, arrived));
    }

    private void release() {
        source.definitions.close(vm);
        source.disks.close(vm);
        source.remove(vm);
    }

    private void moveStorage() {
        Vm moved = new Vm(vm.id(), vm.settings.copy());
        vm.resources.forEach(each -> moved.resources.add(each.copy()));
        relocate(moved);
        FileCarrying files = new FileCarrying(source, source);
        files.migrate(vm, moved, request);
        vm.redefine(moved, source);
        source.definitions.seize(vm);
        source.disks.update(vm);
        files.deleteOriginals();
        source.save(vm);
    }
}
