package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.sim.kernel.Dice;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The VMs that a simulated Windows cluster starts, live-migrates and fails over. Each is a guest that exactly one host
 * has registered, and that host is its owner. Times are in nanoseconds.
 */
public final class WindowsRoles {
    private static final long MOVE_FASTEST = 1_000_000_000L;
    private static final long MOVE_SLOWEST = 8_000_000_000L;

    private static final long RUNNING_AT_FIRST = Duration.ofDays(1).toNanos();

    /** Hyper-V's default limit of simultaneous live migrations. */
    private static final int SLOTS = 2;

    private final World world;
    private final SimWindowsCluster cluster;
    private final WindowsQuorum quorum;
    private final Dice dice;
    private final Map<VmId, Role> roles = new TreeMap<>();

    /** How the live migrations of a role end. */
    public enum Outcome {
        WORKS,
        /** Windows refuses a request for one, and one of its own fails. */
        REFUSED,
        /** It fails after its usual time, and the guest runs on. */
        FAILS
    }

    private static final class Role {
        private final VmId vm;
        private final List<NodeId> firstPossibleOwners;
        private List<NodeId> possibleOwners;

        /** The nodes on which its current start or move has failed. */
        private final Set<NodeId> tried = new HashSet<>();

        private Optional<NodeId> drainedFrom = Optional.empty();
        private Optional<NodeId> returnsTo = Optional.empty();
        private Optional<NodeId> movesTo = Optional.empty();

        /** Where an agent has asked it to go, while it waits for a slot. */
        private Optional<NodeId> sentTo = Optional.empty();

        private Outcome migrations = Outcome.WORKS;

        /** Why its latest live migration from its present owner has failed. */
        private Optional<String> error = Optional.empty();

        /** When its guest was started; empty while that is off or saved. */
        private Optional<Long> startedAt = Optional.empty();

        private boolean isFailed;

        /** Whether its saved guest is to be restored. */
        private boolean isToBeRestored;

        /** Whether it starts on no node. */
        private boolean isBroken;

        Role(VmId vm, List<NodeId> possibleOwners) {
            this.vm = vm;
            this.firstPossibleOwners = possibleOwners;
            this.possibleOwners = possibleOwners;
        }
    }

    WindowsRoles(World world, SimWindowsCluster cluster, WindowsQuorum quorum, Dice dice) {
        this.world = world;
        this.cluster = cluster;
        this.quorum = quorum;
        this.dice = dice;
    }

    /**
     * Creates a role that runs on a node, and returns its VM as that host has it.
     *
     * @param possibleOwners empty for all nodes
     */
    public VmSpec add(VmSpec vm, NodeId owner, List<NodeId> possibleOwners) {
        roles.put(vm.id(), new Role(vm.id(), possibleOwners.isEmpty() ? quorum.nodes() : possibleOwners));
        role(vm.id()).startedAt = Optional.of(world.kernel().now() - RUNNING_AT_FIRST);
        VmSpec spec = vm.withDefinition(
                new DefinitionPath("C:\\ClusterStorage\\Volume1", SimDefinitions.identifierOf(vm.id()), "").file());
        hypervisor(owner).place(spec);
        return spec;
    }

    public Set<VmId> all() {
        return Collections.unmodifiableSet(roles.keySet());
    }

    public boolean contains(VmId vm) {
        return roles.containsKey(vm);
    }

    /** Returns the node that has a role. */
    public NodeId owner(VmId role) {
        return world.machines().stream()
                .filter(host -> host.hypervisor().guest(role) != null)
                .findFirst()
                .orElseThrow()
                .id();
    }

    /** Returns the roles that a node has, in any state. */
    public List<VmId> on(NodeId node) {
        return roles.keySet().stream()
                .filter(vm -> hypervisor(node).guest(vm) != null)
                .toList();
    }

    /** The group is named as Virtual Machine Manager does it, so that nothing can take it for the VM's name. */
    public static String group(VmId role) {
        return "SCVMM " + role + " Resources";
    }

    public Optional<VmId> inGroup(String group) {
        return all().stream().filter(vm -> group(vm).equalsIgnoreCase(group)).findFirst();
    }

    public List<NodeId> possibleOwners(VmId vm) {
        return role(vm).possibleOwners;
    }

    /** Limits where a role may go from now on. Its owner stays a possible one. Empty for all nodes. */
    public void possibleOwners(VmId vm, List<NodeId> nodes) {
        role(vm).possibleOwners = quorum.nodes().stream()
                .filter(node -> nodes.isEmpty() || nodes.contains(node) || node.equals(owner(vm)))
                .toList();
    }

    /** Returns the memory of a role's guest in bytes, which is 0 while it is off or saved. */
    public long memory(VmId vm) {
        Guest guest = guest(role(vm));
        return guest.hasMemory() ? guest.spec.memory() : 0;
    }

    /** Returns how long a role's guest has run. That outlasts a live migration. Empty while it is off or saved. */
    public Optional<Duration> uptime(VmId vm) {
        return role(vm).startedAt
                .filter(at -> guest(role(vm)).hasMemory())
                .map(at -> Duration.ofNanos(world.kernel().now() - at));
    }

    /** Returns whether a node is a possible owner of a role, takes roles, has the memory for it and suits its tie. */
    public boolean fits(VmId vm, NodeId node) {
        return takes(node, role(vm)) && cluster.ties().migratesTo(vm, node);
    }

    /** Decides how a role's live migrations end from now on. */
    public void migrations(VmId vm, Outcome outcome) {
        role(vm).migrations = outcome;
    }

    public Outcome migrations(VmId vm) {
        return role(vm).migrations;
    }

    /** Returns why the latest live migration of a role has failed, as long as the role is on this node. */
    public Optional<String> migrationError(NodeId node, String group) {
        return inGroup(group).filter(vm -> owner(vm).equals(node)).flatMap(vm -> role(vm).error);
    }

    /** Returns why Windows refuses to live migrate a role. A lack of memory shows only when the migration fails. */
    Optional<String> refusal(VmId vm, NodeId target) {
        Role role = role(vm);
        if (role.migrations == Outcome.REFUSED || state(vm) != RoleState.ONLINE) {
            return Optional.of("the group is not in the correct state to perform the operation");
        } else if (!role.possibleOwners.contains(target)) {
            return Optional.of("the node is not a possible owner of the resource");
        } else if (target.equals(owner(vm)) || !cluster.takesRoles(target)) {
            return Optional.of("the node is not available for this operation");
        }
        return Optional.empty();
    }

    /** Queues a live migration that Windows has accepted. */
    void send(VmId vm, NodeId target) {
        role(vm).sentTo = Optional.of(target);
        role(vm).error = Optional.empty();
    }

    /** Returns whether a role was saved or shut down, so that no node starts it by itself. */
    public boolean isKeptOffline(VmId vm) {
        Role role = role(vm);
        return !role.isFailed && !guest(role).hasMemory() && !needsStart(role);
    }

    /** Has Windows start a role that is offline or has failed. */
    void bringOnline(VmId vm) {
        Role role = role(vm);
        role.isFailed = false;
        role.isToBeRestored = guest(role).state == GuestState.SAVED;
        guest(role).isShutDown = false;
    }

    /** Gives a role that does not run to another node. */
    void moveOffline(VmId vm, NodeId target) {
        transfer(role(vm), target);
    }

    /** Returns a role's state as Windows reports it. */
    public RoleState state(VmId vm) {
        Role role = role(vm);
        if (role.isFailed) {
            return RoleState.FAILED;
        } else if (role.movesTo.isPresent() || role.sentTo.isPresent() || needsStart(role)) {
            return quorum.isMember(owner(vm)) ? RoleState.PENDING : RoleState.OFFLINE;
        }
        return guest(role).hasMemory() ? RoleState.ONLINE : RoleState.OFFLINE;
    }

    /** Makes a role crash and fail on every node, or repairs it, so that Windows starts it again. */
    public void fail(VmId vm, boolean isBroken) {
        Role role = role(vm);
        role.isBroken = isBroken;
        if (isBroken) {
            hypervisor(owner(vm)).crash(vm);
        } else {
            role.isFailed = false;
            role.tried.clear();
        }
    }

    /** Ends every role's faults, and gives it back its possible owners. */
    void mend() {
        for (Role role : roles.values()) {
            fail(role.vm, false);
            cluster.ties().set(role.vm, RoleTies.Kind.NONE, List.of());
            role.migrations = Outcome.WORKS;
            possibleOwners(role.vm, role.firstPossibleOwners);
        }
    }

    /** Lets the roles that a node's drain has moved away return, or forgets them. */
    void resumed(NodeId node, boolean failsBack) {
        for (Role role : roles.values()) {
            if (role.drainedFrom.equals(Optional.of(node))) {
                role.returnsTo = role.drainedFrom.filter(_ -> failsBack);
                role.drainedFrom = Optional.empty();
            }
        }
    }

    /** Returns whether a role of this node is moving, or has a node left to try. */
    boolean canDrain(NodeId node) {
        return on(node).stream()
                .map(this::role)
                .anyMatch(role -> role.movesTo.isPresent() || target(role).isPresent());
    }

    /** Takes each role one step further, and returns whether any is changing. */
    boolean advance() {
        boolean isChanging = false;
        for (Role role : roles.values()) {
            isChanging |= role.movesTo.isPresent() || advance(role);
        }
        return isChanging;
    }

    private boolean advance(Role role) {
        NodeId owner = owner(role.vm);
        Guest guest = guest(role);
        role.isFailed &= !guest.hasMemory();
        role.isToBeRestored &= guest.state == GuestState.SAVED;
        role.startedAt = guest.hasMemory()
                ? role.startedAt.or(() -> Optional.of(world.kernel().now()))
                : Optional.empty();
        role.sentTo = role.sentTo.filter(_ -> guest.hasMemory() && quorum.isActive(owner));
        if (cluster.state(owner) == WindowsNodeState.ISOLATED) {
            return true;
        } else if (!quorum.isMember(owner)) {
            guest.isStoppedByWindows |= guest.hasMemory();
            hypervisor(owner).kill(role.vm, GuestEvent.STOPPED_BY_WINDOWS);
            role.tried.clear();
            return reassign(role);
        } else if (!quorum.isActive(owner)) {
            return true;
        } else if (needsStart(role)) {
            start(role);
            return true;
        }
        if (!cluster.isEmptying(owner)) {
            role.tried.clear();
        }
        role.returnsTo = role.returnsTo.filter(home -> !home.equals(owner) && takes(home, role));
        Optional<NodeId> target = role.sentTo.or(() -> cluster.isEmptying(owner) ? target(role) : role.returnsTo);
        target.ifPresent(node -> move(role, node));
        return target.isPresent();
    }

    /** A role that somebody has turned off or saved stays offline. */
    private boolean needsStart(Role role) {
        Guest guest = guest(role);
        return !role.isFailed
                && ((guest.state == GuestState.OFF && !guest.isShutDown)
                        || (guest.state == GuestState.SAVED && role.isToBeRestored));
    }

    /** Tries the owner, and otherwise hands the role to the next node. It fails when none is left. */
    private void start(Role role) {
        SimHypervisor host = hypervisor(owner(role.vm));
        Guest guest = guest(role);
        if (cluster.state(host.self).isPaused() && reassign(role)) {
            return;
        }
        boolean hasStarted = !role.isBroken
                && cluster.ties().startsOn(role.vm, host.self)
                && host.memoryFree() >= guest.spec.memory()
                && !world.faults().isDue(role.vm, GuestFaults.Act.START, host.self)
                && host.execute(
                                guest.spec,
                                guest,
                                role.isToBeRestored ? GuestEvent.RESTORED_BY_WINDOWS : GuestEvent.STARTED_BY_WINDOWS,
                                true)
                        .isEmpty();
        if (hasStarted) {
            role.isToBeRestored = false;
            role.startedAt = Optional.of(world.kernel().now());
            role.tried.clear();
            return;
        }
        role.tried.add(host.self);
        if (!reassign(role)) {
            world.journal().note("Windows: the role " + role.vm + " has failed");
            role.isFailed = true;
            role.tried.clear();
        }
    }

    /** Gives a role that is not running to another node. Returns false if none takes it. */
    private boolean reassign(Role role) {
        Optional<NodeId> target = target(role);
        target.ifPresent(node -> transfer(role, node));
        return target.isPresent();
    }

    private Optional<NodeId> target(Role role) {
        NodeId owner = owner(role.vm);
        return quorum.nodes().stream()
                .filter(node -> !node.equals(owner) && !role.tried.contains(node) && takes(node, role))
                .max(Comparator.comparingLong(this::room));
    }

    private boolean takes(NodeId node, Role role) {
        return role.possibleOwners.contains(node)
                && cluster.takesRoles(node)
                && room(node) >= guest(role).spec.memory();
    }

    private long room(NodeId node) {
        return hypervisor(node).memoryFree()
                - roles.values().stream()
                        .filter(role -> role.movesTo.equals(Optional.of(node)))
                        .mapToLong(role -> guest(role).spec.memory())
                        .sum();
    }

    private void move(Role role, NodeId target) {
        NodeId source = owner(role.vm);
        long moving =
                on(source).stream().filter(vm -> role(vm).movesTo.isPresent()).count();
        if (moving >= SLOTS) {
            return;
        }
        long time = Math.max(world.faults().migrationTime(role.vm), dice.between(MOVE_FASTEST, MOVE_SLOWEST));
        if (moving + 1 == SLOTS) {
            hypervisor(source).transfers().takeSlots(time);
        }
        role.movesTo = Optional.of(target);
        role.returnsTo = Optional.empty();
        role.sentTo = Optional.empty();
        role.error = Optional.empty();
        world.kernel().after(time, () -> endMove(role, source, target));
    }

    private void endMove(Role role, NodeId source, NodeId target) {
        role.movesTo = Optional.empty();
        if (!owner(role.vm).equals(source) || !quorum.isActive(source)) {
            return;
        }
        boolean isLive = guest(role).hasMemory();
        boolean arrives = takes(target, role)
                && quorum.areLinked(source, target)
                && (isLive
                        ? cluster.ties().migratesTo(role.vm, target)
                        : cluster.ties().startsOn(role.vm, target))
                && !(isLive && role.migrations != Outcome.WORKS)
                && !(isLive && world.patches().has(target, BadPatches.Effect.NO_MIGRATION))
                && !(isLive && world.faults().isDue(role.vm, GuestFaults.Act.MIGRATE, source));
        if (arrives) {
            role.tried.clear();
            if (cluster.state(source).isPaused()) {
                role.drainedFrom = Optional.of(source);
            }
            transfer(role, target);
        } else {
            world.journal().note("Windows: the role " + role.vm + " fails to move to " + target);
            role.tried.add(target);
            role.error = Optional.of(
                    room(target) < memory(role.vm)
                            ? "not enough memory in the system to start the virtual machine"
                            : "the virtual machine migration operation failed at the migration source");
        }
    }

    private void transfer(Role role, NodeId target) {
        Guest guest = guest(role);
        boolean isShutDown = guest.isShutDown;
        world.outsider()
                .relocate(
                        hypervisor(target),
                        hypervisor(owner(role.vm)),
                        guest,
                        GuestEvent.MOVED_AWAY_BY_WINDOWS,
                        GuestEvent.MOVED_HERE_BY_WINDOWS);
        guest(role).isShutDown = isShutDown;
        role.error = Optional.empty();
        role.sentTo = Optional.empty();
    }

    private Role role(VmId vm) {
        return Objects.requireNonNull(roles.get(vm));
    }

    private Guest guest(Role role) {
        return Objects.requireNonNull(hypervisor(owner(role.vm)).guest(role.vm));
    }

    private SimHypervisor hypervisor(NodeId node) {
        return world.machine(node).hypervisor();
    }
}
