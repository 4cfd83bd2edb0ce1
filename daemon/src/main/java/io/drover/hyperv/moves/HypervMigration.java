package io.drover.hyperv.moves;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.calls.JobView;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.host.MigrationService;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HostFiles;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Reception;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.StorageListener;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Live migration through the hosts' own service. The target's adapter only ensures that the move can succeed; the hosts
 * perform the switchover. The outcome is determined by inspecting the VM, never from the job alone.
 */
public final class HypervMigration implements LiveMigration {
    /** The JobType values for a VM move and a storage-only move. */
    static final int MOVE_OF_VM = 305;

    static final int MOVE_OF_FILES = 307;

    /** The JobType for creating a planned VM on the target. */
    static final int PREPARATION = 300;

    private static final Duration ENDING = Duration.ofSeconds(60);

    /** A VM's state can be as large as its memory. */
    private static final Duration DEFINITION_MOVE = Duration.ofMinutes(30);

    /** The JobType values that only check whether a VM or its files could be moved. */
    private static final Set<Integer> CHECKS = Set.of(301, 302, 303, 304);

    /** OperationalStatus of a VM whose files are being moved, first and second phase. */
    private static final Set<Integer> STORAGE_MOVING = Set.of(32778, 32779);

    private final LocalVms host;
    private final HostCalls calls;
    private final Registration registration;
    private final Connections connections;
    private final Definitions definitions;
    private final Capacity capacity;
    private final MigrationService service;
    private final Optional<String> migrationHost;
    private final Map<VmId, HostMove> sendings = new ConcurrentHashMap<>();
    private final Map<VmId, VmSpec> awaited = new ConcurrentHashMap<>();

    public HypervMigration(
            LocalVms host,
            HostCalls calls,
            Registration registration,
            Connections connections,
            Definitions definitions,
            Capacity capacity,
            Optional<String> migrationHost) {
        this.host = host;
        this.calls = calls;
        this.registration = registration;
        this.connections = connections;
        this.definitions = definitions;
        this.capacity = capacity;
        this.service = new MigrationService(calls);
        this.migrationHost = migrationHost;
    }

    @Override
    public HandOver handOver() {
        return HandOver.ATOMIC;
    }

    public boolean isSending(VmId vm) {
        return Optional.ofNullable(sendings.get(vm))
                .filter(HypervSending.class::isInstance)
                .filter(HostMove::isUnderWay)
                .isPresent();
    }

    /** Returns whether this process is moving the VM or its files. */
    public boolean isUnderWay(VmId vm) {
        return Optional.ofNullable(sendings.get(vm))
                .filter(HostMove::isUnderWay)
                .isPresent();
    }

    public Set<VmId> awaited() {
        return Set.copyOf(awaited.keySet());
    }

    public void awaitNoMore(VmId vm) {
        awaited.remove(vm);
    }

    @Override
    public Incoming receive(VmSpec vm, StoragePlan plan) {
        if (!plan.isEmpty()) {
            checkStorageSlot(vm.id());
        }
        return receive(vm);
    }

    /** Throws if this host has reached its limit of concurrent storage moves. */
    private void checkStorageSlot(VmId vm) {
        service.state().storageObstacle().ifPresent(each -> {
            throw ErrorCodes.exception("cannot move the files of VM '" + vm + "'", each.problem(), each.evidence());
        });
    }

    @Override
    public Incoming receive(VmSpec vm) {
        if (awaited.containsKey(vm.id())) {
            throw VmFailures.refused(
                    "receive", vm.id(), "this host is already expecting it", "discard that copy first");
        }
        Optional<SystemFacts> here = host.find(vm);
        if (here.isPresent()) {
            throw VmFailures.refused(
                    "receive",
                    vm.id(),
                    "it is registered here and " + here.get().state(),
                    HypervProblem.ALREADY_THERE.remedy());
        }
        host.checkMemory(vm);
        checkSwitches(vm);
        List<String> addresses = listeners(vm.id());
        registration.destroyPlanned(vm.id(), vm.hypervisorId());
        String name = name();
        host.know(vm);
        awaited.put(vm.id(), vm);
        return new HypervReceiving(
                calls, host, registration, vm, Endpoint.of(name, addresses).text(), () -> awaited.remove(vm.id()));
    }

    private void checkSwitches(VmSpec vm) {
        Set<String> missing = connections.missing(vm);
        if (!missing.isEmpty()) {
            throw VmFailures.refused(
                    "receive",
                    vm.id(),
                    "this host has no switch " + String.join(", ", missing),
                    HypervProblem.INCOMPATIBLE_SWITCH.remedy());
        }
    }

    /** Returns the addresses for incoming migrations, or throws if the host cannot accept any. */
    private List<String> listeners(VmId vm) {
        MigrationService.State state = service.state();
        state.obstacle().ifPresent(each -> {
            throw ErrorCodes.exception("cannot receive VM '" + vm + "'", each.problem(), each.evidence());
        });
        return state.addresses();
    }

    /** Reads the state of this host's migration service. */
    MigrationService.State state() {
        return service.state();
    }

    /** Returns whether live migration is enabled here. */
    boolean isOn() {
        return service.isOn();
    }

    /** Returns the name other hosts use to reach this one. */
    private String name() {
        return migrationHost.orElseGet(capacity::fullName);
    }

    @Override
    public Reception examine(VmSpec vm, StoragePlan plan) {
        return new ReceptionCheck(host, calls, connections, capacity, service)
                .reception(vm, plan, name(), awaited.containsKey(vm.id()));
    }

    @Override
    public Optional<HostFiles> files() {
        return Optional.of(new WindowsFiles());
    }

    @Override
    public boolean hasRegistrations() {
        return true;
    }

    @Override
    public void expect(VmSpec vm) {
        host.expect(vm);
        registration.connectPlanned(vm.id(), vm.hypervisorId());
    }

    @Override
    public void fit(VmSpec vm) {
        if (!awaited.containsKey(vm.id())) {
            throw VmFailures.refused("fit", vm.id(), "this host is not expecting it", "start the move again");
        }
        registration.connectPlanned(vm.id(), vm.hypervisorId());
    }

    @Override
    public boolean isHeld(VmSpec vm) {
        Optional<SystemFacts> here = host.find(vm).filter(found -> !found.hasMemory());
        if (here.filter(found -> host.isStorageAway(vm, found)).isPresent()) {
            // This may be the VM's only registration, which a no would make out to be stale.
            throw VmFailures.storageAway("hand over", vm.id());
        }
        return here.filter(found -> !found.isStorageLost()).isPresent();
    }

    @Override
    public void handOver(VmSpec vm, Supplier<Reception> target, Duration within) {
        new RegistrationMove(source(), vm, target, calls.timer().in(within)).run();
    }

    @Override
    public Outgoing send(VmId vm, String endpoint, SendOptions options, SendListener listener) {
        Endpoint target = Endpoint.parse(vm, endpoint);
        SystemFacts now = host.find(vm)
                .filter(SystemFacts::hasMemory)
                .orElseThrow(() -> VmFailures.refused(
                        "send", vm, "it does not run here", "only a running guest can be live migrated"));
        if (isUnderWay(vm) || now.isMigrating()) {
            throw VmFailures.refused("send", vm, "it is being sent already", "wait for that to finish");
        }
        return begin(vm, new HypervSending(source(), vm, now, target, options, listener));
    }

    @Override
    public Outgoing moveStorage(VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        SystemFacts now = host.find(vm)
                .filter(SystemFacts::hasMemory)
                .orElseThrow(() -> VmFailures.refused(
                        "move the files of", vm, "it does not run here", "start it, or move them by hand"));
        if (now.isMigrating() || isUnderWay(vm)) {
            throw VmFailures.refused("move the files of", vm, "it is being moved already", "wait for that to finish");
        }
        checkStorageSlot(vm);
        definitions.forget(now.guid());
        return begin(vm, new StorageMoving(source(), vm, now, plan, timeout, listener));
    }

    @Override
    public List<Finding<String>> check(
            VmSpec vm, Optional<Reception> target, StoragePlan plan, Counterpart counterpart, Duration within) {
        return new MoveCheck(
                        source(), vm, target, plan, counterpart, calls.timer().in(within))
                .objections();
    }

    @Override
    public List<Finding<String>> compare(byte[] guest) {
        return SystemCompatibility.judge(calls, guest);
    }

    private HostMove.Source source() {
        return new HostMove.Source(host, calls, registration, connections, this);
    }

    /** Moves the configuration, state and checkpoints of a VM into a folder, and waits for that. Its disks stay. */
    public void moveDefinition(VmSpec vm, String folder) {
        SystemFacts now = host.find(vm).orElseThrow(() -> VmFailures.noSuchGuest("move the configuration of", vm.id()));
        if (now.isMigrating() || isUnderWay(vm.id())) {
            throw VmFailures.refused("move the configuration of", vm.id(), "it is being moved already", "");
        }
        try {
            calls.run(
                    "cannot move it to " + folder,
                    MoveRequest.ofDefinition(calls, registration, now.guid(), folder)
                            .call("MigrateVirtualSystemToHost"),
                    DEFINITION_MOVE);
        } finally {
            definitions.forget(now.guid());
        }
    }

    private Outgoing begin(VmId vm, HostMove move) {
        sendings.put(vm, move);
        move.begin();
        return move;
    }

    @Override
    public void abandonSending(VmId vm) {
        Optional.ofNullable(sendings.get(vm)).ifPresent(HostMove::cancel);
        Optional<SystemFacts> now = host.find(vm);
        if (now.isEmpty()) {
            return;
        }
        Deadline end = calls.timer().in(ENDING);
        Deadline killAt = calls.timer().in(HostCalls.STOP_TIMEOUT);
        while (true) {
            List<CimReference> jobs = jobs(now.get().guid());
            boolean isMoving = host.find(vm, now.get().guid())
                    .filter(SystemFacts::isMigrating)
                    .isPresent();
            if (jobs.isEmpty() && !isMoving && !isUnderWay(vm)) {
                return;
            }
            int how = killAt.isOver() ? HostCalls.KILL : HostCalls.TERMINATE;
            for (CimReference job : jobs) {
                var _ = calls.endJob(job, how);
            }
            calls.pause("cannot end the sending of VM '" + vm + "'", end);
        }
    }

    /** Returns whether a VM's files are being moved, regardless of who started the move. */
    public boolean isMovingFiles(VmId vm, SystemFacts now) {
        return isMovingFiles(now) || (isUnderWay(vm) && !isSending(vm));
    }

    /** Returns whether the host is moving a VM's files, with or without the VM. */
    public static boolean isMovingFiles(SystemFacts now) {
        return now.status().stream().anyMatch(STORAGE_MOVING::contains);
    }

    /** Returns the running jobs that move a VM, regardless of who started them. */
    List<CimReference> jobs(String guid) {
        return moves(guid).stream().map(HypervMigration::reference).toList();
    }

    /** Like {@link #jobs}. Jobs that only check whether a VM could move are excluded. */
    List<CimInstance> moves(String guid) {
        return calls.list("the moves of the host", CimQuery.all(HostCalls.type("Msvm_MigrationJob"))).stream()
                .filter(job -> job.text("VirtualSystemName")
                        .filter(guid::equalsIgnoreCase)
                        .isPresent())
                .filter(job -> !CHECKS.contains(job.uint16("JobType").orElse(MOVE_OF_VM)))
                .filter(job -> JobView.of(job).stage() == JobView.Stage.RUNNING)
                .toList();
    }

    static CimReference reference(CimInstance job) {
        return job.reference(List.of("InstanceID"));
    }

    public void close() {
        sendings.values().forEach(HostMove::letGo);
    }
}
