package io.drover.engine.coordinator;

import io.drover.engine.agent.Duties;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.VoterPath;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.LeaseReport;
import io.drover.model.report.MoveFacts;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PollReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.report.ShareReach;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.windows.WindowsMembership;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A host with an agent that follows its records by {@link Duties}, and with a script instead of a hypervisor. */
public final class FakeHost {
    private List<VoterPath> brokenPaths = List.of();
    private List<String> loginServers = List.of();
    private Optional<WindowsMembership> windows = Optional.empty();

    private final ClusterModel cluster;
    private final NodeId id;
    private final long memory;
    final TreeMap<VmId, GuestState> guests = new TreeMap<>();
    final Map<VmId, Long> memoryOf = new HashMap<>();
    private final Map<VmId, String> complaints = new TreeMap<>();
    private final Map<VmId, String> identifiers = new TreeMap<>();
    private List<String> networks = List.of("lan");
    private List<ProbeStatus> probes = List.of();
    private final Map<VmId, Vitals> vitals = new HashMap<>();
    private Map<NodeId, String> deviceFaults = Map.of();
    private Map<String, String> undeliveredAlerts = Map.of();
    private List<String> closedFor = List.of();
    private boolean inContact = true;
    private long highestEpoch;
    private boolean remembersOtherRecords;
    private long laterEra;
    private boolean keepsSavedGuests;
    private boolean runsQemu;
    private boolean updatesHost;
    private HostAbilities abilities = HostAbilities.UNKNOWN;
    String version = "test";
    private boolean leaving;
    private boolean isCut;
    private boolean isPowered = true;
    private boolean isFrozen;
    private boolean isUnattended;
    private boolean hasDevice;
    private final FakeLease lease;
    private final FakeHostAgent agent;
    final FakeMigrations migrations;
    private final FakeObserver observer;

    private final Set<VmId> unlisted = new TreeSet<>();
    private final Set<VmId> toStart = new TreeSet<>();

    private long incarnation = 1;
    private long sequence;
    private OptionalLong staleMemoryHeld = OptionalLong.empty();

    FakeHost(ClusterModel cluster, NodeId id, long memory) {
        this.cluster = cluster;
        this.id = id;
        this.memory = memory;
        this.migrations = new FakeMigrations(cluster, this);
        this.agent = new FakeHostAgent(cluster, this);
        this.lease = new FakeLease(cluster, this);
        this.observer = new FakeObserver(cluster, this);
    }

    public NodeId id() {
        return id;
    }

    /** Ends the agent and the watchdog process for good. The guests keep running. */
    public void unattended() {
        isFrozen = true;
        isUnattended = true;
    }

    boolean isUnattended() {
        return isUnattended;
    }

    public FakeObserver observer() {
        return observer;
    }

    HostAbilities abilities() {
        return abilities;
    }

    long incarnation() {
        return incarnation;
    }

    /** Whether it can reach the store, and the coordinator. */
    public boolean inContact() {
        return inContact && isUp() && !isCut;
    }

    /** Whether its agent works. */
    boolean isUp() {
        return isPowered && !isFrozen;
    }

    /** In or out of contact with everybody, its voters included. */
    public FakeHost cut(boolean isCut) {
        this.isCut = isCut;
        return this;
    }

    boolean isCut() {
        return isCut;
    }

    /** Its processes stand still, but its guests do not, until the watchdog process acts in the agent's place. */
    public FakeHost frozen(boolean isFrozen) {
        this.isFrozen = isFrozen;
        return this;
    }

    /** Power fails: everything is gone but the disk. */
    public FakeHost powerOff() {
        isPowered = false;
        guests.values().removeIf(state -> state == GuestState.INCOMING);
        guests.replaceAll((vm, state) -> GuestState.OFF);
        agent.powerLost();
        return this;
    }

    /** Power is back, and the agent joins anew. */
    public FakeHost powerOn() {
        isPowered = true;
        isFrozen = false;
        restartAgent();
        return this;
    }

    boolean isPowered() {
        return isPowered;
    }

    /** Has a fencing device. */
    FakeHost withDevice() {
        hasDevice = true;
        return this;
    }

    boolean hasDevice() {
        return hasDevice;
    }

    public FakeLease lease() {
        return lease;
    }

    /** In or out of contact with the store and the coordinator; its guests go on. */
    public FakeHost inContact(boolean inContact) {
        this.inContact = inContact;
        return this;
    }

    public FakeHost reachesNot(VoterPath... paths) {
        brokenPaths = List.of(paths);
        return this;
    }

    public FakeHost logsInAt(String... servers) {
        loginServers = List.of(servers);
        return this;
    }

    public void describes(MoveFacts facts) {
        offers(abilities.withMoveFacts(facts));
    }

    public FakeHost offers(HostAbilities abilities) {
        this.abilities = abilities;
        return this;
    }

    /** Reports this of its Windows failover cluster from its next report on. */
    public void windows(WindowsMembership membership) {
        windows = Optional.of(membership);
    }

    public FakeHost networks(String... networks) {
        this.networks = List.of(networks);
        return this;
    }

    /** Its agent asks for no VMs, for these reasons. */
    public FakeHost closedFor(String... why) {
        this.closedFor = List.of(why);
        return this;
    }

    /** Its host shuts down, or does not after all. */
    public FakeHost leaving(boolean leaving) {
        this.leaving = leaving;
        return this;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** It has left: its record says so, and nothing executes there. */
    public void gone() {
        powerOff();
        cluster.put(cluster.nodes().get(id).withFencing(FencingState.LEFT, "it left by itself"));
    }

    /** Its host is up again. */
    public void back() {
        leaving = false;
        powerOn();
    }

    /** Has one probe say this from its next report on. */
    public FakeHost health(HealthLevel level) {
        probes = List.of(new ProbeStatus("disk", level, "disk is at 99 %", ClusterModel.START));
        return this;
    }

    public FakeHost probes(ProbeStatus... found) {
        probes = List.of(found);
        return this;
    }

    public FakeHost vitals(String vm, Vitals found) {
        vitals.put(new VmId(vm), found);
        return this;
    }

    public FakeHost reaches(String share, ShareReach reach) {
        return offers(abilities.withShares(Map.of(share, reach)));
    }

    /** Sets what it answers when it is asked about a disk. An older agent answers nothing. */
    public FakeHost finds(String disk, DiskAccess access) {
        Map<String, DiskAccess> disks = new TreeMap<>(abilities.disks());
        disks.put(disk, access);
        return offers(abilities.withDisks(disks));
    }

    public void findsDeviceOf(String node, String fault) {
        deviceFaults = Map.of(new NodeId(node), fault);
    }

    public void cannotNotify(Map<String, String> targets) {
        undeliveredAlerts = targets;
    }

    public Optional<GuestState> guest(String vm) {
        return Optional.ofNullable(guests.get(new VmId(vm)));
    }

    /** What is wrong with a guest here. */
    public FakeHost complains(String vm, String text) {
        complaints.put(new VmId(vm), text);
        return this;
    }

    /** Puts a guest there as if somebody had done so by hand. */
    public FakeHost guest(String vm, GuestState state, long gib) {
        guests.put(new VmId(vm), state);
        memoryOf.put(new VmId(vm), gib << 30);
        return this;
    }

    /** Reports the hypervisor's identifier of a guest. */
    public FakeHost identifies(String vm, String identifier) {
        identifiers.put(new VmId(vm), identifier);
        return this;
    }

    /** A guest that the lease does not hold, or does from now on. */
    public FakeHost listed(String vm, boolean isListed) {
        if (isListed) {
            unlisted.remove(new VmId(vm));
        } else {
            unlisted.add(new VmId(vm));
        }
        return this;
    }

    /** Takes a guest away. */
    public void forget(String vm) {
        guests.remove(new VmId(vm));
    }

    public boolean isExecuting(VmId vm) {
        return guests.get(vm) == GuestState.RUNNING;
    }

    public boolean isExecutingAnything() {
        return guests.containsValue(GuestState.RUNNING);
    }

    public long memoryHeld() {
        return guests.entrySet().stream()
                .filter(guest -> guest.getValue() != GuestState.OFF && guest.getValue() != GuestState.SAVED)
                .mapToLong(guest -> memoryOf.get(guest.getKey()))
                .sum();
    }

    /** Keeps reporting the memory that is free now. A real host reports freed memory later than guest states. */
    public void staleMemoryReport(boolean isStale) {
        staleMemoryHeld = isStale ? OptionalLong.of(memoryHeld()) : OptionalLong.empty();
    }

    public long memory() {
        return memory;
    }

    /** The agent's process ends and another begins; the guests go on. */
    public void restartAgent() {
        incarnation++;
        agent.restarted();
        lease.restart(incarnation);
        cluster.joinAgain(id);
    }

    /** The agent goes on, in a new incarnation, since nothing is promised to the old one any more. */
    void joinAgain() {
        incarnation++;
        agent.joined();
        lease.joined(incarnation);
        cluster.joinAgain(id);
    }

    /** The host loses power and comes back. */
    void reboot() {
        guests.values().removeIf(state -> state == GuestState.INCOMING);
        guests.replaceAll((vm, state) -> GuestState.OFF);
        restartAgent();
    }

    /** Its agent has not read that the VM is not its own any more, and may start it. */
    public FakeHost mayStart(String vm, boolean may) {
        if (may) {
            toStart.add(new VmId(vm));
        } else {
            toStart.remove(new VmId(vm));
        }
        return this;
    }

    /** It remembers records of an epoch. */
    public void hasSeenEpoch(long epoch) {
        highestEpoch = epoch;
    }

    /** The records that it went by first were lost. */
    public void remembersOtherRecords() {
        remembersOtherRecords = true;
    }

    public void findsEra(long number) {
        laterEra = number;
    }

    /** Its slots for starting are all taken, for ever: it claims nothing. */
    public void keepsSavedGuests() {
        keepsSavedGuests = true;
    }

    public void runsQemu() {
        runsQemu = true;
    }

    public void updatesItself() {
        updatesHost = true;
    }

    public void slow() {
        agent.slow();
    }

    public void runsVersion(String own) {
        version = own;
    }

    public NodeReport report() {
        Map<VmId, Double> running = new TreeMap<>(cluster.loads);
        running.keySet().removeIf(vm -> !isExecuting(vm));
        List<GuestReport> said = guests.entrySet().stream()
                .map(guest -> new GuestReport(
                        guest.getKey(),
                        guest.getValue(),
                        memoryOf.get(guest.getKey()),
                        complaints.getOrDefault(guest.getKey(), ""),
                        Optional.empty(),
                        !unlisted.contains(guest.getKey()),
                        !unlisted.contains(guest.getKey()),
                        GuestWait.NONE,
                        false,
                        false,
                        isExecuting(guest.getKey())
                                ? vitals.getOrDefault(guest.getKey(), Vitals.UNKNOWN)
                                : Vitals.UNKNOWN,
                        identifiers.getOrDefault(guest.getKey(), ""),
                        ""))
                .toList();
        return new NodeReport(
                id,
                incarnation,
                ++sequence,
                said,
                List.copyOf(toStart),
                new TreeMap<>(),
                new ResourceReport(
                        memory, memory - staleMemoryHeld.orElseGet(this::memoryHeld), 8, 0.1, networks, running),
                new LeaseReport(
                        lease.state(),
                        Optional.of(lease.terms()),
                        lease.voters(),
                        lease.leaseVotersVersion(),
                        brokenPaths,
                        lease.votersVersion(),
                        lease.renewals(),
                        highestEpoch,
                        remembersOtherRecords,
                        laterEra),
                new HealthReport(
                        probes, closedFor, leaving, Duration.ZERO, deviceFaults, undeliveredAlerts, PollReport.CURRENT),
                new AbilityReport(
                        abilities,
                        FeatureLevel.NEWEST,
                        keepsSavedGuests,
                        "fake/tcp",
                        runsQemu,
                        isLikeHyperv(),
                        updatesHost),
                "test",
                id + ":7000",
                id + ":8000",
                loginServers,
                windows,
                0,
                Optional.of(observer.report()),
                Optional.empty());
    }

    /** A test makes a Hyper-V host by giving it a computer name. */
    private boolean isLikeHyperv() {
        return !abilities.computer().isEmpty() && !keepsSavedGuests;
    }

    /** Runs the agent for one round. */
    public void act() {
        if (isUnattended) {
            return;
        }
        agent.act();
    }
}
