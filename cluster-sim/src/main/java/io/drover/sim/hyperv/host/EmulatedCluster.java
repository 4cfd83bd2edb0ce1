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
 * most of the votes of its nodes and its witness. Its public methods take the site lock.
 */
public final class EmulatedCluster {
    static final String NAME = "WINCLUSTER";

    private static final Duration BALANCE_EVERY = Duration.ofMinutes(30);

    private final Site site;
    private final Map<String, ClusterNode> nodes = new TreeMap<>();
    private final List<ClusterRole> roles = new ArrayList<>();
    private final RoleMoves moves = new RoleMoves(this);
    private final ClusterStorage storage;
    private Duration resiliency = Duration.ofMinutes(4);
    private boolean hasWitness;
    private long pace = 1;
    private boolean enforcesAntiAffinity;
    private Instant balancedAt = Instant.EPOCH;
    private long halfHours;

    EmulatedCluster(Site site) {
        this.site = site;
        this.storage = new ClusterStorage(site);
    }

    public ClusterStorage storage() {
        return storage;
    }

    /** Makes a host a node, with the cluster's shared volume. */
    public void join(EmulatedHost host) {
        synchronized (site.lock()) {
            nodes.putIfAbsent(host.hostName(), new ClusterNode(host));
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

    /** Adds or removes a witness, whose vote lets one node of two go on. */
    public void setWitness(boolean isThere) {
        synchronized (site.lock()) {
            hasWitness = isThere;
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
            vm.isMarkedClustered = true;
            host.save(vm);
        }
    }

    /** Puts a disk of the cluster into the group of a role, as Move-ClusterResource does. */
    public void addDisk(String role, String disk) {
        synchronized (site.lock()) {
            role(role).disks.add(disk);
        }
    }

    /**
     * Pauses a node, and drains it if asked to.
     *
     * @throws IllegalStateException during a storage repair
     */
    public void pause(EmulatedHost host, boolean drains) {
        synchronized (site.lock()) {
            ClusterNode node = node(host);
            if (isRepairing()) {
                throw new IllegalStateException("no node can be paused during a storage repair");
            }
            node.isPaused = true;
            node.drain = drains ? ClusterNode.Drain.UNDER_WAY : node.drain;
        }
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
            for (ClusterRole role : roles) {
                if (role.drainedFrom.equals(Optional.of(host))) {
                    role.drainedFrom = Optional.empty();
                    boolean returns = failback == 1 || (failback == 2 && role.policy.failsBack());
                    if (role.move.isEmpty()) {
                        role.target = Optional.of(host).filter(unused -> returns && role.owner != host);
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
            lines.add("repairing " + isRepairing());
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
        int witness = hasWitness ? 1 : 0;
        long active = nodes.values().stream().filter(node -> node.isActive).count();
        return (active + witness) * 2 > nodes.size() + witness;
    }

    /** Returns whether the cluster service runs on a host. */
    boolean runsOn(EmulatedHost host) {
        return has(host) && node(host).isActive;
    }

    boolean isRepairing() {
        return !storage.underRepair().isEmpty();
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

    /** Notes that a host has lost its power. One that is paused and has no roles counts as shut down in order. */
    void lose(EmulatedHost host) {
        if (has(host)) {
            ClusterNode node = node(host);
            node.isServiceStopped = false;
            leave(node, node.isPaused && roles.stream().noneMatch(role -> role.owner == host));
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
            node.hasLeftInOrder = isInOrder;
            node.isActive = false;
            node.lostAt = Optional.of(node.host.now());
            storage.nodeLeft(node.host);
        }
    }

    private void rejoin(ClusterNode node) {
        if (!node.isActive && node.canStartService()) {
            node.isActive = true;
            storage.nodeReturned(node.host);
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
