package io.drover.sim.world;

import io.drover.model.VmId;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.HostedVm;
import io.drover.model.report.HostedVmBuilder;
import io.drover.model.report.MoveFacts;
import io.drover.model.report.Survey;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProcessorVector;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a simulated hypervisor with registrations knows about its VMs, besides their states. */
public final class SimDefinitions {
    private static final String WINDOWS = "10.0.20348";
    private static final String VERSION = "10.0";

    private static final List<ProcessorVector> PROCESSOR = List.of(new ProcessorVector(1, 0, 1));

    private final SimHypervisor host;

    /** The copies of VMs that are registered here. */
    private final Map<VmId, GuestStatus> copies = new TreeMap<>();

    SimDefinitions(SimHypervisor host) {
        this.host = host;
    }

    /** Returns what stands for a VM's GUID. */
    public static String identifierOf(VmId vm) {
        return "id of " + vm;
    }

    /** Returns the definition that a guest is registered with. At first that lies on the share of its disk. */
    static String pathOf(VmSpec vm) {
        if (!vm.definition().isEmpty()) {
            return vm.definition();
        }
        String share = "\\\\fs\\" + SimShares.nameOf(vm).orElse("definitions");
        return new DefinitionPath(share, identifierOf(vm.id()), "").file();
    }

    void addCopy(VmId vm, boolean isReplica) {
        copies.putIfAbsent(
                vm,
                new GuestStatus(vm, GuestState.OFF, 0, false, "", identifierOf(vm), "copy on " + host.self, false)
                        .withReplicationRole(isReplica ? ReplicationRole.STANDBY : ReplicationRole.NONE));
    }

    /** Starts a copy or turns it off. Starting a replica fails it over. */
    void runCopy(VmId vm, boolean isOn) {
        if (isOn && !host.world.replication().letsRun(vm, host.self)) {
            return;
        }
        copies.computeIfPresent(
                vm,
                (_, copy) -> copy.withState(isOn ? GuestState.RUNNING : GuestState.OFF)
                        .withReplicationRole(
                                isOn && copy.isReplica() ? ReplicationRole.PROMOTED : copy.replicationRole()));
    }

    void saveCopy(VmId vm) {
        copies.computeIfPresent(vm, (_, copy) -> copy.withState(GuestState.SAVED));
    }

    void powerLost() {
        copies.replaceAll((vm, copy) -> copy.state() == GuestState.SAVED ? copy : copy.withState(GuestState.OFF));
    }

    public boolean hasCopy(VmId vm) {
        return copies.containsKey(vm);
    }

    void removeCopies() {
        copies.keySet().removeIf(vm -> !host.world.replication().covers(vm));
    }

    void putCopy(VmSpec vm, GuestState state, ReplicationRole role) {
        copies.put(
                vm.id(),
                new GuestStatus(vm.id(), state, 0, false, "", identifierOf(vm.id()), vm.definition(), false)
                        .withReplicationRole(role));
    }

    void removeCopy(VmId vm) {
        copies.remove(vm);
    }

    Optional<GuestState> stateOfCopy(VmId vm) {
        return Optional.ofNullable(copies.get(vm)).map(GuestStatus::state);
    }

    boolean runsCopy(VmId vm) {
        GuestStatus copy = copies.get(vm);
        return copy != null && copy.state() == GuestState.RUNNING;
    }

    /** Returns the copies. They have the names and identifiers of their VMs, and files of their own. */
    public List<GuestStatus> copies() {
        return copies.isEmpty() ? List.of() : List.copyOf(copies.values());
    }

    /** Returns a VM with what its host says about it, as it is recorded when it is added. */
    public VmSpec described(VmSpec vm) {
        VmSpec known = vm.knownAs(identifierOf(vm.id()), pathOf(vm));
        return vm.traits().localBytes() > 0 ? known : known.withTraits(traits(vm.id()));
    }

    public Survey survey() {
        List<HostedVm> vms = host.guests.values().stream().map(this::hosted).toList();
        return new Survey(
                vms,
                HostAbilities.UNKNOWN
                        .withComputer(host.self.value())
                        .withOffers(offers())
                        .withMoveFacts(moveFacts())
                        .withHasTestedPlannedFailover(host.world.replication().isUsed())
                        .withReplications(host.replicas().describe()),
                false,
                host.replicas().automatic());
    }

    /** Returns the names of the host's virtual switches. */
    public List<String> switches() {
        return ties().switchesOn(host.self);
    }

    private RoleTies ties() {
        return host.world.windows().ties();
    }

    private Map<Need.Kind, Set<String>> offers() {
        return ties().isEmpty()
                ? Map.of(Need.Kind.VERSION, Set.of(VERSION))
                : Map.of(Need.Kind.VERSION, Set.of(VERSION), Need.Kind.GUARDIAN, ties().keysOn(host.self));
    }

    private static <T> List<T> joined(List<T> usual, Stream<T> more) {
        return Stream.concat(usual.stream(), more).toList();
    }

    /** All simulated hosts are set up for live migration, and alike apart from the {@link RoleTies}. */
    private MoveFacts moveFacts() {
        Map<String, MoveFacts.Vm> facts = new HashMap<>();
        for (Guest guest : host.guests.values()) {
            HostedVm vm = hosted(guest);
            VmId id = guest.spec.id();
            facts.put(
                    vm.hypervisorId(),
                    new MoveFacts.Vm(
                            vm.cpus(),
                            vm.networks(),
                            vm.traits(),
                            ties().localFiles(id),
                            List.of(),
                            0,
                            joined(PROCESSOR, ties().processor(id, host.self))));
        }
        return new MoveFacts(
                WINDOWS,
                joined(PROCESSOR, ties().processorOf(host.self)),
                Optional.of(Set.of()),
                Optional.of(new MoveFacts.Migration(true, MoveFacts.Login.KERBEROS, true, Set.of())),
                facts);
    }

    private HostedVm hosted(Guest guest) {
        VmSpec vm = guest.spec;
        return HostedVmBuilder.builder(HostedVm.of(host.status(guest)))
                .memory(vm.memory())
                .cpus(vm.cpus())
                .disks(host.world
                        .replication()
                        .side(vm.id(), host.self)
                        .map(side -> side.spec)
                        .orElse(vm)
                        .disks())
                .networks(joined(vm.networks(), ties().switchesOf(vm.id())))
                .traits(traits(vm.id()))
                .build();
    }

    private VmTraits traits(VmId vm) {
        return new VmTraits(
                host.self.value(),
                0,
                host.world.outsider().mobilityLimits(vm),
                joined(List.of(new Need(Need.Kind.VERSION, List.of(VERSION))), ties().needs(vm)),
                0);
    }
}
