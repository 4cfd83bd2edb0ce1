package io.drover.sim.hyperv.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A VM that a Windows cluster manages. Not thread-safe. */
final class ClusterRole {
    /** The values of its group's State. */
    enum State {
        ONLINE(0),
        OFFLINE(1),
        FAILED(2),
        PENDING(4);

        final long code;

        State(long code) {
            this.code = code;
        }
    }

    /**
     * A disk resource of the cluster.
     *
     * @param drive such as {@code E:}; empty for a disk that is passed through to the VM
     */
    record Disk(String name, Optional<String> drive) {}

    final String name;
    final String vmId;
    /** The ID of its group. */
    final String id = VmForms.newGuid().toLowerCase(Locale.ROOT);

    final RolePolicy policy;
    /** The cluster's disks that are in its group. */
    final List<Disk> disks = new ArrayList<>();

    EmulatedHost owner;

    EmulatedCluster.MoveType moveType = EmulatedCluster.MoveType.BY_PRIORITY;

    /** Whether a drain has saved or stopped its VM, and has yet to start that VM again. */
    boolean isStoppedToMove;

    /** Whether its VM was running when its owner was last alive. */
    boolean isOnline;

    /** Whether its VM has failed or could not start, and has not run since. */
    boolean hasFailed;

    /** What the cluster does to take its VM offline: 0 turn off, 1 save, 2 shut down, 3 force a shutdown. */
    long offlineAction = 1;

    /** Whether its ShutdownAction makes a stop that the cluster has not ordered a failure. */
    boolean failsOnShutdown;

    /** Whether the cluster has ordered its VM to stop, which has yet to do so. */
    boolean isTakenOffline;

    /** Where it is queued to move, or is moving. */
    Optional<EmulatedHost> target = Optional.empty();

    Optional<Job> move = Optional.empty();

    /** The nodes to which the present drain has failed to move it. */
    final List<EmulatedHost> refusedBy = new ArrayList<>();

    /** The node whose drain has moved it away, until that node is resumed. */
    Optional<EmulatedHost> drainedFrom = Optional.empty();

    ClusterRole(String name, String vmId, RolePolicy policy, EmulatedHost owner) {
        this.name = name;
        this.vmId = vmId;
        this.policy = policy;
        this.owner = owner;
    }

    Optional<Vm> vm() {
        return owner.vm(vmId);
    }

    void arriveAt(EmulatedHost host) {
        owner = host;
        refusedBy.clear();
    }

    State state() {
        if (move.isPresent() || isStoppedToMove || isTakenOffline) {
            return State.PENDING;
        }
        if (hasFailed) {
            return State.FAILED;
        }
        return isOnline ? State.ONLINE : State.OFFLINE;
    }

    /** Returns where it will be once its move has ended. */
    EmulatedHost destination() {
        return target.orElse(owner);
    }
}
