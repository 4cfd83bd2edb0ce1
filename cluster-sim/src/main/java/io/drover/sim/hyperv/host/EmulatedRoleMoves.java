package io.drover.sim.hyperv.host;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses nodes for the roles of a Windows cluster, and brings them there. Not thread-safe. */
final class EmulatedRoleMoves {
    private final EmulatedCluster cluster;

    EmulatedRoleMoves(EmulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Queues the moves of a node that is being drained, and ends the drain when none is left. */
    void drain(ClusterNode node) {
        List<ClusterRole> left = on(node.host);
        for (ClusterRole role : left) {
            if (role.target.isEmpty()) {
                role.target = best(role).filter(host -> host != node.host);
                role.drainedFrom = Optional.of(node.host);
            }
        }
        if (left.stream().allMatch(role -> role.target.isEmpty())) {
            node.drain = left.isEmpty() ? ClusterNode.Drain.DONE : ClusterNode.Drain.FAILED;
        }
    }

    /** Queues one move from the fullest node, if that narrows the gap. */
    void balance() {
        cluster.nodes().stream()
                .filter(ClusterNode::takesRoles)
                .map(node -> node.host)
                .max(Comparator.comparingLong(this::load))
                .flatMap(fullest -> on(fullest).stream()
                        .filter(role -> role.target.isEmpty() && role.isOnline)
                        .filter(role -> best(role)
                                .filter(host -> load(host) + memory(role) < load(fullest))
                                .isPresent())
                        .findFirst())
                .ifPresent(role -> role.target = best(role));
    }

    /**
     * Starts the roles of a node that has gone down, there if it is back. Returns whether all have found a node.
     */
    boolean failOver(ClusterNode node) {
        boolean isDone = true;
        for (ClusterRole role : on(node.host)) {
            boolean isStarted = role.vm().filter(vm -> vm.state.isInMemory()).isPresent();
            Optional<EmulatedHost> target = node.takesRoles() ? Optional.of(node.host) : best(role);
            if (!isStarted && role.vm().isPresent()) {
                target.ifPresent(host -> restart(role, role.vm().orElseThrow(), host));
                isDone &= target.isPresent();
            }
        }
        return isDone;
    }

    /** The cluster does not wait for the file server, because its opens close the dead host's handles. */
    private static void restart(ClusterRole role, Vm old, EmulatedHost target) {
        EmulatedHost source = role.owner;
        Stream.concat(old.files().stream(), source.chains.chains(old.diskPaths()).stream())
                .forEach(path -> source.site().fileServer().close(source.file(path)));
        source.remove(old);
        Vm vm = Copies.planned(old, target);
        vm.isPlanned = false;
        target.register(vm);
        role.owner = target;
        role.target = Optional.empty();
        role.move = Optional.empty();
        source.site().touches().note(vm, Touches.Hand.CLUSTER, "failover");
        if (role.isOnline && role.policy.priority() > 0) {
            role.hasFailed = new PowerMethods(target).startProblem(vm).isPresent();
            if (!role.hasFailed) {
                target.boot(vm);
            }
        }
    }

    /** Ends the moves to and from a running host whose cluster service stops, and turns its roles' VMs off. */
    void interrupt(EmulatedHost host) {
        cluster.roles().stream().filter(role -> role.destination() == host).forEach(EmulatedRoleMoves::abortMove);
        on(host).forEach(EmulatedRoleMoves::turnOff);
    }

    void fail(ClusterRole role) {
        turnOff(role);
        role.isOnline = false;
        role.hasFailed = true;
    }

    private static void turnOff(ClusterRole role) {
        abortMove(role);
        role.vm()
                .filter(vm -> vm.state.isInMemory())
                .ifPresent(vm -> new PowerMethods(role.owner).settle(vm, EnabledState.OFF));
    }

    private static void abortMove(ClusterRole role) {
        role.move.filter(job -> !job.isOver()).ifPresent(job -> {
            job.undo.run();
            role.owner.jobs.fail(job, List.of(MsvmError.of("", 0, "The cluster has ended the migration.")));
        });
    }

    /** Follows a role's VM, and begins or ends its move. */
    void advance(ClusterRole role) {
        ClusterNode node = cluster.node(role.owner);
        if (node.lostAt.isPresent() || role.vm().isEmpty()) {
            return;
        }
        Vm vm = role.vm().get();
        role.isOnline = vm.state.isInMemory();
        role.hasFailed &= vm.state != EnabledState.RUNNING;
        if (role.move.filter(Job::isOver).isPresent()) {
            boolean hasFailed = role.destination() != role.owner;
            if (hasFailed && node.drain == ClusterNode.Drain.UNDER_WAY) {
                node.drain = ClusterNode.Drain.FAILED;
            }
            role.move = Optional.empty();
            role.target = Optional.empty();
        } else if (role.move.isEmpty() && role.target.isPresent()) {
            EmulatedHost target = role.target.get();
            if (!cluster.node(target).takesRoles()) {
                role.target = Optional.empty();
            } else if (vm.state.isSettled() && vm.operation == 0 && hasSlot(role.owner) && hasSlot(target)) {
                role.owner.site().touches().note(vm, Touches.Hand.CLUSTER, node.isPaused ? "drain" : "move");
                role.move = Optional.of(Migration.begin(role.owner, MigrationRequest.live(vm, target)));
            }
        }
    }

    private static boolean hasSlot(EmulatedHost host) {
        return Migration.active(host) < host.settings.migration.number("MaximumActiveVirtualSystemMigration");
    }

    /** Prefers a node without a role of the same class, then a preferred owner, and then the emptiest. */
    private Optional<EmulatedHost> best(ClusterRole role) {
        List<String> preferred = role.policy.preferred();
        return cluster.nodes().stream()
                .filter(ClusterNode::takesRoles)
                .map(node -> node.host)
                .filter(host -> role.policy.allows(host) && !(cluster.enforcesAntiAffinity() && hasRival(role, host)))
                .min(Comparator.<EmulatedHost, Boolean>comparing(host -> hasRival(role, host))
                        .thenComparingInt(host -> preferred.contains(host.hostName())
                                ? preferred.indexOf(host.hostName())
                                : preferred.size())
                        .thenComparingLong(this::load));
    }

    private boolean hasRival(ClusterRole role, EmulatedHost host) {
        return cluster.roles().stream()
                .anyMatch(other -> other != role
                        && other.destination() == host
                        && !Collections.disjoint(other.policy.antiAffinity(), role.policy.antiAffinity()));
    }

    /** Returns the MiB that all VMs of a host take, once the roles have moved. */
    private long load(EmulatedHost host) {
        long load = host.shape().memoryMib() - host.freeMemory();
        for (ClusterRole role : cluster.roles()) {
            load += (role.destination() == host ? memory(role) : 0) - (role.owner == host ? memory(role) : 0);
        }
        return load;
    }

    private static long memory(ClusterRole role) {
        return role.vm().filter(vm -> vm.state.isInMemory()).map(Vm::memory).orElse(0L);
    }

    private List<ClusterRole> on(EmulatedHost host) {
        return cluster.roles().stream().filter(role -> role.owner == host).toList();
    }
}
