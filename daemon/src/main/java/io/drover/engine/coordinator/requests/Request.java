package io.drover.engine.coordinator.requests;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.TerminalRun;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** An operator's request to the coordinator. */
public sealed interface Request {
    Context context();

    /**
     * The fields common to all requests.
     *
     * @param actor the requesting account
     * @param reason empty if not given
     * @param dryRun report what would happen without changing anything
     * @param requestId the same for all retries of a request; if empty, every call is a new request
     */
    record Context(String actor, String reason, boolean dryRun, String requestId) {}

    /** Pause a node and move its VMs away. */
    record Drain(
            Context context,
            NodeId node,
            Optional<NodeId> target,
            Optional<Duration> deadline,
            DrainPolicy policy,
            Asker asker)
            implements Request {
        /** Who wants the node empty. */
        public enum Asker {
            ADMINISTRATOR,
            /** A rolling update, in the host's turn. */
            UPDATE,
            /** A rolling update that wants to know whether the host's turn is worth beginning. */
            UPDATE_AHEAD
        }

        /** An administrator's drain. */
        public Drain(
                Context context,
                NodeId node,
                Optional<NodeId> target,
                Optional<Duration> deadline,
                DrainPolicy policy) {
            this(context, node, target, deadline, policy, Asker.ADMINISTRATOR);
        }

        public Drain forUpdate() {
            return new Drain(context, node, target, deadline, policy, Asker.UPDATE);
        }

        public boolean isForUpdate() {
            return asker != Asker.ADMINISTRATOR;
        }
    }

    /** Return a node to service. */
    record Resume(Context context, NodeId node, FailbackMode failback) implements Request {}

    /** Move as many of a node's VMs as fit on other nodes, without pausing it. */
    record Evacuate(Context context, NodeId node) implements Request {}

    /**
     * Shut all VMs down until the hosts have restarted.
     *
     * @param deadline by when all are to be off, even if not in order
     */
    record StopCluster(Context context, Optional<Duration> deadline) implements Request {}

    /** Move VMs to where they would rather be, and even out the nodes' memory use. */
    record Balance(Context context) implements Request {}

    /**
     * Add a VM to the cluster.
     *
     * @param node where to start it; if empty, placement chooses
     * @param desired whether it should run
     * @param isConfirmedOff the requester has verified that no unreachable host is running it
     */
    record AddVm(Context context, VmSpec spec, Optional<NodeId> node, DesiredState desired, boolean isConfirmedOff)
            implements Request {
        /** Creates a request without confirming that the VM is off. */
        public AddVm(Context context, VmSpec spec, Optional<NodeId> node, DesiredState desired) {
            this(context, spec, node, desired, false);
        }
    }

    /** Remove a VM from the cluster and leave its guest as it is. */
    record RemoveVm(Context context, VmId vm) implements Request {}

    /** Start a VM. */
    record StartVm(Context context, VmId vm) implements Request {}

    /** Stop a VM. */
    record StopVm(Context context, VmId vm, boolean turnOff) implements Request {}

    /** Shuts a running VM down and starts it again. */
    record RestartVm(Context context, VmId vm) implements Request {}

    /** Chooses the copy on a node over the VM's other copies. */
    record KeepVm(Context context, VmId vm, NodeId node) implements Request {}

    /**
     * Fail VMs over to their Hyper-V replicas, or only test those. It names either VMs or a node.
     *
     * @param node stands for its VMs
     */
    record FailOverReplicas(Context context, List<VmId> vms, Optional<NodeId> node, boolean isTest) implements Request {
        public FailOverReplicas {
            vms = List.copyOf(vms);
            if (vms.isEmpty() == node.isEmpty()) {
                throw new IllegalArgumentException(
                        "replicas: " + (vms.isEmpty() ? "nothing is" : "both VMs and a node are")
                                + " named (expected: either VMs or a node)");
            }
        }
    }

    /**
     * Move a VM and the VMs that must stay with it.
     *
     * @param target if empty, placement chooses; with {@code storage}, empty means the current node
     * @param isKindGiven false if nobody has asked for this kind; a move to the replica's host then is a planned failover
     * @param storage where its files go; the files of accompanying VMs do not move
     */
    record MigrateVm(
            Context context, VmId vm, Optional<NodeId> target, MoveKind kind, boolean isKindGiven, StoragePlan storage)
            implements Request {
        /** Creates a move of exactly this kind. */
        public MigrateVm(Context context, VmId vm, Optional<NodeId> target, MoveKind kind, StoragePlan storage) {
            this(context, vm, target, kind, true, storage);
        }

        /** Creates a move that leaves the files in place. */
        public MigrateVm(Context context, VmId vm, Optional<NodeId> target, MoveKind kind) {
            this(context, vm, target, kind, StoragePlan.NONE);
        }

        /** Creates a live migration. */
        public MigrateVm(Context context, VmId vm, Optional<NodeId> target) {
            this(context, vm, target, MoveKind.LIVE);
        }
    }

    /**
     * Change a VM's settings.
     *
     * @param values keyed by setting name; see {@link io.drover.model.vm.VmSpec#SETTINGS}
     */
    record SetVm(Context context, VmId vm, SortedMap<String, String> values) implements Request {
        public SetVm {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }
    }

    /**
     * Change the cluster settings.
     *
     * @param change derives the new settings from the current ones; throws {@link IllegalArgumentException} if they are
     *     invalid
     * @param what describes the change
     * @param remedy what helps if the change is invalid
     */
    record Configure(Context context, UnaryOperator<ClusterSettings> change, String what, Remedy remedy)
            implements Request {
        /** Creates a change of named settings. */
        public Configure(Context context, UnaryOperator<ClusterSettings> change, String what) {
            this(context, change, what, Remedy.of(ActionKind.SHOW_SETTINGS));
        }
    }

    /**
     * Store the progress of a rolling update.
     *
     * @param next its revision must follow the stored one
     */
    record SetRollingUpdate(Context context, RollingUpdate next) implements Request {}

    /** Tell, without storing anything, which of these hosts would stay unproven in a run from a terminal. */
    record TryTerminalRun(Context context, RollingUpdate next, DrainPolicy policy) implements Request {}

    /**
     * Note that the terminal which runs the commands of the rolling update lives.
     *
     * @param terminal its terms, and what it says about the commands; empty from release 0.8.0, which leads by itself
     */
    record RunnerLives(Context context, String runner, Optional<TerminalRun> terminal) implements Request {}

    /** Note what the rolling update of this runner waits for, or why it stops. */
    record NoteRollingUpdate(Context context, String runner, String note) implements Request {}

    /** Ask a terminal to run one of its commands for a host. */
    record OfferCommand(Context context, String runner, NodeId node, RollingUpdateTask task) implements Request {}

    /** Tell a terminal that its rolling update has stopped. */
    record EndTerminalRun(Context context, String runner, Ending ending) implements Request {}

    /**
     * Have the cluster lead a rolling update. What is empty is taken from the settings.
     *
     * @param nodes empty for all hosts that are up
     * @param at empty for now
     */
    record StartRollingUpdate(
            Context context,
            List<NodeId> nodes,
            Optional<Instant> at,
            Optional<Instant> until,
            Optional<Immovable> immovable,
            Optional<Boolean> leaveOthers,
            int maxFailures,
            Optional<Duration> limit,
            Optional<Boolean> preferPlannedFailover)
            implements Request {
        /** Creates a request that leaves the precedence of planned failovers to the settings. */
        public StartRollingUpdate(
                Context context,
                List<NodeId> nodes,
                Optional<Instant> at,
                Optional<Instant> until,
                Optional<Immovable> immovable,
                Optional<Boolean> leaveOthers,
                int maxFailures,
                Optional<Duration> limit) {
            this(context, nodes, at, until, immovable, leaveOthers, maxFailures, limit, Optional.empty());
        }
    }

    /** Have the cluster go on with a rolling update; with {@code force}, also if a process may still lead it. */
    record ResumeRollingUpdate(Context context, boolean force) implements Request {}

    /** Stop reporting the missed updates of these hosts, or of all if none is named. */
    record DismissMissedUpdates(Context context, List<NodeId> nodes) implements Request {}

    /** Raise the feature level to the newest, if all nodes know it. */
    record CommitUpgrade(Context context) implements Request {}

    /** Turn automatic action back on. */
    record ResumeFailover(Context context) implements Request {}

    /** Turn automatic action off until the cluster is armed, or for the given time. */
    record SuspendFailover(Context context, Optional<Duration> length, Optional<Duration> toleratedInterruption)
            implements Request {
        /** Leaves the lease as it is. */
        public SuspendFailover(Context context, Optional<Duration> length) {
            this(context, length, Optional.empty());
        }
    }

    /** Cancel a VM's move in progress. */
    record CancelVm(Context context, VmId vm) implements Request {}

    /** Cancel an operation. */
    record CancelOperation(Context context, OperationId operation) implements Request {}

    /** Fence a node, whatever its apparent state, and fail its VMs over. */
    record Fence(Context context, NodeId node) implements Request {}

    /** Confirm that a node runs nothing, so its VMs fail over immediately. Requires a reason. */
    record ConfirmDead(Context context, NodeId node, boolean force) implements Request {}

    /** End a node's quarantine. */
    record ClearQuarantine(Context context, NodeId node) implements Request {}

    /** Clear a node's hardware faults. */
    record ClearFaults(Context context, NodeId node) implements Request {}

    /** Remove a node that is gone and owns no VMs; with {@code force}, even if unmanaged guests may run there. */
    record RemoveNode(Context context, NodeId node, boolean force) implements Request {}

    /** Make a node a voter. */
    record AddVoter(Context context, NodeId node) implements Request {}

    /** Remove a node from the voters. */
    record RemoveVoter(Context context, NodeId node, boolean force) implements Request {}

    /**
     * Make the nodes that report go on alone. Requires a reason.
     *
     * @param formerServers the nodes that ran the ZooKeeper servers, if the ensemble was forced first
     */
    record ForceQuorum(Context context, SortedSet<NodeId> formerServers) implements Request {
        public ForceQuorum {
            formerServers = Collections.unmodifiableSortedSet(new TreeSet<>(formerServers));
        }
    }
}
