package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hyperv.failover.HypervFailovers;
import io.drover.hyperv.failover.Retirement;
import io.drover.hyperv.failover.ServiceRestart;
import io.drover.hyperv.files.DiskHandles;
import io.drover.hyperv.files.DiskNames;
import io.drover.hyperv.guests.BootSettings;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Definitions;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.host.DiskCounters;
import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.DiskUse;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.HostedVm;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.Signal;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsOrder;
import io.drover.model.windows.WindowsRole;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What Hyper-V and Windows offer beyond running VMs. */
public final class HypervManagement implements HostManagement {
    private final HostCalls calls;
    private final Connections connections;
    private final Definitions definitions;
    private final FailoverCluster cluster;
    private final ClusterSignals signals;
    private final RolePowerCalls rolePower;
    private final Surveyor surveyor;
    private final FileServers fileServers;
    private final DiskHandles disks;
    private final HypervFailovers failovers;
    private final ServiceRestart restart;
    private final Retirement retirement;
    private final Supplier<List<SystemFacts>> lastPoll;
    private final Map<String, VmSpec> records = new ConcurrentHashMap<>();
    private final QuietGuests quiet;
    private volatile Optional<List<String>> switches = Optional.empty();
    private final StorageInspector storage;
    private volatile List<HostedVm> surveyed = List.of();

    public HypervManagement(
            HostCalls calls,
            Inventory inventory,
            Connections connections,
            Definitions definitions,
            FileServers fileServers,
            HypervFailovers failovers,
            FailoverParts parts,
            Predicate<String> isTestingReplica,
            Supplier<List<SystemFacts>> lastPoll) {
        this.calls = calls;
        this.quiet = new QuietGuests(calls.timer()::nanos);
        this.connections = connections;
        this.definitions = definitions;
        this.cluster = new FailoverCluster(calls);
        this.signals = new ClusterSignals(calls, inventory::systems);
        this.surveyor = new Surveyor(calls, inventory, connections, cluster, isTestingReplica);
        this.rolePower = new RolePowerCalls(calls, new VmPower(calls, inventory));
        this.fileServers = fileServers;
        this.disks = new DiskHandles(parts.files());
        this.failovers = failovers;
        this.restart = new ServiceRestart(calls, inventory, parts);
        this.retirement = new Retirement(
                calls,
                inventory,
                definitions,
                parts,
                restart,
                guid -> cluster.roles().containsKey(guid));
        this.lastPoll = lastPoll;
        this.storage = new StorageInspector(calls, parts.files());
    }

    @Override
    public Survey survey(boolean withGuests) {
        Survey survey = surveyor.survey(withGuests);
        definitions.doubt(survey.vms().stream()
                .collect(Collectors.toMap(HostedVm::hypervisorId, HostedVm::definition, (one, other) -> one)));
        switches = Optional.of(List.copyOf(connections.names()));
        surveyed = survey.vms();
        boolean isCounting = countRequests(survey.vms());
        return new Survey(
                survey.vms(),
                survey.abilities().withLostConfigurations(failovers.lost().vms()),
                isCounting || survey.wantsAnother(),
                survey.automatic());
    }

    /** Counters can take seconds to read, which a poll must not. Returns whether any guest had to be counted. */
    private boolean countRequests(List<HostedVm> vms) {
        boolean areAnyQuiet =
                quiet.areAnyAmong(vms.stream().map(HostedVm::hypervisorId).collect(Collectors.toSet()));
        if (areAnyQuiet) {
            DiskCounters counters = new DiskCounters(calls);
            vms.forEach(vm -> quiet.counted(
                    vm.hypervisorId(),
                    counters.requestsOf(vm.disks().stream().map(DiskSpec::path).toList())));
        }
        return areAnyQuiet;
    }

    /** Returns a guest's vitals. It is silent only once surveys have shown that its disks are idle too. Makes no call. */
    public Vitals vitals(SystemFacts system) {
        return quiet.judge(system.guid(), system.vitals());
    }

    /** See {@link ServiceRestart#finish}. */
    public void finishRestart() {
        restart.finish();
    }

    /** Returns the names of the host's switches at the last survey. */
    public Optional<List<String>> switches() {
        return switches;
    }

    @Override
    public String serialNumber() {
        return HostOffers.serialNumber(calls);
    }

    @Override
    public void surveyCloser() {
        // A stale registration names disks that another host has open, and reading them would weaken its SMB lease.
        Set<String> ofOthers = lastPoll.get().stream()
                .filter(system -> !system.hasMemory())
                .flatMap(system -> Stream.ofNullable(records.get(system.guid().toUpperCase(Locale.ROOT))))
                .filter(this::isOfAnotherHost)
                .flatMap(vm -> vm.disks().stream())
                .map(disk -> diskKey(disk.path()))
                .collect(Collectors.toSet());
        surveyor.surveyCloser(disk -> ofOthers.contains(diskKey(disk)));
        checkConfigurations();
    }

    private void checkConfigurations() {
        // The record of a VM whose files have been moved is about to follow.
        List<VmSpec> registered = surveyed.stream()
                .flatMap(here -> Stream.ofNullable(records.get(here.hypervisorId()))
                        .filter(vm ->
                                here.definition().isEmpty() || here.definition().equalsIgnoreCase(vm.definition())))
                .toList();
        Set<VmId> unreadable = lastPoll.get().stream()
                .filter(SystemFacts::isStorageLost)
                .map(SystemFacts::vm)
                .collect(Collectors.toSet());
        failovers.lost().check(registered, vm -> unreadable.contains(vm.id()));
    }

    private static String diskKey(String path) {
        return DiskNames.diskOf(path.toLowerCase(Locale.ROOT));
    }

    /** Notes a VM's record, which says on which host it was last seen. */
    public void learn(VmSpec vm) {
        records.put(vm.hypervisorId().toUpperCase(Locale.ROOT), vm);
    }

    private boolean isOfAnotherHost(VmSpec vm) {
        return vm.traits().isKnown() && !vm.traits().host().equalsIgnoreCase(surveyor.computer());
    }

    @Override
    public ClosedHandles closeHandles(VmSpec vm, ClosingOrder order, boolean overSmb, BooleanSupplier isPermitted) {
        ClosedHandles closed = close(vm, order.stopped(), overSmb, isPermitted);
        // The disks are left out, in case a guest opens them just after the check.
        return order.running().isEmpty() || disks.use(vm) != DiskUse.FREE
                ? closed
                : closed.plus(close(vm.withDisks(List.of()), order.running(), overSmb, isPermitted));
    }

    private ClosedHandles close(VmSpec vm, Set<String> computers, boolean overSmb, BooleanSupplier isPermitted) {
        Set<String> others = computers.stream()
                .filter(computer -> !computer.equalsIgnoreCase(surveyor.computer()))
                .collect(Collectors.toSet());
        return others.isEmpty() ? ClosedHandles.NONE : fileServers.close(vm, others, overSmb, isPermitted);
    }

    @Override
    public HandleAccess handleAccess(String path) {
        return fileServers.access(path);
    }

    @Override
    public DefinitionImport.Result copyDefinition(DefinitionImport request) {
        return failovers.copyDefinition(request, surveyor.computer());
    }

    @Override
    public void prepareImport(VmSpec vm) {
        failovers.prepareImport(vm);
    }

    @Override
    public DefinitionImport.Result locate(VmSpec vm) {
        return failovers.locate(vm);
    }

    @Override
    public void retire(VmSpec vm, RemovalUrgency urgency, Announcer acts) {
        retirement.run(vm, urgency, acts);
    }

    @Override
    public long noteEra(VmSpec vm, QuorumEra own) {
        return failovers.noteEra(vm, own);
    }

    @Override
    public void undo(VmId vm, BootChange change) {
        changeSettings(vm, here -> BootSettings.undo(calls, here, change));
    }

    @Override
    public void noteAgain(VmId vm, BootValues former) {
        changeSettings(vm, here -> BootSettings.noteAgain(calls, here, former));
    }

    private void changeSettings(VmId vm, Consumer<SystemFacts> change) {
        for (SystemFacts here : lastPoll.get()) {
            if (here.vm().equals(vm)) {
                failovers.requireCurrent(here);
                if (cluster.roles().containsKey(here.guid())) {
                    throw new HypervisorException(
                            HypervisorException.Kind.REFUSED, "it is a role, which its Windows cluster starts", "");
                }
                change.accept(here);
            }
        }
    }

    @Override
    public void separate(VmSpec vm, long generation) {
        failovers.separate(vm, generation, surveyor.computer());
    }

    @Override
    public void tidy(VmSpec vm, long generation, Announcer acts) {
        failovers.tidy(vm, generation, acts);
    }

    @Override
    public StorageFacts inspectStorage(Set<String> shares) {
        return storage.inspect(shares, surveyed, lastPoll.get(), this::handleAccess);
    }

    @Override
    public Optional<WindowsCluster> windowsCluster() {
        return cluster.poll(lastPoll.get().stream()
                .collect(Collectors.toMap(SystemFacts::guid, each -> each.vm().value(), (one, other) -> one)));
    }

    @Override
    public void obey(WindowsOrder order) {
        cluster.obey(order);
    }

    @Override
    public SignalReading readSignal(Signal signal) {
        return signals.read(signal);
    }

    @Override
    public void migrateRole(String group, String node) {
        new RoleMigrations(calls).begin(group, node);
    }

    @Override
    public Optional<String> roleMigrationError(String group) {
        return new RoleMigrations(calls).error(group);
    }

    @Override
    public PowerAnswer.Course changeRolePower(PowerOrder order) {
        return rolePower.change(order);
    }

    @Override
    public WindowsRole.Owners roleOwners(String role) {
        return cluster.owners(role);
    }

    @Override
    public void removeRole(String role) {
        cluster.removeRole(role);
    }

    /** See {@link io.drover.hyperv.failover.LostConfigurations}. Makes no call. */
    public boolean hasLostConfiguration(VmId vm) {
        return failovers.lost().contains(vm);
    }
}
