package io.drover.qemu;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.DiskFile;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.MigrationPrecheck;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import io.drover.platform.files.LogFile;
import io.drover.qemu.files.DiskProbe;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.guests.BridgeHealth;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.GuestLoads;
import io.drover.qemu.guests.LeasePause;
import io.drover.qemu.guests.PowerButton;
import io.drover.qemu.guests.QemuCommandLine;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.guests.QemuHost;
import io.drover.qemu.guests.SavedMemory;
import io.drover.qemu.host.KernelRecords;
import io.drover.qemu.moves.Leftover;
import io.drover.qemu.moves.MigrationTls;
import io.drover.qemu.moves.QemuMigration;
import io.drover.qemu.moves.QemuStorage;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import io.drover.tls.NodeTls;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this machine's QEMU guests. Each is a background process with a folder in the configured directory and one
 * persistent connection. Guest state always comes from QEMU, so a newly started agent knows as much as a long-running
 * one.
 */
public final class QemuHypervisor implements Hypervisor {
    private static final Logger LOG = LoggerFactory.getLogger(QemuHypervisor.class);
    private static final long UNKNOWN_MEMORY = 1L << 20;

    private static final Duration REPORT_DEADLINE = Duration.ofMillis(900);

    private final NodeId node;

    private final Path root;
    private final QemuHost host;
    private final QemuStorage storage;
    private final QemuMigration migration;
    private final DiskProbe disks = new DiskProbe();
    private final GuestLoads loads = new GuestLoads();
    private final BridgeHealth bridgeHealth = new BridgeHealth();
    private final Map<VmId, QemuGuest> guests = new ConcurrentHashMap<>();

    /**
     * Creates the adapter for one node. Its migrations use TLS if the node's mode says so.
     *
     * @throws IllegalArgumentException if the accelerator or the directory is unusable
     * @throws HypervisorException if the directory cannot be created
     */
    public QemuHypervisor(
            HypervisorConfig.Qemu config,
            NodeId node,
            InstantSource clock,
            Optional<NodeTls> tls,
            DiskFile.Disposer disposer) {
        if (!Set.of("auto", "tcg", "kvm").contains(config.accelerator())) {
            throw new IllegalArgumentException(
                    "hypervisor accelerator: '" + config.accelerator() + "' (expected: auto, tcg or kvm)");
        }

        this.node = node;

        this.root = GuestFolder.root(config.directory());
        this.host = new QemuHost(config, root, clock);
        this.storage = new QemuStorage(root, this::guest, disposer);
        this.migration = new QemuMigration(
                config.migrationHost(),
                host,
                this::guest,
                this::checkMemory,
                new MigrationPrecheck(this),
                new MigrationTls(tls),
                storage);
    }

    @Override
    public HostFacts facts() {
        return host.facts();
    }

    @Override
    public HostLoad load() {
        Map<VmId, ProcessHandle> running = running();
        return new HostLoad(
                memoryFree(running.keySet()), host.cpuLoad(), Optional.of(host.bridges()), loads.of(running));
    }

    private Map<VmId, ProcessHandle> running() {
        Map<VmId, ProcessHandle> running = new HashMap<>();
        GuestFolder.guests(root).forEach(vm -> guest(vm).process().ifPresent(process -> running.put(vm, process)));
        return running;
    }

    private long memoryFree(Set<VmId> running) {
        long used = running.stream()
                .flatMap(vm -> specification(vm).stream())
                .mapToLong(VmSpec::memory)
                .sum();
        return Math.max(0, host.memory() - used);
    }

    @Override
    public List<HostFinding> inspect(HostAspect aspect, Set<VmId> clustered) {
        return switch (aspect) {
            case SWITCHES -> bridgeHealth.poll(taps(clustered));
            case HARDWARE -> KernelRecords.ofThisHost().hardware();
            case DISKS -> KernelRecords.ofThisHost().disks();
            case PRESSURE -> KernelRecords.ofThisHost().pressure();
            case SETTINGS, GUESTS, REDFISH -> List.of();
        };
    }

    /** Returns the bridge of each tap that these guests had at the last poll. */
    private Map<String, String> taps(Set<VmId> vms) {
        Map<String, String> taps = new HashMap<>();
        vms.stream().map(guests::get).filter(Objects::nonNull).forEach(guest -> taps.putAll(guest.taps()));
        return taps;
    }

    @Override
    public Optional<VmSpec> specification(VmId vm) {
        return guest(vm).folder().spec();
    }

    @Override
    public List<GuestStatus> guests() {
        List<Asked> asked = new ArrayList<>();
        for (VmId vm : GuestFolder.guests(root)) {
            QemuGuest guest = guest(vm);
            // A guest that runs is listed even if its specification is unreadable. Others have just been forgotten.
            Optional<VmSpec> spec =
                    guest.folder().spec().or(() -> guest.process().map(running -> VmSpec.of(vm, UNKNOWN_MEMORY)));
            if (spec.isPresent()) {
                QmpConnection connection = guest.connection();
                asked.add(new Asked(guest, spec.get(), connection, guest.diskSizes(), guest.observe(connection)));
            }
        }
        CompletableFuture<Void> all =
                CompletableFuture.allOf(asked.stream().map(Asked::answer).toArray(CompletableFuture<?>[]::new));
        try {
            all.get(REPORT_DEADLINE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // A missing or unresponsive QEMU shows in that guest's report.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return asked.stream().map(Asked::report).toList();
    }

    /** A guest and its state query. */
    private record Asked(
            QemuGuest guest,
            VmSpec spec,
            QmpConnection connection,
            CompletableFuture<Map<String, Long>> diskSizes,
            CompletableFuture<RunState> answer) {
        GuestStatus report() {
            return guest.report(spec, connection, diskSizes, answer);
        }
    }

    /**
     * Rotates the serial logs that are full, so that no guest can fill the host's disk. Guests that the first release
     * started do not append to theirs, and are left alone. Blocks; a failure is logged, not thrown.
     */
    public void limitSerialLogs() {
        try {
            GuestFolder.guests(root).stream()
                    .flatMap(vm ->
                            guest(vm).process().flatMap(qemu -> qemu.info().arguments()).stream())
                    .flatMap(Arrays::stream)
                    .map(QemuCommandLine.SERIAL_LOG::matcher)
                    .filter(Matcher::matches)
                    .map(argument -> Path.of(argument.group(1)))
                    .forEach(log -> new LogFile(log).rotateIfFull());
        } catch (HypervisorException e) {
            LOG.debug("the serial logs are not checked: {}", e.getMessage());
        }
    }

    @Override
    public void start(VmSpec vm) {
        checkMemory(vm);
        GuestExecution.start(host, guest(vm.id()), vm);
    }

    private void checkMemory(VmSpec vm) {
        long free = memoryFree(running().keySet());
        if (guest(vm.id()).process().isEmpty() && vm.memory() > free) {
            throw new HypervisorException(
                    Kind.OUT_OF_MEMORY,
                    "not enough memory for VM '" + vm.id() + "' on '" + node + "': it needs " + vm.memory() + " bytes, "
                            + free + " are free",
                    "free memory on this host or choose another");
        }
    }

    @Override
    public void control(VmId vm, GuestControl action) {
        QemuGuest guest = guest(vm);
        switch (action) {
            case PAUSE -> LeasePause.pause(guest);
            case RESUME, RESUME_IF_CURRENT -> GuestExecution.resume(guest);
            case SAVE -> {
                specification(vm).ifPresent(disks::requireResponse);
                SavedMemory.save(guest);
            }
            case RESTORE -> restore(vm, () -> {});
            case DISCARD_SAVED_STATE -> SavedMemory.discard(guest);
        }
    }

    @Override
    public void restore(VmId vm, Runnable checkPermit) {
        specification(vm).ifPresent(disks::requireResponse);
        SavedMemory.restore(host, guest(vm), checkPermit);
    }

    @Override
    public ShutdownProgress shutDown(VmId vm, Duration wait, BooleanSupplier isWanted) {
        return PowerButton.press(guest(vm), wait, isWanted);
    }

    @Override
    public void turnOff(VmId vm, BooleanSupplier isWanted) {
        if (isWanted.getAsBoolean()) {
            guest(vm).end();
        }
    }

    @Override
    public void forget(VmId vm) {
        GuestExecution.forget(guest(vm));
    }

    @Override
    public DiskAccess access(DiskSpec disk) {
        return DiskProbe.readAndTestLocks(disk);
    }

    @Override
    public DiskUse diskUse(VmSpec vm) {
        return DiskProbe.use(vm);
    }

    @Override
    public DiskAccess reach(DiskSpec disk) {
        return DiskProbe.read(disk);
    }

    /** Returns what moves of disks have left on this host. Cheap while there is nothing. */
    public List<Leftover> leftovers() {
        return storage.leftovers();
    }

    @Override
    public LiveMigration migration() {
        return migration;
    }

    private QemuGuest guest(VmId vm) {
        return guests.computeIfAbsent(vm, name -> new QemuGuest(name, GuestFolder.ofAgent(root, name)));
    }

    @Override
    public void close() {
        guests.values().forEach(QemuGuest::close);
    }
}
