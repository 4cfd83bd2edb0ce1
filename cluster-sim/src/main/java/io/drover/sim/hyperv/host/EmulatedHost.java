package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Methods;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.Repository;
import io.drover.sim.hyperv.schema.Method;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import io.drover.sim.hyperv.storage.HostMounts;
import io.drover.sim.hyperv.storage.OpenHandles;
import io.drover.sim.hyperv.storage.SharedStorage;
import io.drover.sim.hyperv.storage.Tick;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One host with its VMs, settings and jobs. Callers of the {@link Repository} and {@link Methods} interfaces must hold
 * the site lock; the other public methods take it themselves.
 */
public final class EmulatedHost implements Repository, Methods {
    private final Site site;
    private volatile HostShape shape;
    private final Misbehaviours misbehaviours = new Misbehaviours();
    private final NextFailures nextFailures = new NextFailures();
    private final HealthRecords healthRecords = new HealthRecords(this);
    final Map<String, Vm> vms = new LinkedHashMap<>();
    final Jobs jobs;
    final HostSettings settings;
    final VmForms forms;
    final DiskChains chains = new DiskChains(this);
    final HeldDisks disks = new HeldDisks(this);
    final HeldDefinitions definitions = new HeldDefinitions(this);
    final DiskMerging merging = new DiskMerging(this);
    private final HostMounts mounts;
    private final Equipment equipment;
    private final MacPool macs;
    private final HostObjects objects;
    private final HostMethods methods;
    private boolean isUp = true;
    private boolean isServiceStopped;

    final ReplicaServer replicaServer = new ReplicaServer(this);

    /** How long a VM is pausing, and how long it is stopping. Its guest executes meanwhile. */
    Duration pauseTime = PowerMethods.CHANGE;

    Duration stopTime = PowerMethods.CHANGE;

    private boolean hadService = true;
    private long serviceStarts;
    private long boots = 1;
    private Effort effort = new Effort(0, Duration.ZERO);
    private Instant bootedAt;
    private long lastProcess = 4000;

    EmulatedHost(Site site, HostShape shape) {
        this.site = site;
        this.shape = shape;
        this.bootedAt = site.timeline().instant();
        this.jobs = new Jobs(site.schema(), site.timeline(), misbehaviours, shape.name(), site.texts());
        this.settings = new HostSettings(site.schema(), shape);
        this.forms = new VmForms(site.schema(), shape.name());
        this.mounts = new HostMounts(site.storage(), shape.name());
        this.equipment = new Equipment(shape.name());
        this.macs = new MacPool(settings.management);
        this.objects = new HostObjects(this);
        this.methods = new HostMethods(this);
    }

    public HostShape shape() {
        return shape;
    }

    void reshape(HostShape changed) {
        shape = changed;
    }

    public Misbehaviours misbehaviours() {
        return misbehaviours;
    }

    /** Sets how long the pauses take that begin from now on, in emulated time. */
    public void setPauseTime(Duration length) {
        synchronized (site.lock()) {
            pauseTime = checked(length);
        }
    }

    /** The same for turn-offs. */
    public void setStopTime(Duration length) {
        synchronized (site.lock()) {
            stopTime = checked(length);
        }
    }

    private static Duration checked(Duration length) {
        if (length.isNegative() || length.toDays() > 0) {
            throw new IllegalArgumentException(
                    "time: " + length.toMillis() + " ms (expected: from 0, less than a day)");
        }
        return length;
    }

    public ReplicaServer replicaServer() {
        return replicaServer;
    }

    public HealthRecords healthRecords() {
        return healthRecords;
    }

    public Equipment equipment() {
        return equipment;
    }

    public NextFailures nextFailures() {
        return nextFailures;
    }

    Optional<MsvmError> nextFailure(NextFailures.Work work, String vm) {
        return nextFailures.take(work, site.texts(), vm);
    }

    Site site() {
        return site;
    }

    SharedStorage storage() {
        return site.storage();
    }

    OpenHandles handles() {
        return storage().handles();
    }

    LossLedger ledger() {
        return site.ledger();
    }

    boolean has(Misbehaviour which) {
        return misbehaviours.has(which);
    }

    /** Returns the folders through which the host's programs reach shared storage, by their Windows paths. */
    public Map<String, Path> mounts() {
        synchronized (site.lock()) {
            return mounts.all();
        }
    }

    Timeline timeline() {
        return site.timeline();
    }

    Instant now() {
        return site.timeline().instant();
    }

    Instant bootedAt() {
        return bootedAt;
    }

    /** Returns how often the host has booted, counting its first start. */
    public long boots() {
        synchronized (site.lock()) {
            return boots;
        }
    }

    /** Returns whether the host has power. */
    public boolean isUp() {
        synchronized (site.lock()) {
            return isUp;
        }
    }

    @Override
    public Schema schema() {
        return site.schema();
    }

    @Override
    public String hostName() {
        return shape.name();
    }

    @Override
    public List<CimObject> objectsOf(SchemaClass type) {
        return objects.of(type);
    }

    /** Builds only the VM or resource that is asked for. Building all for each call would hold the site's lock, and stop its time. */
    @Override
    public List<CimObject> candidates(SchemaClass type, Ref target) {
        if (type.name().equals("MSCluster_Resource")) {
            return misbehaviours()
                    .classes()
                    .shown(type, new ClusterObjects(this).resourcesLike(type, target.key("Name")));
        }
        return objects.vmSystem(type, target.key("Name"))
                .or(() -> new FileMethods(this).folder(type, target.key("Name")))
                .map(List::of)
                .orElseGet(() -> candidates(type, target.key("InstanceID")));
    }

    @Override
    public List<CimObject> candidates(SchemaClass type, String idPrefix) {
        return schema().familyOf(type).stream()
                .flatMap(each -> objects.of(each, idPrefix).stream())
                .toList();
    }

    @Override
    public Map<String, Object> invoke(CimObject target, Method method, Map<String, Object> inputs) {
        Duration before = jobs.totalLength();
        Map<String, Object> outputs = methods.invoke(target, method, inputs);
        if (!method.name().matches("Get.*|EnumKey|ConvertToByRawBytes")) {
            effort = new Effort(
                    effort.changes() + 1, effort.jobs().plus(jobs.totalLength().minus(before)));
        }
        return outputs;
    }

    /**
     * What callers have had a host do, apart from reading.
     *
     * @param changes the calls of methods
     * @param jobs the lengths of their jobs, added up
     */
    public record Effort(long changes, Duration jobs) {}

    public Effort effort() {
        synchronized (site.lock()) {
            return effort;
        }
    }

    /** Returns the realised VM with this ID, if any. */
    public Optional<Vm> vm(String id) {
        synchronized (site.lock()) {
            return vms.values().stream()
                    .filter(each -> each.id().equalsIgnoreCase(id) && !each.isPlanned)
                    .findFirst();
        }
    }

    /** Returns the planned VM with this ID, if any. */
    public Optional<Vm> planned(String id) {
        synchronized (site.lock()) {
            return vms.values().stream()
                    .filter(each -> each.id().equalsIgnoreCase(id) && each.isPlanned)
                    .findFirst();
        }
    }

    /** Returns all VMs, including planned ones. */
    public List<Vm> vms() {
        synchronized (site.lock()) {
            return List.copyOf(vms.values());
        }
    }

    /** Returns the VMs that callers can see. */
    List<Vm> listed() {
        return vms.values().stream()
                .filter(vm -> !VmObjects.showsAs(this, vm, Misbehaviour.MISSING_DEFINITION_UNLISTED))
                .toList();
    }

    /** Creates a VM with its files and registers it here. */
    public Vm create(VmTemplate spec) {
        return create(spec, VmForms.VERSION, List.of());
    }

    /** Like {@link #create(VmTemplate)}, with a configuration version and further devices. */
    public Vm create(VmTemplate spec, String version, List<Fitting> fittings) {
        synchronized (site.lock()) {
            Vm vm = forms.make(spec, site.texts(), now());
            vm.settings.with("Version", version);
            fittings.forEach(each -> Fittings.add(this, vm, each));
            macs.assign(vm);
            for (String disk : vm.diskPaths()) {
                if (!storage().exists(file(disk))) {
                    chains.create(disk, Optional.empty());
                }
            }
            if (!storage().exists(file(vm.guestState()))) {
                storage().write(file(vm.guestState()), StateFiles.guestState(0));
            }
            register(vm);
            return vm;
        }
    }

    /** Starts a VM at once, without a job. */
    public void startNow(Vm vm) {
        synchronized (site.lock()) {
            boot(vm);
        }
    }

    /** Starts a VM at once, as if on a processor with more features than this host's. */
    public void startNow(Vm vm, long moreFeatures) {
        synchronized (site.lock()) {
            boot(vm);
            vm.features |= moreFeatures;
        }
    }

    void register(Vm vm) {
        add(vm);
        definitions.create(vm);
        ledger().registered(this, vm);
    }

    void add(Vm vm) {
        vms.put(key(vm), vm);
    }

    void remove(Vm vm) {
        vms.remove(key(vm));
    }

    private static String key(Vm vm) {
        return (vm.isPlanned ? "planned " : "") + vm.id();
    }

    void save(Vm vm) {
        definitions.save(vm);
    }

    /** Deletes definitions and states of a VM, as far as other hosts allow it. */
    void deleteFiles(Vm vm, List<String> paths) {
        for (String path : paths) {
            if (storage().delete(shape.name(), file(path))) {
                ledger().deleted(this, vm, path);
            }
        }
    }

    Path file(String path) {
        return storage().resolve(shape.name(), path);
    }

    /** Opens a VM's disks for writing, and returns the ticks that its guest finds there. */
    @CanIgnoreReturnValue
    List<Tick> attachDisks(Vm vm) {
        if (disks.open(vm)) {
            vm.diskPaths().forEach(each -> chains.change(each, Optional.empty()));
        }
        List<Tick> found = ticksOf(vm);
        ledger().started(this, vm, found);
        return found;
    }

    /** Returns the ticks on the disk of this host's copy of a VM, in no particular order. */
    public List<Tick> ticksOf(Vm vm) {
        synchronized (site.lock()) {
            return vm.diskPaths().stream()
                    .limit(1)
                    .flatMap(disk -> chains.chain(disk).stream())
                    .flatMap(link -> chains.ticks(link).stream())
                    .toList();
        }
    }

    /** Boots a guest from its disk. */
    void boot(Vm vm) {
        long before =
                Math.max(attachDisks(vm).stream().mapToLong(Tick::boot).max().orElse(0), ledger().lastBoot(vm));
        if (vm.hasTpm()) {
            long count = StateFiles.tpmCount(this, file(vm.guestState()));
            ledger().tpmUsed(this, vm, count);
            storage().overwrite(file(vm.guestState()), StateFiles.guestState(count + 1));
        }
        macs.assign(vm);
        vm.guest = Optional.of(new GuestMemory(Math.max(before, vm.replication.primaryBoots) + 1, now()));
        vm.features = vm.resources("Msvm_ProcessorSettingData").stream()
                        .anyMatch(each -> each.truth("LimitProcessorFeatures"))
                ? shape.features() & Compatibility.BASELINE
                : shape.features();
        vm.processId = ++lastProcess;
        vm.become(EnabledState.RUNNING, now());
        definitions.saveMemory(vm);
    }

    long newProcess() {
        return ++lastProcess;
    }

    /** Has the host notice at once what has become of its storage, its service and its VMs' files. */
    public void follow() {
        synchronized (site.lock()) {
            mounts.show(isUp && !has(Misbehaviour.STORAGE_GONE));
            if (isUp && hadService != hasService()) {
                restartService();
            }
            if (isUp) {
                vms.values().forEach(definitions::follow);
                vms.values().forEach(disks::follow);
            }
        }
    }

    void tick() {
        follow();
        startThoseDue();
        for (Vm vm : vms.values()) {
            if (vm.isExecuting
                    && !vm.isPlanned
                    && vm.guest.isPresent()
                    && !misbehaviours().has(Misbehaviour.GUESTS_HANG)) {
                GuestMemory guest = vm.guest.get();
                Tick tick = new Tick(vm.id(), guest.boot, guest.counter++, shape.name(), now());
                vm.diskPaths().stream()
                        .findFirst()
                        .map(this::file)
                        .filter(disk -> !storage().isFull(disk))
                        .ifPresent(disk -> {
                            storage().append(disk, tick.line());
                            ledger().wrote(this, vm, tick);
                        });
            }
        }
    }

    /** Returns whether a VM with one virtual NUMA node can get this many MiB, from one node if spanning is off. */
    boolean hasRoom(long wanted, long free) {
        boolean isSpanning = settings.management.truth("NumaSpanningEnabled");
        return wanted <= (isSpanning ? free : free / shape.numaNodes());
    }

    /** Returns the MiB left for VMs. */
    public long freeMemory() {
        long used = vms.values().stream()
                .filter(each -> each.state.isInMemory() && !each.isPlanned)
                .mapToLong(Vm::memory)
                .sum();
        return Math.max(0, shape.memoryMib() - HostShape.OWN_MEMORY_MIB - used);
    }

    /** Cuts the power. Running guests and jobs are lost, and the file server closes the files when it will. */
    public void powerOff() {
        synchronized (site.lock()) {
            isUp = false;
            jobs.forgetAll();
            vms.values().removeIf(each -> each.isPlanned);
            for (Vm vm : vms.values()) {
                if (vm.state.isInMemory()) {
                    vm.replication.crash();
                    vm.wasRunning = true;
                }
                boolean isSaved = vm.state == EnabledState.SAVED;
                vm.guest = isSaved ? vm.guest : Optional.empty();
                vm.operation = 0;
                vm.openDisks.clear();
                vm.hasLostDisks = false;
                vm.become(isSaved ? EnabledState.SAVED : EnabledState.OFF, now());
            }
            site.fileServer().lose(shape.name());
            site.cluster().lose(this);
            follow();
        }
    }

    /** Restores power, and applies the automatic start actions. VMs stay registered, but files that another host has open are inaccessible. */
    public void powerOn() {
        synchronized (site.lock()) {
            isUp = true;
            bootedAt = now();
            boots++;
            equipment().servicing().boot();
            site.fileServer().welcome(shape.name());
            isServiceStopped = false;
            restartService();
            follow();
            site.cluster().welcome(this);
            for (Vm vm : vms.values()) {
                // Only its cluster starts a role.
                boolean isRole = site.cluster().role(this, vm).isPresent();
                vm.startsAt = Optional.of(bootedAt.plus(vm.startDelay()))
                        .filter(at -> vm.startsWithHost() && !isRole && !vm.isPlanned);
                vm.wasRunning = false;
            }
            startThoseDue();
        }
    }

    /** A start that waits is dropped once the VM has run, or its action has been set to nothing. */
    private void startThoseDue() {
        for (Vm vm : vms.values()) {
            if (!isUp || vm.state.isInMemory() || vm.settings.number("AutomaticStartupAction") == 2) {
                vm.startsAt = Optional.empty();
            } else if (vm.startsAt.filter(at -> !at.isAfter(now())).isPresent()) {
                vm.startsAt = Optional.empty();
                var _ = new PowerMethods(this).request(vm, EnabledState.RUNNING.enabledState());
            }
        }
    }

    /** Restarts the management service. Jobs and migrations' planned VMs are lost; guests keep running. */
    public void restartService() {
        synchronized (site.lock()) {
            jobs.all().stream().filter(each -> !each.isOver()).forEach(each -> each.undo.run());
            jobs.forgetAll();
            vms.values().forEach(each -> each.operation = 0);
            serviceStarts++;
            hadService = hasService();
            if (isUp && hadService) {
                vms.values().forEach(definitions::reopen);
                merging.serviceStarted();
            } else if (isUp) {
                vms.values().forEach(definitions::close);
            }
        }
    }

    /** Returns whether the management service runs. */
    boolean hasService() {
        return !isServiceStopped && !has(Misbehaviour.SERVICE_ENDED);
    }

    void setServiceStopped(boolean isStopped) {
        isServiceStopped = isStopped;
        follow();
    }

    long serviceStarts() {
        return serviceStarts;
    }

    /** Returns whether missing rights on a share deny a path. Outside a cluster, ClusterStorage is a local folder. */
    boolean isDenied(String path) {
        return has(Misbehaviour.SHARES_DENIED)
                && SharedStorage.isShared(path)
                && storage().isShared(file(path));
    }
}
