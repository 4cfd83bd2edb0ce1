package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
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

    /**
     * Queues the moves of a node that is being drained, and ends the drain when none is left. A role whose move has
     * failed tries its other possible owners.
     */
    void drain(ClusterNode node) {
        List<ClusterRole> left = on(node.host);
        for (ClusterRole role : left) {
            if (role.target.isEmpty()) {
                role.target = ranked(role).stream()
                        .filter(host -> host != node.host && !role.refusedBy.contains(host))
                        .findFirst();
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
            if (!isStarted && role.vm().isPresent()) {
                isDone &= restartOnOneOf(node.takesRoles() ? List.of(node.host) : ranked(role), role);
            }
        }
        return isDone;
    }

    /**
     * Tries hosts in turn until a role runs. A role that starts nowhere is left failed on the last host that could load
     * its configuration. Returns false if there is no such host.
     */
    private static boolean restartOnOneOf(List<EmulatedHost> hosts, ClusterRole role) {
        List<EmulatedHost> able =
                hosts.stream().filter(host -> canLoad(host, role)).toList();
        for (EmulatedHost host : able) {
            restart(role, role.vm().orElseThrow(), host);
            if (!role.hasFailed || !role.isOnline) {
                break;
            }
        }
        role.hasFailed |= able.isEmpty() && !hosts.isEmpty();
        return !able.isEmpty();
    }

    /** Returns whether the resource of a role's configuration comes online on a host. */
    private static boolean canLoad(EmulatedHost host, ClusterRole role) {
        Vm vm = role.vm().orElseThrow();
        return host == role.owner
                || (!host.has(Misbehaviour.STORAGE_GONE)
                        && host.vm(vm.id()).isEmpty()
                        && host.file(vm.configuration()).equals(role.owner.file(vm.configuration()))
                        && host.site()
                                .cluster()
                                .storage()
                                .accessProblem(host, vm)
                                .isEmpty()
                        && Fittings.versionProblem(host, vm).isEmpty());
    }

    /** Gives a role whose VM is off to its target at once. That host only loads the configuration, and nothing migrates. */
    static void handOver(ClusterRole role) {
        role.vm()
                .filter(vm -> vm.state == EnabledState.OFF && canLoad(role.destination(), role))
                .ifPresent(vm -> restart(role, vm, role.destination()));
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
        role.arriveAt(target);
        role.target = Optional.empty();
        role.move = Optional.empty();
        role.isStoppedToMove = false;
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
        role.isStoppedToMove = false;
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
        if (role.failsOnShutdown
                && role.isOnline
                && !role.isTakenOffline
                && !role.isStoppedToMove
                && vm.state == EnabledState.OFF) {
            RolePowerMethods.start(role, vm);
        }
        role.isTakenOffline &= vm.isShuttingDown || !vm.state.isSettled();
        role.isOnline = vm.state.isInMemory() || role.isStoppedToMove;
        role.hasFailed &= vm.state != EnabledState.RUNNING;
        if (role.move.filter(Job::isOver).isPresent()) {
            boolean hasFailed = role.destination() != role.owner;
            if (hasFailed && node.drain == ClusterNode.Drain.UNDER_WAY) {
                role.refusedBy.add(role.destination());
            }
            role.move = Optional.empty();
            role.target = Optional.empty();
        } else if (role.move.isEmpty() && role.target.isPresent()) {
            EmulatedHost target = role.target.get();
            if (!cluster.node(target).takesRoles()) {
                role.target = Optional.empty();
            } else if (vm.state.isSettled() && vm.operation == 0 && hasSlot(role.owner) && hasSlot(target)) {
                role.owner.site().touches().note(vm, Touches.Hand.CLUSTER, node.isPaused ? "drain" : "move");
                begin(role, vm, target);
            }
        }
        if (role.isStoppedToMove && role.target.isEmpty() && vm.state.isSettled()) {
            role.isStoppedToMove = false;
            var _ = new PowerMethods(role.owner).request(vm, EnabledState.RUNNING.enabledState());
        }
    }

    /** Begins to migrate a role's VM, or first to stop that VM if the drain does not move it live. */
    private void begin(ClusterRole role, Vm vm, EmulatedHost target) {
        Optional<EnabledState> stop = stateForMove(role).filter(_ -> vm.state.isInMemory());
        if (stop.isEmpty()) {
            role.move = Optional.of(Migration.begin(role.owner, MigrationRequest.live(vm, target)));
            return;
        }
        var _ = new PowerMethods(role.owner).request(vm, stop.get().enabledState());
        role.isStoppedToMove = !vm.state.isSettled();
        if (!role.isStoppedToMove) {
            role.target = Optional.empty();
            role.refusedBy.add(target);
        }
    }

    /** Returns the state in which a role's VM moves; empty for a live move. */
    private Optional<EnabledState> stateForMove(ClusterRole role) {
        if (!role.drainedFrom.equals(Optional.of(role.owner))) {
            return Optional.empty();
        }
        return switch (role.moveType) {
            case LIVE -> Optional.empty();
            case BY_PRIORITY ->
                Optional.of(EnabledState.SAVED).filter(_ -> role.policy.priority() < cluster.moveThreshold());
            case SAVE -> Optional.of(EnabledState.SAVED);
            case TURN_OFF, SHUT_DOWN, FORCE_SHUT_DOWN -> Optional.of(EnabledState.OFF);
        };
    }

    private static boolean hasSlot(EmulatedHost host) {
        return Migration.active(host) < host.settings.migration.number("MaximumActiveVirtualSystemMigration");
    }

    private Optional<EmulatedHost> best(ClusterRole role) {
        return ranked(role).stream().findFirst();
    }

    /**
     * Returns the nodes that may take a role: first those without a role of the same class, then the preferred owners,
     * and then those with the most free memory.
     */
    private List<EmulatedHost> ranked(ClusterRole role) {
        List<String> preferred = role.policy.preferred();
        return cluster.nodes().stream()
                .filter(ClusterNode::takesRoles)
                .map(node -> node.host)
                .filter(host -> role.policy.allows(host) && !(cluster.enforcesAntiAffinity() && hasRival(role, host)))
                .sorted(Comparator.<EmulatedHost, Boolean>comparing(host -> hasRival(role, host))
                        .thenComparingInt(host -> preferred.contains(host.hostName())
                                ? preferred.indexOf(host.hostName())
                                : preferred.size())
                        .thenComparingLong(host -> load(host) - host.shape().memoryMib()))
                .toList();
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

    /** Returns the roles of a host, those of the highest priority first. */
    private List<ClusterRole> on(EmulatedHost host) {
        return cluster.roles().stream()
                .filter(role -> role.owner == host)
                .sorted(Comparator.comparingLong(role -> -role.policy.priority()))
                .toList();
    }
}
