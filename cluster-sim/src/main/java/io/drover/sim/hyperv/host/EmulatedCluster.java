package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Windows failover cluster of a site. It drains, balances and fails over its roles by itself, as long as it has
 * quorum. Its public methods take the site lock.
 */
public final class EmulatedCluster {
    static final String NAME = "WINCLUSTER";

    private static final Duration BALANCE_EVERY = Duration.ofMinutes(30);

    /** Where a cluster keeps its volume, and which system its nodes run. */
    public enum Version {
        SAN(Equipment.Release.SERVER_2022),
        S2D_2019(Equipment.Release.SERVER_2019),
        S2D_2022(Equipment.Release.SERVER_2022),
        AZURE_LOCAL(Equipment.Release.AZURE_LOCAL);

        private final Equipment.Release release;

        Version(Equipment.Release release) {
            this.release = release;
        }
    }

    /** The values of a role's DefaultMoveType, which says how a drain moves the role. */
    public enum MoveType {
        BY_PRIORITY(0xFFFFFFFFL),
        TURN_OFF(0),
        SAVE(1),
        SHUT_DOWN(2),
        FORCE_SHUT_DOWN(3),
        LIVE(4);

        final long code;

        MoveType(long code) {
            this.code = code;
        }
    }

    private final Site site;
    private final Map<String, ClusterNode> nodes = new TreeMap<>();
    private final List<ClusterRole> roles = new ArrayList<>();
    private final EmulatedRoleMoves moves = new EmulatedRoleMoves(this);
    private final ClusterVotes votes = new ClusterVotes(this);
    private final ClusterNetworks networks = new ClusterNetworks();
    private final OtherGroups otherGroups = new OtherGroups();
    private final ClusterStorage storage;
    private final StoragePool pool;
    private Duration resiliency = Duration.ofMinutes(4);
    private long pace = 1;
    private long moveThreshold = 1000;
    private boolean enforcesAntiAffinity;
    private Instant balancedAt = Instant.EPOCH;
    private long halfHours;

    EmulatedCluster(Site site) {
        this.site = site;
        this.storage = new ClusterStorage(site);
        this.pool = new StoragePool(site);
    }

    public ClusterStorage storage() {
        return storage;
    }

    public StoragePool pool() {
        return pool;
    }

    public ClusterNetworks networks() {
        return networks;
    }

    public OtherGroups otherGroups() {
        return otherGroups;
    }

    /** Changes the system of all nodes, and the kind of their storage. */
    public void install(Version version) {
        synchronized (site.lock()) {
            nodes.values().forEach(node -> node.host.equipment().install(version.release));
            pool.setEnabled(version != Version.SAN);
        }
    }

    /** Makes a host a node, with the cluster's shared volume. */
    public void join(EmulatedHost host) {
        synchronized (site.lock()) {
            nodes.putIfAbsent(host.hostName(), new ClusterNode(host));
            votes.reset();
            pool.follow(host);
            site.storage().mountVolumes(host.hostName());
            balancedAt = host.now();
        }
    }

    /** Has the cluster's own timers run so many times as fast as the hosts' clock, so that its day takes minutes. */
    public void setPace(long times) {
        if (times < 1) {
            throw new IllegalArgumentException("pace: " + times + " (expected: >= 1)");
        }
        synchronized (site.lock()) {
            pace = times;
        }
    }

    /** Sets how long a node that has gone down keeps its roles. Windows' default is four minutes. */
    public void setResiliency(Duration period) {
        synchronized (site.lock()) {
            resiliency = period;
        }
    }

    /** Sets the path of the witness's share. Its state does not follow that of its server. */
    public void setWitnessShare(String path) {
        synchronized (site.lock()) {
            votes.share = path;
        }
    }

    /** Changes the witness, whose vote lets one node of two go on. A new cluster has one. */
    public void setWitness(ClusterVotes.Witness state) {
        synchronized (site.lock()) {
            votes.setWitness(state);
            recount();
        }
    }

    /** Runs the cluster whatever its votes are, or ends that. */
    public void forceQuorum(boolean isOn) {
        synchronized (site.lock()) {
            votes.force(isOn);
            recount();
        }
    }

    /** Stops a node's cluster service until its next boot, or starts it. Its roles lose their disks, and go off. */
    public void setServiceStopped(EmulatedHost host, boolean isStopped) {
        synchronized (site.lock()) {
            ClusterNode node = node(host);
            if (isStopped) {
                moves.interrupt(host);
                leave(node, true);
            }
            node.isServiceStopped = isStopped;
            rejoin(node);
        }
    }

    /** Turns a role's VM off, and leaves the role failed until somebody starts it. */
    public void failRole(EmulatedHost host, Vm vm) {
        synchronized (site.lock()) {
            moves.fail(role(host, vm).orElseThrow(() -> new IllegalArgumentException(vm.name() + " is no role")));
        }
    }

    /** Removes a role and keeps its VM, as Remove-ClusterGroup does. */
    public void removeRole(EmulatedHost host, Vm vm) {
        synchronized (site.lock()) {
            remove(role(host, vm).orElseThrow(() -> new IllegalArgumentException(vm.name() + " is no role")));
        }
    }

    public void setAntiAffinityEnforced(boolean isEnforced) {
        synchronized (site.lock()) {
            enforcesAntiAffinity = isEnforced;
        }
    }

    /** Makes a VM a role, as Add-ClusterVirtualMachineRole does. */
    public void addRole(String name, EmulatedHost host, Vm vm, RolePolicy policy) {
        synchronized (site.lock()) {
            if (!has(host)
                    || roles.stream().anyMatch(role -> role.name.equalsIgnoreCase(name) || role.vmId.equals(vm.id()))) {
                throw new IllegalArgumentException(
                        "role '" + name + "' (expected: a new one, on a node of the cluster)");
            }
            ClusterRole added = new ClusterRole(name, vm.id(), policy, host);
            added.isOnline = vm.state.isInMemory();
            roles.add(added);
            if (vm.resources.stream().anyMatch(Fittings::isLun)) {
                addDisk(name, "Cluster Disk of " + name);
            }
            vm.isMarkedClustered = true;
            host.save(vm);
        }
    }

    /** Sets the OfflineAction and the ShutdownAction of a role's VM, as Set-ClusterParameter does. */
    public void setStopActions(String role, long offlineAction, boolean failsOnShutdown) {
        synchronized (site.lock()) {
            role(role).offlineAction = offlineAction;
            role(role).failsOnShutdown = failsOnShutdown;
        }
    }

    /** Puts a disk without a drive letter into the group of a role. */
    public void addDisk(String role, String disk) {
        synchronized (site.lock()) {
            role(role).disks.add(new ClusterRole.Disk(disk, Optional.empty()));
        }
    }

    /** Puts the disk of a {@linkplain ClusterStorage#addDrive drive} into the group of a role, as Move-ClusterResource does. */
    public void addDisk(String role, String disk, String drive) {
        synchronized (site.lock()) {
            role(role).disks.add(new ClusterRole.Disk(disk, Optional.of(storage.drive(drive))));
        }
    }

    public void setMoveType(String role, MoveType type) {
        synchronized (site.lock()) {
            role(role).moveType = type;
        }
    }

    /** Sets MoveTypeThreshold, the lowest priority at which a drain moves a role live. */
    public void setMoveThreshold(long priority) {
        synchronized (site.lock()) {
            moveThreshold = priority;
        }
    }

    long moveThreshold() {
        return moveThreshold;
    }

    /**
     * Pauses a node, and drains it if asked to.
     *
     * @throws IllegalStateException if Windows refuses
     */
    public void pause(EmulatedHost host, boolean drains) {
        synchronized (site.lock()) {
            ClusterNode node = node(host);
            pauseRefusal(host, drains).ifPresent(refusal -> {
                throw new IllegalStateException(refusal.fault().getMessage());
            });
            roles.stream().filter(role -> role.owner == host).forEach(role -> role.refusedBy.clear());
            node.isPaused = true;
            node.drain = drains ? ClusterNode.Drain.UNDER_WAY : node.drain;
        }
    }

    /** A failed witness, a failed network and a lack of memory are not documented as reasons. */
    Optional<ClusterFault> pauseRefusal(EmulatedHost host, boolean drains) {
        if (node(host).drain == ClusterNode.Drain.UNDER_WAY) {
            return Optional.of(ClusterFault.DRAIN_IN_PROGRESS);
        } else if (pool.refusesPause(host)) {
            return Optional.of(ClusterFault.SPACE_DEGRADED);
        }
        boolean isAlone = nodes.values().stream().noneMatch(node -> node.host != host && node.takesRoles());
        return drains && isAlone ? Optional.of(ClusterFault.NO_OTHER_NODE) : Optional.empty();
    }

    /**
     * Resumes a node.
     *
     * @param failback which of the roles that its drain has moved come back: 0 none, 1 all, 2 those whose policy says
     *     so
     */
    public void resume(EmulatedHost host, long failback) {
        synchronized (site.lock()) {
            ClusterNode node = node(host);
            node.isPaused = false;
            node.drain = ClusterNode.Drain.NONE;
            pool.setDrained(host, false);
            for (ClusterRole role : roles) {
                if (role.drainedFrom.equals(Optional.of(host))) {
                    role.drainedFrom = Optional.empty();
                    boolean returns = failback == 1 || (failback == 2 && role.policy.failsBack());
                    if (role.move.isEmpty()) {
                        role.target = Optional.of(host).filter(_ -> returns && role.owner != host);
                    }
                }
            }
        }
    }

    /** Returns the name of each role's owner, by the role's name. */
    public Map<String, String> owners() {
        synchronized (site.lock()) {
            Map<String, String> owners = new TreeMap<>();
            roles.forEach(role -> owners.put(role.name, role.owner.hostName()));
            return owners;
        }
    }

    /** Describes its quorum, storage, nodes and roles, one line each. */
    public List<String> describe() {
        synchronized (site.lock()) {
            List<String> lines = new ArrayList<>();
            lines.add("quorum " + hasQuorum());
            lines.add("witness " + votes.witness());
            lines.add("repairing " + pool.isRepairing());
            lines.add("volume " + storage.access());
            nodes.forEach((name, node) -> lines.add("node " + name + " " + node.state()));
            roles.forEach(role -> lines.add("role " + role.name + " " + role.owner.hostName() + " " + role.state()));
            return lines;
        }
    }

    /** Returns how often it has looked whether its nodes are balanced. */
    public long halfHours() {
        synchronized (site.lock()) {
            return halfHours;
        }
    }

    boolean has(EmulatedHost host) {
        return nodes.containsKey(host.hostName());
    }

    boolean hasQuorum() {
        return votes.hasQuorum();
    }

    ClusterVotes votes() {
        return votes;
    }

    /** Returns whether the cluster service runs on a host. */
    boolean runsOn(EmulatedHost host) {
        return has(host) && node(host).isActive;
    }

    boolean enforcesAntiAffinity() {
        return enforcesAntiAffinity;
    }

    ClusterNode node(EmulatedHost host) {
        return Optional.ofNullable(nodes.get(host.hostName()))
                .orElseThrow(() -> new IllegalArgumentException(host.hostName() + " is no node of the cluster"));
    }

    List<ClusterNode> nodes() {
        return List.copyOf(nodes.values());
    }

    List<ClusterNode> activeNodes() {
        return nodes.values().stream().filter(node -> node.isActive).toList();
    }

    List<ClusterRole> roles() {
        return List.copyOf(roles);
    }

    Optional<ClusterRole> role(EmulatedHost host, Vm vm) {
        return roles.stream()
                .filter(role -> role.owner == host && role.vmId.equals(vm.id()))
                .findFirst();
    }

    ClusterRole role(String name) {
        return roles.stream()
                .filter(role -> role.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new ProviderFault(
                        ProviderFault.INVALID_PARAMETER, "The group '" + name + "' is no virtual machine."));
    }

    /** Removes a role, and leaves its VM as it is. */
    void remove(ClusterRole role) {
        roles.remove(role);
        role.vm().ifPresent(vm -> {
            vm.isMarkedClustered = role.owner.misbehaviours().has(Misbehaviour.CLUSTER_MARK_STAYS);
            role.owner.save(vm);
        });
    }

    /** Notes that a host has lost its power. One that is paused and runs no role counts as shut down in order. */
    void lose(EmulatedHost host) {
        if (has(host)) {
            ClusterNode node = node(host);
            node.isServiceStopped = false;
            boolean isInOrder = node.isActive
                    && node.isPaused
                    && roles.stream().noneMatch(role -> role.owner == host && role.isOnline);
            boolean hadQuorum = hasQuorum();
            if (isInOrder) {
                pool.checkShutdown(host);
            }
            leave(node, isInOrder);
            if (isInOrder && hadQuorum && !hasQuorum() && !activeNodes().isEmpty()) {
                site.ledger().note(NAME + ": the shutdown of " + host.hostName() + " cost the quorum");
            }
        }
    }

    /** Notes that a host has booted. */
    void welcome(EmulatedHost host) {
        if (has(host)) {
            rejoin(node(host));
        }
    }

    private void leave(ClusterNode node, boolean isInOrder) {
        if (node.isActive) {
            if (isInOrder) {
                votes.adjust(
                        activeNodes().stream().filter(other -> other != node).toList());
            }
            node.hasLeftInOrder = isInOrder;
            node.isActive = false;
            node.lostAt = Optional.of(node.host.now());
            pool.follow(node.host);
            recount();
        }
    }

    private void rejoin(ClusterNode node) {
        if (!node.isActive && node.canStartService()) {
            node.isActive = true;
            pool.follow(node.host);
            recount();
        }
    }

    /** Without quorum, the roles lose their disks. They start again when it returns. */
    private void recount() {
        votes.adjust(activeNodes());
        if (!hasQuorum()) {
            for (ClusterNode node : activeNodes()) {
                moves.interrupt(node.host);
                node.lostAt = Optional.of(node.host.now());
            }
        }
    }

    void tick() {
        // Windows keeps trying to start a cluster service that has failed.
        nodes.values().forEach(this::rejoin);
        if (!hasQuorum()) {
            return;
        }
        for (ClusterNode node : nodes.values()) {
            if (node.lostAt
                    .filter(at -> node.isActive || hasPassed(resiliency, at))
                    .isPresent()) {
                node.lostAt = moves.failOver(node) ? Optional.empty() : node.lostAt;
            } else if (node.drain == ClusterNode.Drain.UNDER_WAY && node.isActive) {
                moves.drain(node);
                if (node.drain == ClusterNode.Drain.DONE) {
                    pool.setDrained(node.host, true);
                }
            }
        }
        if (hasPassed(BALANCE_EVERY, balancedAt)) {
            balancedAt = site.timeline().instant();
            halfHours++;
            moves.balance();
        }
        roles.forEach(moves::advance);
    }

    private boolean hasPassed(Duration length, Instant since) {
        return !site.timeline().instant().isBefore(since.plus(length.dividedBy(pace)));
    }
}
