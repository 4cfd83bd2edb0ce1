package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.ReadAhead;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.Connections;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.host.DiskReach;
import io.drover.hyperv.setup.ConfigurationVersions;
import io.drover.model.report.HostedVm;
import io.drover.model.report.MoveFacts;
import io.drover.model.report.Survey;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Need;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.WindowsRole;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes all VMs of a host, with what ties each to it and what it needs of another. Thread-safe. */
public final class Surveyor {
    /** A host's hardware and keys change rarely. */
    private static final Duration OFFERS_KEPT = Duration.ofSeconds(30);

    /** Hyper-V allows 50 checkpoints. A longer chain is a loop. */
    private static final int CHAIN_MAX = 64;

    private final HostCalls calls;
    private final Inventory inventory;
    private final Connections connections;
    private final FailoverCluster cluster;
    private final Lookups<String> parents;
    private final Lookups<Long> sizes;
    private final Lookups<List<String>> guardians;
    private final Guardians keys;
    private final MoveFactsReader moveFacts;
    private final ReplicationReader replication;
    private volatile @Nullable HostOffers offers;
    private volatile MoveFacts factsOfHost = MoveFacts.UNREAD;
    private @Nullable Deadline offersExpire;

    /** Takes a test for the GUIDs of the replicas that Drover itself is testing. */
    public Surveyor(
            HostCalls calls,
            Inventory inventory,
            Connections connections,
            FailoverCluster cluster,
            Predicate<String> isTesting) {
        this(calls, inventory, connections, cluster, isTesting, Lookups.AT_A_TIME);
    }

    /** Returns a surveyor for a single survey, which therefore leaves nothing to the next. */
    public static Surveyor once(
            HostCalls calls, Inventory inventory, Connections connections, FailoverCluster cluster) {
        return new Surveyor(calls, inventory, connections, cluster, _ -> false, Integer.MAX_VALUE);
    }

    private Surveyor(
            HostCalls calls,
            Inventory inventory,
            Connections connections,
            FailoverCluster cluster,
            Predicate<String> isTesting,
            int lookupsAtATime) {
        this.calls = calls;
        this.inventory = inventory;
        this.connections = connections;
        this.cluster = cluster;
        this.parents = new Lookups<>(new DiskReach(calls)::parentOf, lookupsAtATime, calls.timer());
        this.sizes = new Lookups<>(new DiskReach(calls)::sizeOf, lookupsAtATime, calls.timer());
        this.keys = new Guardians(calls);
        this.guardians = new Lookups<>(keys::of, lookupsAtATime, calls.timer());
        this.moveFacts = new MoveFactsReader(calls, lookupsAtATime);
        this.replication = new ReplicationReader(calls, sizes, isTesting);
    }

    /** See {@link HostManagement#survey}. */
    public Survey survey(boolean withGuests) {
        return survey(inventory.reported(), withGuests);
    }

    /** Describes VMs that the caller has just listed. */
    public Survey survey(List<SystemFacts> systems, boolean withGuests) {
        HostOffers host = offers();
        AllSettings settings = new AllSettings(calls);
        Map<String, Set<String>> switches = connections.byVm();
        Map<String, Optional<WindowsRole>> roles =
                cluster.rolesAmong(systems.stream().map(SystemFacts::guid).collect(Collectors.toSet()));
        Map<String, GuestIdentity> guests = withGuests ? GuestIdentity.byVm(calls) : Map.of();
        // Without its guardians, a VM that is new here would pass for one that can start anywhere.
        systems.forEach(system -> settings.tpm(system.guid()).ifPresent(guardians::want));
        guardians.catchUp();
        moveFacts.catchUp(systems);
        List<HostedVm> vms = new ArrayList<>();
        for (SystemFacts system : systems) {
            String guid = system.guid();
            GuestIdentity guest = guests.getOrDefault(guid, GuestIdentity.UNKNOWN);
            vms.add(new HostedVm(
                    system.vm().value(),
                    system.name(),
                    guid,
                    settings.definition(guid),
                    system.state(),
                    system.hasMemory() && system.memory() > 0 ? system.memory() : settings.startupMemory(guid),
                    settings.processors(guid),
                    settings.disks(guid).stream().map(this::disk).toList(),
                    List.copyOf(switches.getOrDefault(guid, Set.of())),
                    devices(settings, guid),
                    traits(system, settings, host, roles.containsKey(guid)),
                    system.isReplica(),
                    roles.getOrDefault(guid, Optional.empty()),
                    guest.name(),
                    guest.addresses()));
        }
        Set<String> unread = vms.stream()
                .filter(vm -> vm.traits().isKnown() && !isUnderstood(vm, settings))
                .map(HostedVm::hypervisorId)
                .collect(Collectors.toSet());
        Map<String, MoveFacts.Vm> facts = new HashMap<>();
        vms.stream()
                .filter(vm -> vm.traits().isKnown())
                .forEach(vm -> facts.put(
                        vm.hypervisorId(),
                        moveFacts.ofVm(
                                vm, settings.disks(vm.hypervisorId()).stream().map(this::base), settings)));
        return new Survey(
                vms,
                host.abilities()
                        .withMoveFacts(factsOfHost.withVms(facts))
                        .withUnread(unread)
                        .withReplications(replication.read(systems, settings, switches, roles.keySet())),
                moveFacts.isBehind(),
                settings.automatic());
    }

    /** Returns the last error that has left something about Hyper-V Replica unknown. */
    public Optional<RuntimeException> replicationFailure() {
        return replication.failure();
    }

    /** Returns whether each TPM and device of a VM has come out as a need, and no disk's parent is hidden. */
    private boolean isUnderstood(HostedVm vm, AllSettings settings) {
        String guid = vm.hypervisorId();
        List<Need> needs = vm.traits().needs();
        return (settings.tpm(guid).isEmpty() || needs.stream().anyMatch(need -> need.kind() == Need.Kind.GUARDIAN))
                && (!settings.hasGpuPartition(guid) || needs.contains(Need.GPU_PARTITIONS))
                && (!settings.hasFibreChannel(guid) || needs.contains(Need.FIBRE_CHANNEL))
                && (settings.hasSharedDisk(guid)
                        || settings.disks(guid).stream()
                                .map(this::base)
                                .filter(Shares::isShared)
                                .noneMatch(parents::hasFailed));
    }

    /** See {@link HostManagement#surveyCloser}. */
    void surveyCloser(Predicate<String> isDiskOfOtherHost) {
        parents.catchUp(isDiskOfOtherHost);
        sizes.catchUp(disk -> Shares.isShared(disk) && isDiskOfOtherHost.test(disk));
    }

    /** Returns the host's computer name, which only a reboot changes. */
    String computer() {
        HostOffers known = offers;
        return (known == null ? offers() : known).computer();
    }

    private synchronized HostOffers offers() {
        if (offers == null || offersExpire == null || offersExpire.isOver()) {
            Supplier<MoveFacts> facts = ReadAhead.of(moveFacts::ofHost);
            offers = HostOffers.read(calls, keys);
            factsOfHost = facts.get().withWindows(offers.windows());
            offersExpire = calls.timer().in(OFFERS_KEPT);
        }
        return offers;
    }

    /** Only a local disk's size matters, because only that one needs room when its VM moves. */
    private DiskSpec disk(String path) {
        return new DiskSpec(path, path.toLowerCase(Locale.ROOT).endsWith("vhd") ? "vhd" : "vhdx")
                .withSize(Shares.isShared(path) ? 0 : sizes.get(path).orElse(0L));
    }

    private static List<String> devices(AllSettings settings, String guid) {
        Map<String, Boolean> devices = Map.of(
                "dynamic memory",
                settings.hasDynamicMemory(guid),
                "TPM",
                settings.tpm(guid).isPresent(),
                "pass-through disk",
                settings.hasPassThroughDisk(guid),
                "DDA",
                settings.hasAssignedDevice(guid),
                "GPU partition",
                settings.hasGpuPartition(guid),
                "Fibre Channel",
                settings.hasFibreChannel(guid),
                "shared disk",
                settings.hasSharedDisk(guid));
        return devices.keySet().stream().filter(devices::get).sorted().toList();
    }

    /** A host that cannot read a VM's definition shows it without devices, which must not be taken for the truth. */
    private VmTraits traits(SystemFacts system, AllSettings settings, HostOffers host, boolean isRole) {
        String guid = system.guid();
        if (system.isStorageLost() || !settings.isReadable(guid)) {
            return VmTraits.UNKNOWN;
        }
        Map<MobilityLimit, Boolean> mobilityLimits = Map.of(
                MobilityLimit.ROLE,
                isRole,
                MobilityLimit.PASS_THROUGH_DISK,
                settings.hasPassThroughDisk(guid),
                MobilityLimit.ASSIGNED_DEVICE,
                settings.hasAssignedDevice(guid),
                MobilityLimit.LOCAL_FILES,
                !Shares.isShared(settings.definition(guid))
                        || !settings.disks(guid).stream().map(this::base).allMatch(Shares::isShared),
                MobilityLimit.GPU_PARTITION,
                settings.hasGpuPartition(guid) && !factsOfHost.migratesGpuPartitions(),
                MobilityLimit.SHARED_DISK,
                settings.hasSharedDisk(guid));
        return new VmTraits(
                host.computer(),
                settings.hasDynamicMemory(guid) ? settings.startupMemory(guid) : 0,
                mobilityLimits.keySet().stream().filter(mobilityLimits::get).toList(),
                needs(system, settings, host),
                0,
                settings.disks(guid).stream()
                        .flatMap(this::localParents)
                        .distinct()
                        .toList());
    }

    /** Follows a differencing disk to its base, as far as the parents are known and on shares. */
    private String base(String disk) {
        String link = disk;
        for (int i = 0; i < CHAIN_MAX && Shares.isShared(link); i++) {
            String parent = parent(link);
            if (parent.isEmpty()) {
                break;
            }
            link = parent;
        }
        return link;
    }

    /** Returns a disk's known ancestors on local disks that a move leaves behind. */
    private Stream<String> localParents(String disk) {
        return Stream.iterate(disk, link -> !link.isEmpty(), this::parent)
                .limit(CHAIN_MAX)
                .dropWhile(link -> isOfCheckpoint(link, parent(link)))
                .skip(1)
                .filter(link -> !Shares.isShared(link));
    }

    private String parent(String disk) {
        return parents.get(disk).orElse("");
    }

    /** Hyper-V puts an automatic disk (.avhdx) beside the one that a checkpoint has frozen, and moves them together. */
    private static boolean isOfCheckpoint(String disk, String parent) {
        int name = disk.lastIndexOf('\\') + 1;
        return disk.toLowerCase(Locale.ROOT).matches(".*\\.avhdx?")
                && parent.lastIndexOf('\\') + 1 == name
                && parent.regionMatches(true, 0, disk, 0, name);
    }

    private List<Need> needs(SystemFacts system, AllSettings settings, HostOffers host) {
        String guid = system.guid();
        List<Need> needs = new ArrayList<>();
        if (ConfigurationVersions.isKnown(settings.version(guid))) {
            needs.add(new Need(Need.Kind.VERSION, List.of(settings.version(guid))));
        }
        // A shielded VM gets its key from a service, which no host's own keys say anything about.
        settings.tpm(guid)
                .flatMap(guardians::get)
                .map(all -> new Need(Need.Kind.GUARDIAN, all))
                .filter(host::meets)
                .ifPresent(needs::add);
        if (system.state() != GuestState.OFF && !host.processorMaker().isEmpty()) {
            needs.add(new Need(Need.Kind.PROCESSOR, List.of(host.processorMaker())));
        }
        if (settings.hasGpuPartition(guid) && host.meets(Need.GPU_PARTITIONS)) {
            needs.add(Need.GPU_PARTITIONS);
        }
        if (settings.hasFibreChannel(guid) && host.meets(Need.FIBRE_CHANNEL)) {
            needs.add(Need.FIBRE_CHANNEL);
        }
        return needs;
    }
}
