package io.drover.sim.scenario;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.Rack;
import io.drover.model.update.Immovable;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.shell.UpdateChecks;
import io.drover.sim.world.BadPatches;
import io.drover.sim.world.Baseboard;
import io.drover.sim.world.FileAdministration;
import io.drover.sim.world.FileFaults;
import io.drover.sim.world.GuestList;
import io.drover.sim.world.Machine;
import io.drover.sim.world.Outsider;
import io.drover.sim.world.ReplicationFault;
import io.drover.sim.world.SimDisk;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.SimWindowsCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Something that happens to a cluster: a fault, a repair, or an operator command. */
public sealed interface Act {
    /** A host loses or regains power. Power-on returns it to service, so it also plugs in the network cable. */
    record Power(NodeId node, boolean isOn) implements Act {}

    /** A host is cut off from all others, or reconnected. */
    record Network(NodeId node, boolean isUp) implements Act {}

    /** Only hosts of the same group reach each other. */
    record Partition(List<Set<NodeId>> groups) implements Act {
        public Partition {
            groups = List.copyOf(groups);
        }
    }

    /** Traffic from one host to another is dropped, or restored. */
    record Link(NodeId from, NodeId to, boolean isUp) implements Act {}

    /** A host's outgoing or incoming traffic is dropped, or restored. */
    record OneWay(NodeId node, boolean isOutgoing, boolean isUp) implements Act {}

    /** A host's link to the coordination service is cut or restored. Links between agents are unaffected. */
    record StoreLink(NodeId node, boolean isUp) implements Act {}

    /** All hosts that are plugged in reach each other. */
    record Heal() implements Act {}

    /** Something happens to an agent's process. */
    record ProcessFault(NodeId node, ProcessAct act) implements Act {}

    /** An agent freezes for a while just before it next takes the given step. */
    record FreezeBefore(NodeId node, Machine.Step step, Duration length) implements Act {}

    /** A node's next hypervisor call takes effect this much later. */
    record HangNextCall(NodeId node, Duration length) implements Act {}

    /**
     * A host takes so long to pause or turn off a guest.
     *
     * @param isSudden has no effect, because Drover is never told; older files have it
     */
    record SlowToStop(NodeId node, Duration pausing, Duration turningOff, boolean isSudden) implements Act {}

    /** A hypervisor serves only so many calls at once, each in this time. With 0 calls, it has no queue. */
    record QueueCalls(NodeId node, int callsAtOnce, Duration each) implements Act {}

    /** A watchdog process hangs between its next check of the lease and the turn-off. */
    record HangWatchdogBeforeTurnOff(NodeId node, Duration length) implements Act {}

    /** Sets how many of its guests a host's hypervisor lists when asked for all. */
    record ListGuests(NodeId node, GuestList.Extent extent) implements Act {}

    /** A host's watchdog process dies, or hangs. */
    record LoseGuard(NodeId node, boolean hangs) implements Act {}

    /** A hung watchdog process continues. */
    record ThawGuard(NodeId node) implements Act {}

    /** A host's operating system crashes, and stays so until the host is reset. Its power stays on. */
    record BlueScreen(NodeId node) implements Act {}

    /** A firewall or another machine begins or ceases to answer at a host's addresses whenever the host does not. */
    record Impostor(NodeId node, boolean answers) implements Act {}

    /** A firewall begins or ceases to keep probes from a host. The traffic of its agent passes. */
    record Firewall(NodeId node, boolean blocks) implements Act {}

    /** A host is suspended with everything on it, or wakes up. */
    record Sleep(NodeId node, boolean isAsleep) implements Act {}

    /** All servers of the coordination service stop, or start. */
    record Coordination(boolean isUp) implements Act {}

    /** One server of the coordination service stops, or starts. */
    record Server(int number, boolean isUp) implements Act {}

    /** The coordination service briefly loses its leader. */
    record LeaderChange() implements Act {}

    /** An agent's session expires. */
    record ExpireSession(NodeId node) implements Act {}

    /** A host loses or regains access to shared storage. */
    record Storage(NodeId node, boolean isUp) implements Act {}

    /** A host's way to a share changes, or only that to one VM's disk on it. */
    record Share(NodeId node, String name, Optional<VmId> vm, SimShares.Way state) implements Act {}

    /** Writes to a host's local disk take this much longer. Zero restores normal speed. */
    record SlowDisk(NodeId node, Duration length) implements Act {}

    /** A hypervisor's answers to polls are this old when they arrive. Zero restores normal speed. */
    record SlowPolls(NodeId node, Duration length) implements Act {}

    /** A host's data folder freezes, fails or is repaired. */
    record DataFolder(NodeId node, SimDisk.State state) implements Act {}

    /** A host is unplugged from the second network, or plugged in. */
    record SecondNetwork(NodeId node, boolean isUp) implements Act {}

    /** A node's certificate expires by its peers' clocks, or is valid again. Then only its renewals are accepted. */
    record Certificate(NodeId node, boolean isValid) implements Act {}

    /** A node's renewals are lost while everything else reaches the others, or they get through again. */
    record Renewals(NodeId node, boolean isUp) implements Act {}

    /** A host's local disk is replaced by an empty one while no agent is running. */
    record WipeDisk(NodeId node) implements Act {}

    /** A host is reinstalled and boots with an empty disk. */
    record Reinstall(NodeId node) implements Act {}

    /** A second agent starts on another node's host, with this node's configuration and its own data directory. */
    record Namesake(NodeId node, NodeId on) implements Act {}

    /**
     * A newer version rewrites a VM's record, or all operation records, in a format that only it or every version can
     * read.
     */
    record Rewritten(Optional<VmId> vm, boolean isReadable) implements Act {}

    /** A fencing device changes its behaviour. */
    record Device(NodeId node, Baseboard.Mood mood) implements Act {}

    /** A host's clock changes its rate. */
    record ClockDrift(NodeId node, int ppm) implements Act {}

    /** A guest crashes. */
    record GuestCrash(VmId vm) implements Act {}

    /** A guest's system hangs, until it is started anew. */
    record GuestHang(VmId vm) implements Act {}

    /** A guest works on as one without a guest agent or integration services. */
    record NoHeartbeat(VmId vm) implements Act {}

    /** A host's probe called "hardware" reaches a level. */
    record Probe(NodeId node, HealthLevel level) implements Act {}

    /** A guest is shut down from inside. */
    record GuestShutdown(VmId vm) implements Act {}

    /**
     * From now on, the file server keeps the files of a host with registrations open for so long after its death.
     *
     * @param closes whether it closes them when an agent asks
     * @param reopens whether a running guest opens its files again at once, or runs on without them
     */
    record FileServer(Duration keeps, boolean closes, boolean reopens) implements Act {
        public FileServer(Duration keeps, boolean closes) {
            this(keeps, closes, false);
        }
    }

    /**
     * A fault strikes an agent in the middle of its work on a VM's files.
     *
     * @param node empty for whichever agent does that work
     * @param after how many file operations pass first
     */
    record FileFault(VmId vm, Optional<NodeId> node, int after, FileFaults.Kind kind, Duration length) implements Act {}

    /** An administrator or a backup program changes a VM's files. */
    record Administer(VmId vm, FileAdministration.Task task) implements Act {}

    /** Something that is done to a VM in the hypervisor, without Drover. */
    sealed interface Outside extends Act {
        VmId vm();
    }

    /** Somebody starts, turns off, pauses or saves a VM. */
    record Press(VmId vm, Outsider.Button button) implements Outside {}

    /** Somebody moves a VM. */
    record MoveByHand(VmId vm, NodeId to) implements Outside {}

    /** Somebody changes a running VM's memory, in bytes. */
    record Resize(VmId vm, long memory) implements Outside {}

    /** A VM is backed up for a while, running or saved. */
    record Backup(VmId vm, Duration length, boolean saves) implements Outside {}

    /** Somebody registers a replica or a restored backup of a VM on another host. */
    record Copy(VmId vm, NodeId node, boolean isReplica) implements Outside {}

    /** Somebody starts such a copy, or turns it off. */
    record RunCopy(VmId vm, NodeId node, boolean isOn) implements Outside {}

    /** Somebody deletes such a copy. */
    record RemoveCopy(VmId vm, NodeId node) implements Outside {}

    /** Somebody gives a VM a disk of its host, or takes that away. */
    record PassThrough(VmId vm, boolean isAttached) implements Outside {}

    /** Somebody gives a VM a device of its host (DDA), with which it cannot be saved. */
    record AssignDevice(VmId vm) implements Outside {}

    /** Somebody turns off the old copy of a VM that has failed over to its replica, and reverses replication. */
    record ReverseReplication(VmId vm) implements Outside {}

    /** Somebody cancels a planned failover and runs the old copy for some seconds, while the VM's new host is off. */
    record RunOldCopy(VmId vm) implements Outside {}

    /** A fault of a VM's replication begins or ends. */
    record DisturbReplication(VmId vm, ReplicationFault fault, boolean isPresent) implements Outside {}

    /** Somebody gives a VM another name in its hypervisor. */
    record Rename(VmId vm) implements Outside {}

    /** Somebody starts another VM beside this one, with the same name. */
    record NameAlike(VmId vm) implements Outside {}

    /** Somebody starts a VM that is not in the cluster. */
    record Bystander(NodeId node) implements Act {}

    /** Migrations that are not Drover's take all of a host's slots for a while. */
    record OtherMoves(NodeId node, Duration length) implements Act {}

    /** From now on a guest works this long on a shutdown, as if it installed updates. */
    record SlowShutdown(VmId vm, Duration length) implements Act {}

    /** From now on a VM's migrations advance steadily, and take this long. */
    record SlowMigration(VmId vm, Duration length) implements Act {}

    /** A host shuts down cleanly and stays off. */
    record Shutdown(NodeId node) implements Act {}

    /** A host shuts down cleanly and boots again. */
    record Reboot(NodeId node) implements Act {}

    /**
     * A process begins a rolling update, or takes over one that has hosts left.
     *
     * @param reboots with {@code ON_REQUEST}, every update asks for one
     * @param failsOn the hosts on which the command fails
     * @param killedAfter how long the process lives at most
     */
    record RollingUpdate(
            Immovable immovable,
            RollingUpdateTerms.Reboots reboots,
            Duration limit,
            int maxFailures,
            List<NodeId> failsOn,
            Optional<Duration> killedAfter)
            implements Act {}

    /**
     * Every host gets an update that needs a reboot, and the cluster is asked to lead the run.
     *
     * @param failsOn the hosts on which the update fails
     * @param until its end time, from now
     */
    record StartMaintenance(
            Immovable immovable, Duration limit, int maxFailures, List<NodeId> failsOn, Optional<Duration> until)
            implements Act {
        /** Creates one without an end time. */
        public StartMaintenance(Immovable immovable, Duration limit, int maxFailures, List<NodeId> failsOn) {
            this(immovable, limit, maxFailures, failsOn, Optional.empty());
        }
    }

    /** From now on, an update takes this long, and a host that a rolling update reboots stays off this long. */
    record UpdateTimes(Duration update, Duration reboot) implements Act {}

    /** From now on, every update that succeeds breaks its host. */
    record BadPatch(BadPatches.Effect effect) implements Act {}

    /** From now on, this is what a host's check for updates does. */
    record UpdateCheck(NodeId node, UpdateChecks.Finding finds) implements Act {}

    /** From now on, no test VM starts on a host, although its own VMs do. */
    record BreakTestVm(NodeId node) implements Act {}

    /** Something that happens in the Windows cluster: one of {@link WindowsActs}. */
    non-sealed interface InWindows extends Act {
        void happenIn(SimWindowsCluster windows);
    }

    /** Ends the rolling update. */
    record CancelMaintenance() implements Act {}

    /** Everything that was broken works again, and everything is switched on. */
    record RepairAll() implements Act {}

    /**
     * Triggers acts once, as soon as the cluster reaches a point.
     *
     * @param then the acts, timed from that point
     */
    record Ambush(Point point, List<Scenario.Moment> then) implements Act {
        public Ambush {
            then = List.copyOf(then);
        }
    }

    /** The cluster events that can trigger an ambush. */
    enum Point {
        /** Fencing of a node has started. */
        FENCING,
        /** A node is fenced. */
        FENCED,
        /** A VM is assigned to a node that has not claimed it yet. */
        ASSIGNED,
        /** A VM is migrating. */
        MIGRATING,
        /** The set of voters has changed. */
        VOTERS,
        /** A new coordinator has taken over. */
        EPOCH,
        /** A guest has been paused. */
        PAUSED,
        /** A guest has arrived but is not running yet. */
        ARRIVED,
        /** A guest has started running. */
        EXECUTES,
        /** A rolling update has started a host's update command. */
        UPDATING,
        /** A rolling update has started a host's reboot command. */
        REBOOTING,
        /** A failover to replicas has been accepted. */
        REPLICA_REQUESTED,
        /** A VM's record names its replica. */
        REPLICA_CHOSEN,
        /** Hyper-V has begun to fail over to a replica. */
        FAILING_OVER,
        /** Hyper-V has failed over to a replica. */
        FAILED_OVER,
        /** The checks for a planned failover have begun. */
        CHECKING,
        /** A guest is to shut down for a planned failover. */
        SYNCHRONIZING,
        /** A primary has begun to send its last changes. */
        PREPARING,
        /** Those have arrived. */
        PREPARED,
        /** A primary can start again. */
        PREPARATION_CANCELLED,
        /** An old copy has become a replica, and the reversal goes on. */
        REVERSING,
        /** Replication is reversed. */
        REVERSED,
        /** A test copy of a replica exists. */
        TEST_CREATED,
        /** A test copy runs. */
        TEST_STARTED,
        /** A test copy is gone. */
        TEST_REMOVED,
        /** A role's stop is stored. */
        ROLE_STOPPING,
        /** That role has been seen off. */
        ROLE_OFF,
        /** That role is to be brought online. */
        ROLE_STARTING,
        /** Windows has taken that role over again. */
        ROLE_BACK
    }

    /** An operator's command. */
    sealed interface Command extends Act {}

    /** Pause a node and empty it. */
    record Drain(
            NodeId node,
            Optional<NodeId> to,
            Optional<Duration> deadline,
            boolean force,
            Immovable immovable,
            boolean preferPlannedFailover)
            implements Command {
        /** Creates a drain in which {@code immovable} goes before planned failovers. */
        public Drain(
                NodeId node, Optional<NodeId> to, Optional<Duration> deadline, boolean force, Immovable immovable) {
            this(node, to, deadline, force, immovable, false);
        }
    }

    /** Return a node to service. */
    record Resume(NodeId node, FailbackMode failback) implements Command {}

    /** Empty a node. */
    record Evacuate(NodeId node) implements Command {}

    /** Prove that a node runs nothing. */
    record Fence(NodeId node) implements Command {}

    /** Confirm that a node has been checked and runs nothing. */
    record ConfirmDead(NodeId node, boolean force) implements Command {}

    /**
     * Switch the silent hosts off and force the quorum, if the cluster has lost it.
     *
     * @param node where the command runs. Its server need not be a member, and the silent ones keep the old ensemble
     */
    record ForceQuorum(Optional<NodeId> node) implements Command {
        public ForceQuorum() {
            this(Optional.empty());
        }
    }

    /** End a quarantine. */
    record ClearQuarantine(NodeId node) implements Command {}

    /** Clears a node's hardware faults. */
    record ClearFaults(NodeId node) implements Command {}

    /** Choose the copy of a VM that a node has. */
    record Keep(VmId vm, NodeId node) implements Command {}

    /** Dismiss a host's missed update. */
    record DismissMissedUpdate(NodeId node) implements Command {}

    /** Add or remove a voter. */
    record Vote(NodeId node, boolean isVoter, boolean force) implements Command {}

    /** Change the cluster's settings, given as text by name. */
    record Configure(SortedMap<String, String> values) implements Command {}

    /** Shut all VMs down until the hosts have restarted. */
    record StopCluster(Optional<Duration> deadline) implements Command {}

    /** Grant wishes, and even out the nodes' memory use. */
    record Balance() implements Command {}

    /** Add a rule, or replace the one of its name. */
    record AddRule(AffinityRule rule) implements Command {}

    /** Remove a rule. */
    record RemoveRule(String name) implements Command {}

    /** Add a rack, or replace the one of its name. */
    record SetRack(Rack rack) implements Command {}

    /** Remove a rack. */
    record RemoveRack(String name) implements Command {}

    /** Raise the feature level. */
    record CommitUpgrade() implements Command {}

    /** Cancel an operation. The first coordinator numbers them 1-1, 1-2 and so on. */
    record CancelOperation(String id) implements Command {}

    /** Forget a node that is gone and owns nothing. */
    record RemoveNode(NodeId node, boolean force) implements Command {}

    /** Fail these VMs, or those of a node, over to their replicas. */
    record FailOverReplicas(List<VmId> vms, Optional<NodeId> node) implements Command {}

    /** Test the replicas of these VMs, or of a node's VMs. */
    record TestReplicas(List<VmId> vms, Optional<NodeId> node) implements Command {}

    /** Start a VM. */
    record Start(VmId vm) implements Command {}

    /** Stop a VM. */
    record Stop(VmId vm, boolean turnOff) implements Command {}

    /** Shut a VM down and start it again. */
    record RestartVm(VmId vm) implements Command {}

    /** Move a VM. Without a kind, the cluster chooses it as for the command line. */
    record Migrate(VmId vm, Optional<NodeId> to, Optional<MoveKind> kind, StoragePlan storage) implements Command {
        /** Creates a move that leaves the files in place. */
        public Migrate(VmId vm, Optional<NodeId> to, MoveKind kind) {
            this(vm, to, Optional.of(kind), StoragePlan.NONE);
        }
    }

    /** Cancel the move of a VM. */
    record Cancel(VmId vm) implements Command {}

    /** Make a VM clustered. */
    record Add(VmSpec spec, Optional<NodeId> node, boolean isRunning, boolean isConfirmedOff) implements Command {}

    /** Forget a VM. */
    record Remove(VmId vm) implements Command {}

    /** Change a VM's settings, given as text by name. */
    record SetVm(VmId vm, SortedMap<String, String> values) implements Command {}

    /** Re-enable automatic actions. */
    record Arm() implements Command {}

    /** Disable automatic actions. */
    record Disarm(Optional<Duration> length, String reason, Optional<Duration> tolerate) implements Command {
        /** Leaves the lease as it is. */
        public Disarm(Optional<Duration> length, String reason) {
            this(length, reason, Optional.empty());
        }
    }

    /** What happens to a process. */
    enum ProcessAct {
        /** The process dies. */
        KILL,
        /** The process freezes. */
        FREEZE,
        /** The process resumes. */
        THAW,
        /** The process dies and starts again. */
        RESTART,
        /** The process is asked to stop and may clean up first. */
        STOP
    }
}
