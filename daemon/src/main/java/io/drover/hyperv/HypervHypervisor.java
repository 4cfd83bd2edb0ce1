package io.drover.hyperv;

import io.drover.config.HypervisorConfig;
import io.drover.config.WantedSettings;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervConnection;
import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.HypervFailovers;
import io.drover.hyperv.failover.Retirement;
import io.drover.hyperv.files.DiskHandles;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.DiskMerges;
import io.drover.hyperv.guests.DvdImages;
import io.drover.hyperv.guests.Endings;
import io.drover.hyperv.guests.ExpectedRegistrations;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.Registration;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPauses;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.guests.VmUse;
import io.drover.hyperv.host.Capacity;
import io.drover.hyperv.host.DiskReach;
import io.drover.hyperv.host.HardwareRecords;
import io.drover.hyperv.host.HostInspection;
import io.drover.hyperv.host.RoutineDiskChecks;
import io.drover.hyperv.host.SwitchHealth;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.management.FileServers;
import io.drover.hyperv.management.HypervManagement;
import io.drover.hyperv.moves.HypervMigration;
import io.drover.hyperv.moves.LocalVms;
import io.drover.hyperv.replica.HypervPlannedFailovers;
import io.drover.hyperv.replica.HypervReplicas;
import io.drover.hyperv.smb.SmbFileServers;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.WsmanExchange;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HostReplicas;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Mounts;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.Shares;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hyper-V on one host. It creates the parts of the adapter, and passes each call to the one that does the work.
 * Of these calls, only a {@link Retirement} destroys a clustered VM's registration, because that deletes files which another host may be using.
 */
public final class HypervHypervisor implements Hypervisor, LocalVms {
    private static final Logger LOG = LoggerFactory.getLogger(HypervHypervisor.class);
    private static final double PERCENT = 100;

    private final HostCalls calls;
    private final Inventory inventory;
    private final VmPower power;
    private final VmExecution execution;
    private final Registration registration;
    private final Connections connections;
    private final Capacity capacity;
    private final HostInspection inspection;
    private final SwitchHealth switchHealth;
    private final DiskReach diskReach;
    private final RoutineDiskChecks routineChecks;
    private final HypervMigration migration;
    private final VmGuids names;
    private final GuestStatuses statuses;
    private final StartChecks checks;
    private final VmStarts starts;
    private final HypervManagement management;

    private final ExpectedRegistrations expected;
    private final VmStops stops;
    private final FailoverParts parts;
    private final HypervFailovers failovers;
    private final HypervReplicas replicas;
    private final HypervPlannedFailovers plannedFailovers;

    private volatile List<SystemFacts> last = List.of();

    /**
     * Creates an adapter for the configured host without contacting it. It remembers nothing of earlier processes.
     *
     * @throws HypervisorException if the configuration's files cannot be read
     */
    public static HypervHypervisor of(HypervisorConfig.Hyperv config) {
        return of(config, FailoverParts.of(new Mounts(config.mounts()), Optional.empty()));
    }

    /** The same, with what an agent has for failovers. */
    public static HypervHypervisor of(HypervisorConfig.Hyperv config, FailoverParts parts) {
        return of(config, parts, exchange -> {});
    }

    /** The same, with a listener for the traffic to the host. It is called on any thread. */
    public static HypervHypervisor of(
            HypervisorConfig.Hyperv config, FailoverParts parts, Consumer<WsmanExchange> wire) {
        Map<String, Supplier<CimSession>> servers = new HashMap<>();
        config.fileServers()
                .forEach((name, address) -> servers.put(name, () -> HypervConnection.open(config.at(address))));
        return new HypervHypervisor(
                HypervConnection.open(config, wire),
                config.folders(),
                config.switches(),
                config.migrationHost(),
                config.liveMigration(),
                new FileServers(servers, SmbFileServers.of(config)),
                parts);
    }

    /** Creates an adapter whose polls leave out definitions and logs, because a watchdog process has no time to read them. */
    public static HypervHypervisor ofWatchdog(HypervisorConfig.Hyperv config) {
        return of(config).withoutDefinitions();
    }

    /** Has the polls of this adapter leave out the definitions of VMs, and returns it. */
    public HypervHypervisor withoutDefinitions() {
        statuses.leaveOutDefinitions();
        return this;
    }

    /**
     * Creates an adapter over a session.
     *
     * @param session closed with the adapter
     * @param folders host paths to search for VMs that are not registered here
     * @param switches maps switch names that do not exist here to local ones
     * @param migrationHost the name other hosts use to reach this one; if empty, its full name
     * @param wanted the desired migration settings, for {@link #inspect}; empty if unspecified
     */
    public HypervHypervisor(
            CimSession session,
            List<String> folders,
            Map<String, String> switches,
            Optional<String> migrationHost,
            Optional<WantedSettings> wanted) {
        this(
                session,
                folders,
                switches,
                migrationHost,
                wanted,
                new FileServers(Map.of()),
                FailoverParts.of(Mounts.NONE, Optional.empty()));
    }

    /** The same, with file servers and with what failovers need. */
    public HypervHypervisor(
            CimSession session,
            List<String> folders,
            Map<String, String> switches,
            Optional<String> migrationHost,
            Optional<WantedSettings> wanted,
            FileServers fileServers,
            FailoverParts parts) {
        this.parts = parts;
        this.expected = new ExpectedRegistrations(parts.timer()::nanos);
        this.calls = new HostCalls(session, parts.timer());
        this.inventory = new Inventory(calls);
        this.power = new VmPower(calls, inventory);
        this.connections = new Connections(calls, switches);
        this.diskReach = new DiskReach(calls);
        this.registration =
                new Registration(calls, folders, connections, new DvdImages(calls, diskReach::finds, this::findsFile));
        Definitions definitions = new Definitions(calls);
        Endings endings = new Endings(calls);
        this.capacity = new Capacity(calls);
        this.inspection = new HostInspection(calls, inventory, endings, wanted, InstantSource.system());
        this.routineChecks = new RoutineDiskChecks(parts.files()::size, diskReach::access, parts.timer()::nanos);
        this.switchHealth = new SwitchHealth(
                calls, inventory, () -> new FailoverCluster(calls).roles().keySet());
        this.migration =
                new HypervMigration(this, calls, registration, connections, definitions, capacity, migrationHost);
        this.execution = new VmExecution(power, new VmPauses(calls, inventory), new DiskMerges(calls), migration);
        this.failovers = new HypervFailovers(calls, registration, expected, migration, parts);
        this.replicas = new HypervReplicas(calls, inventory, connections, parts);
        this.plannedFailovers = new HypervPlannedFailovers(calls, inventory);
        this.management = new HypervManagement(
                calls,
                inventory,
                connections,
                definitions,
                fileServers,
                failovers,
                parts,
                replicas::isTesting,
                () -> last);
        this.names = new VmGuids(inventory, management::learn);
        this.statuses =
                new GuestStatuses(inventory, names, definitions, endings, migration, management, replicas, parts);
        this.stops = new VmStops(calls, names, execution, power, endings);
        this.checks = new StartChecks(definitions, diskReach, parts);
        this.starts = new VmStarts(calls, inventory, names, registration, expected, endings, capacity, power, checks);
    }

    @Override
    public HostFacts facts() {
        long used = inventory.systems().stream()
                .filter(SystemFacts::hasMemory)
                .mapToLong(SystemFacts::memory)
                .sum();
        return capacity.facts(used, connections.names());
    }

    @Override
    public HostLoad load() {
        Map<VmId, Double> loads = new HashMap<>();
        Map<String, Long> used = new HashMap<>();
        double busy = 0;
        for (SystemFacts each : last) {
            double processors = each.load() / PERCENT * each.cpus();
            busy += processors;
            if (each.hasMemory()) {
                used.put(each.guid(), each.memory());
            }
            if (each.hasMemory() && !names.isNamesake(each)) {
                loads.merge(each.vm(), processors, Double::sum);
            }
        }
        HostLoad load = capacity.load(
                busy, Optional.of(used).filter(_ -> migration.awaited().isEmpty()));
        return new HostLoad(load.memoryFree(), load.cpuLoad(), management.switches(), loads);
    }

    @Override
    public OptionalLong freeSpace(String folder) {
        return capacity.freeSpace(folder);
    }

    @Override
    public List<GuestStatus> guests() {
        management.finishRestart();
        Set<VmId> awaited = migration.awaited();
        List<SystemFacts> systems = inventory.reported();
        last = systems;
        // Hyper-V resumes an incoming VM itself, so only a poll shows that it has arrived.
        systems.stream()
                .filter(each -> awaited.contains(each.vm()) && !names.isNamesake(each))
                .filter(each -> each.hasMemory() && !each.isMigrating())
                .forEach(each -> migration.awaitNoMore(each.vm()));
        registration.images().ejected().retry(systems);
        return statuses.of(systems);
    }

    @Override
    public DiskAccess access(DiskSpec disk) {
        return diskReach.access(disk.path());
    }

    @Override
    public DiskUse diskUse(VmSpec vm) {
        return new DiskHandles(parts.files()).use(vm);
    }

    @Override
    public DiskAccess reach(DiskSpec disk) {
        return Shares.isShared(disk.path()) && localPath(disk.path()).isPresent()
                ? routineChecks.reach(disk.path())
                : access(disk);
    }

    @Override
    public List<HostFinding> inspect(HostAspect aspect, Set<VmId> clustered) {
        Predicate<SystemFacts> isClustered =
                system -> clustered.contains(system.vm()) && !names.isNamesake(system) && !system.isReplica();
        return switch (aspect) {
            case SETTINGS -> inspection.settings(isClustered);
            case SWITCHES -> switchHealth.poll(isClustered);
            case GUESTS ->
                inspection.guests(last, isClustered.and(system -> !management.hasLostConfiguration(system.vm())));
            case HARDWARE -> new HardwareRecords(calls).hardware();
            case DISKS -> new HardwareRecords(calls).disks();
            case PRESSURE, REDFISH -> List.of();
        };
    }

    /** Returns VM usage cached by the last call to {@link #guests}, in the host's order. */
    public List<VmUse> uses() {
        return last.stream()
                .map(each -> new VmUse(
                        each.guid(), each.name(), each.load(), each.memory(), each.demand(), each.heartbeat()))
                .toList();
    }

    @Override
    public Optional<SystemFacts> find(VmId vm) {
        return names.find(vm);
    }

    @Override
    public Optional<SystemFacts> find(VmId vm, String guid) {
        return Inventory.find(inventory.systems(), vm, guid);
    }

    @Override
    public void learn(VmSpec vm) {
        names.learn(vm);
    }

    @Override
    public void learn(ProtectedGuests listed) {
        names.learn(listed);
    }

    @Override
    public Optional<SystemFacts> find(VmSpec vm) {
        return names.find(vm);
    }

    @Override
    public Optional<Path> localPath(String path) {
        return parts.mounts().localPath(path);
    }

    @Override
    public void start(VmSpec vm) {
        start(vm, Saver.UNKNOWN, () -> {});
    }

    @Override
    public void start(VmSpec vm, Saver saver, Runnable checkPermit) {
        try {
            starts.start(vm, saver, last, checkPermit);
        } catch (HypervisorException e) {
            throw failovers.lost().explain(vm, e);
        }
        capacity.memoryTaken();
        statuses.remember(vm.id());
    }

    @Override
    public boolean isStorageAway(VmSpec vm, SystemFacts here) {
        return checks.isStorageAway(vm, here);
    }

    @Override
    public void refuseCopy(String act, VmSpec vm, SystemFacts here) {
        checks.refuseCopy(act, vm, here);
    }

    @Override
    public void expect(VmSpec vm) {
        know(vm);
        expected.expect(vm.id());
    }

    @Override
    public void checkMemory(VmSpec vm) {
        StartChecks.checkMemory(vm, capacity.memoryFree());
    }

    @Override
    public void control(VmId vm, GuestControl action) {
        Supplier<SystemFacts> now = () -> find(vm).orElseThrow(() -> VmFailures.noSuchGuest(action.name(), vm));
        switch (action) {
            case PAUSE -> pause(vm, () -> {});
            case RESUME -> execution.resume(vm, now.get());
            case RESUME_IF_CURRENT -> resumeIfCurrent(vm, () -> {});
            case SAVE -> execution.save(vm, now.get());
            case RESTORE -> restore(vm, () -> {});
            case DISCARD_SAVED_STATE -> {
                SystemFacts saved = now.get();
                starts.requireCurrent(vm, saved);
                execution.discardSavedState(vm, saved);
            }
        }
    }

    @Override
    public void pause(VmId vm, Runnable checkPermit) {
        stops.pauseAll(vm, checkPermit);
    }

    @Override
    public void restore(VmId vm, Runnable checkPermit) {
        SystemFacts saved = find(vm).orElseThrow(() -> VmFailures.noSuchGuest("RESTORE", vm));
        starts.requireCurrent(vm, saved);
        registration.images().ejectingMissing(vm, saved.guid(), () -> {
            checkPermit.run();
            execution.restore(vm, saved);
        });
        capacity.memoryTaken();
    }

    @Override
    public void resumeIfCurrent(VmId vm, Runnable checkPermit) {
        SystemFacts paused = find(vm).orElseThrow(() -> VmFailures.noSuchGuest("RESUME", vm));
        starts.requireCurrent(vm, paused);
        checkPermit.run();
        execution.resume(vm, paused);
    }

    private boolean findsFile(String path) {
        try {
            return parts.files().has(path);
        } catch (IOException e) {
            LOG.debug("cannot look for {}: {}", path, e.getMessage());
            return false;
        }
    }

    @Override
    public ShutdownProgress shutDown(VmId vm, Duration wait, BooleanSupplier isWanted) {
        return stops.shutDown(vm, wait, isWanted);
    }

    @Override
    public void turnOff(VmId vm, BooleanSupplier isWanted) {
        stops.turnOff(vm, isWanted);
    }

    @Override
    public boolean turnOffIfRunning(VmId vm, BooleanSupplier isWanted) {
        return stops.turnOffIfRunning(vm, isWanted);
    }

    @Override
    public void forget(VmId vm) {
        Optional<SystemFacts> now = find(vm);
        if (now.filter(SystemFacts::hasMemory).isPresent()) {
            throw VmFailures.refused("forget", vm, "it is " + now.get().state(), "stop it first");
        }
        migration.awaitNoMore(vm);
        String guid = now.map(SystemFacts::guid).orElse(names.of(vm));
        registration.destroyPlanned(vm, guid);
        if (now.filter(found -> found.state() == GuestState.SAVED && !found.isStorageLost())
                .isPresent()) {
            // Keep reporting the registration: the node that will start the VM from its disks waits for it.
            power.change(vm, guid, VmPower.TURN_OFF, GuestState.OFF);
        } else if (now.isPresent()) {
            statuses.forget(vm);
        }
    }

    @Override
    public void know(VmSpec vm) {
        checks.refuseIfBeingRemoved(vm);
        learn(vm);
        statuses.remember(vm.id());
    }

    @Override
    public Optional<HostManagement> management() {
        return Optional.of(management);
    }

    @Override
    public Optional<HostReplicas> replicas() {
        return Optional.of(replicas);
    }

    @Override
    public Optional<HostPlannedFailovers> plannedFailovers() {
        return Optional.of(plannedFailovers);
    }

    @Override
    public void onChange(Consumer<Reason> listener) {
        registration.images().ejected().onChange(listener);
    }

    @Override
    public LiveMigration migration() {
        return migration;
    }

    @Override
    public void close() {
        migration.close();
        calls.close();
    }
}
