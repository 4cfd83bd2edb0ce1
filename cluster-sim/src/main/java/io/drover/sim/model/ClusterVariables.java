package io.drover.sim.model;

import io.drover.sim.model.Variable.Dimension;
import java.util.Set;

/**
 * The model's variables: three nodes, their voters, the records and the coordinators.
 *
 * <p>There are no growing counters. Incarnations, versions, epochs and attempts are only ever compared for equality
 * with their current value, so a copy is stored as one bit: whether it is still current. A rule that changes the
 * original clears those bits. The number of joins, writes, elections and migrations is therefore unbounded.
 */
final class ClusterVariables {
    static final int NODES = 3;

    /** The stored state of a node. */
    enum Fencing {
        CLEAR,
        FENCING,
        FENCED
    }

    /** The stored state of a VM. */
    enum Phase {
        ASSIGNED,
        PLACED,
        MIGRATING
    }

    /** The state of a host's copy of a VM. */
    enum Guest {
        NONE,
        RUNNING,
        /** Paused on lease expiry; can be resumed. */
        PAUSED,
        /** Resumed by its hypervisor, whatever the lease says. */
        WOKEN,
        /** Paused at the source to finish the copy. The hypervisor may resume it on its own. */
        SWITCHING,
        /** Paused at the source; the copy at the target is complete. */
        DEPARTED,
        INCOMING,
        /** Complete at the target, but not running. */
        ARRIVED
    }

    /** An action that an agent has checked it may take and is about to take. */
    enum Plan {
        NOTHING,
        START,
        RESUME,
        /** Mutant only: overwrite the record. */
        ADOPT
    }

    /** How far a process has come with turning a guest off for the lease. */
    enum TurnOff {
        NONE,
        DECIDED,
        SENT
    }

    /** The source's session of a migration. */
    enum Source {
        NONE,
        NEW,
        SENDING,
        HANDED_OVER,
        TAKING_BACK,
        /** The agent that ran the session has died. */
        LOST
    }

    /** The target's session. */
    enum Target {
        NONE,
        NEW,
        RECEIVING,
        /** Has received the hand-over. */
        ENTITLED,
        GAVE_UP,
        LOST
    }

    /** What the target has noted in the record of the attempt. */
    enum Note {
        NONE,
        /** The target destroyed a copy that never ran, so the source may resume its own. */
        UNTOUCHED,
        /** The target has no copy and does not know if it had one, so the source may only restart the guest. */
        NOTHING
    }

    /** The stream between source and target. */
    enum Stream {
        CLOSED,
        OPEN,
        HAND_OVER_UNDER_WAY,
        TARGET_FAILED_UNDER_WAY
    }

    /** A coordinator's in-flight write. */
    enum Write {
        NONE,
        FENCING,
        FENCED,
        ASSIGN,
        MIGRATE,
        NOTE
    }

    final ModelSetting setting;
    private final Set<Mutant> mutants;
    final StateLayout layout = new StateLayout();
    final Dimension node = new Dimension("node", NODES);
    final Dimension leased;
    final Dimension voter;
    final Dimension vm;
    final Dimension coordinator;

    // ---- hosts and agents
    /** The host has power. */
    final Flag on;
    /** The agent is running. */
    final Flag up;
    /** The agent has joined as the current incarnation in the node's record. */
    final Flag joined;
    /** Ticks left on the lease that the guests run under (the watchdog process's deadline), then on the kill time. */
    final Count lease;

    /** Agent and watchdog process have both died, and their successors have not caught up with the deadline. */
    final Flag unguarded;

    /** No node's probe reaches the host. */
    final Flag unreachable;

    /** The host's fencing device does not answer, or there is none. */
    final Flag deviceSilent;

    // ---- promises
    /** Voter's view: ticks left on its last promise to a node. */
    final Count promise;
    /** On the voter's disk: it makes no more promises to a node's current incarnation. */
    final Flag revoked;
    /** Node's view, for its current incarnation: ticks left on a voter's promise. */
    final Count hold;
    /** Ticks since an in-flight request was sent. */
    final Count request;
    /** For an in-flight answer, ticks since its request was sent. */
    final Count answer;

    // ---- records
    final EnumVariable<Fencing> fencing;
    final EnumVariable<Phase> phase;
    /** The VM's owner, and the source of its migration. */
    final Count owner;
    /** The record names the owner's current incarnation. */
    final Flag current;

    /** The record says that the owner's lease need not cover the guest. */
    final Flag unleased;

    final Count target;
    final EnumVariable<Note> note;
    /** The source of the last migration, if it failed and the source may resume its copy. */
    final Count failedFrom;
    /** The voter set in force, and whether a majority of the previous set knows it. */
    final Count set;

    final Flag setKnown;

    // ---- guests
    final EnumVariable<Guest> guest;
    /** The guest has run elsewhere since this copy was made. */
    final Flag old;

    /** The guest is not on its host's list, so the end of the lease does not stop it. */
    final Flag unlisted;

    /** The file server has dropped the handles of a guest. */
    final Flag dropped;

    /** The file server still has the handles of a guest that ended with its host. */
    final Flag orphaned;

    /** The guest has opened its disks again after its handles were closed. */
    final Flag reopened;

    final EnumVariable<TurnOff> turnOff;

    /** The memory that agent and watchdog process share has a note of the turn-off. */
    final Flag noted;

    /** A turn-off was sent to a paused guest, or under a valid lease. */
    final Flag needless;

    /** The agent takes a guest that was turned off for one that a person has shut down. */
    final Flag staysOff;

    final EnumVariable<Plan> plan;
    final EnumVariable<Source> source;
    final EnumVariable<Target> targetSide;
    final EnumVariable<Stream> stream;
    /** The source's hypervisor is sending. */
    final Flag copying;

    // ---- coordinators
    final Count leader;
    final Flag leads;
    /** Ticks until the coordinator treats a revoking voter's last promise and the kill time as over. */
    final Count wait;
    /** The coordinator has seen the device report off. */
    final Flag seenOff;
    /** The device has acknowledged a power-off and not done it yet. */
    final Flag powerOff;

    final EnumVariable<Write> write;
    final Count writeVm;
    /** The node that the write is about, or the VM's destination. */
    final Count writeNode;
    /** The records that the write compares against are unchanged. */
    final Flag writeFresh;
    /** Ticks until the coordinator treats all leases from earlier voters as over. */
    final Count changeWait;

    // ---- sets of voters
    /** The newest set that a voter has on disk. */
    final Count knows;
    /** The voter set that a node counts promises from. */
    final Count counts;
    /** Ticks left on the lease from the previous voter set, which stays valid until it expires. */
    final Count earlier;
    /** A node has reported that it relies on no lease from a set older than this. */
    final Count reported;
    /** In a node's record: it may hold a lease from earlier voters. */
    final Flag marked;

    ClusterVariables(ModelSetting setting, Set<Mutant> mutants) {
        this.setting = setting;
        this.mutants = mutants;
        voter = new Dimension("voter", setting.voters());
        leased = new Dimension("node that may fail", setting.leased());
        vm = new Dimension("vm", setting.vms());
        coordinator = new Dimension("coordinator", setting.coordinators());
        int length = setting.lease();
        boolean canMigrate = setting.has(Feature.MIGRATION);
        boolean isLate = setting.has(Feature.LATE_WRITES);
        int lastSet = setting.voterSets().size() - 1;

        on = layout.flag("on", true, node);
        up = layout.flag("agent up", true, node);
        joined = layout.flag("joined", true, node);
        lease = layout.count("lease", -ModelSetting.KILL_TIME, length, leased);

        unguarded = layout.flag("unguarded", has(Feature.UNGUARDED), leased);
        unreachable = layout.flag("unreachable", has(Feature.UNGUARDED), leased);
        deviceSilent = layout.flag("device silent", has(Feature.UNGUARDED), leased);
        fencing = layout.choice("record", Fencing.values(), true, leased);
        phase = layout.choice("phase", Phase.values(), true, vm);
        owner = layout.count("owner", 0, NODES - 1, vm).of(node);
        current = layout.flag("owner's incarnation is present", true, vm);
        unleased = layout.flag("unleased", has(Feature.STAND_DOWN), vm);
        target = layout.optionalCount("target", canMigrate ? NODES - 1 : -1, vm).of(node);
        note = layout.choice("note of the target", Note.values(), canMigrate, vm);
        failedFrom = layout.optionalCount("failed migration from", canMigrate ? NODES - 1 : -1, vm)
                .of(node);
        set = layout.count("voters", 0, lastSet);
        setKnown = layout.flag("voters known", true);

        guest = layout.choice("guest", Guest.values(), true, node, vm);
        old = layout.flag("copy is old", true, node, vm);
        unlisted = layout.flag("unlisted", has(Feature.STAND_DOWN), node, vm);
        dropped = layout.flag("handles dropped", hasStorageLocks(), node, vm);
        orphaned = layout.flag("handles orphaned", has(Feature.UNGUARDED), node, vm);
        reopened = layout.flag("handles reopened", has(Feature.UNGUARDED), node, vm);
        boolean turnsOff = has(Feature.LATE_TURN_OFF);
        turnOff = layout.choice("turn-off", TurnOff.values(), turnsOff, node, vm);
        noted = layout.flag("turn-off noted", turnsOff, node, vm);
        needless = layout.flag("turn-off needless", turnsOff, node, vm);
        staysOff = layout.flag("stays off", turnsOff, node, vm);
        plan = layout.choice("about to", Plan.values(), setting.has(Feature.SLOW_AGENT), node, vm);
        source = layout.choice("source session", Source.values(), canMigrate, vm);
        targetSide = layout.choice("target session", Target.values(), canMigrate, vm);
        stream = layout.choice("stream", Stream.values(), canMigrate, vm);
        copying = layout.flag("copying", canMigrate, vm);

        leader = layout.count("leader", 0, setting.coordinators() - 1).of(coordinator);
        leads = layout.flag("believes to lead", true, coordinator);
        seenOff = layout.flag("seen off", setting.has(Feature.DEVICE), coordinator, leased);
        powerOff = layout.flag("power-off under way", setting.has(Feature.DEVICE), leased);
        write = layout.choice("write under way", Write.values(), isLate, coordinator);
        writeVm = layout.optionalCount("write about vm", isLate ? setting.vms() - 1 : -1, coordinator)
                .of(vm);
        writeNode = layout.optionalCount("write about node", isLate ? NODES - 1 : -1, coordinator)
                .of(node);
        writeFresh = layout.flag("write compares equal", isLate, coordinator);
        changeWait = layout.optionalCount("wait for the next change", lastSet > 0 ? setting.rest() : -1, coordinator);
        counts = layout.count("counts by voters", 0, lastSet, leased);
        earlier = layout.count("lease by the voters before", 0, lastSet > 0 ? length : 0, leased);
        reported = layout.count("reported voters", 0, hasLeaseReports() ? lastSet : 0, leased);
        marked = layout.flag("may hold an earlier lease", has(Feature.LONG_LEASES), leased);

        // Per-voter variables come last: the search sorts voters only when no earlier variable tells two states apart.
        promise = layout.count("promise", 0, length, voter, leased);
        revoked = layout.flag("revoked", true, voter, leased);
        hold = layout.count("counted promise", 0, length, leased, voter);
        request = layout.optionalCount("request", setting.has(Feature.LATE_REQUESTS) ? length : -1, leased, voter);
        answer = layout.optionalCount("answer", setting.has(Feature.LATE_ANSWERS) ? length : -1, leased, voter);
        wait = layout.optionalCount(
                "wait", length + ModelSetting.KILL_TIME + ModelSetting.GRANULARITY, coordinator, leased, voter);
        knows = layout.optionalCount("knows voters", lastSet, voter);
    }

    boolean hasStorageLocks() {
        return has(Feature.SELF_RESUME) || has(Feature.UNGUARDED);
    }

    boolean hasLeaseReports() {
        return has(Feature.LONG_LEASES) || has(Feature.NEW_ERA);
    }

    boolean is(Mutant asked) {
        return mutants.contains(asked);
    }

    boolean has(Feature feature) {
        return setting.has(feature);
    }

    /** Returns a state in which all nodes are up, hold their leases and run their VMs. */
    State initial() {
        State s = layout.newState();
        for (int n = 0; n < NODES; n++) {
            on.set(s, n, true);
            up.set(s, n, true);
            joined.set(s, n, true);
        }
        for (int n = 0; n < setting.leased(); n++) {
            lease.set(s, n, setting.lease());
            for (int w = 0; w < setting.voters(); w++) {
                promise.set(s, w, n, isFirst(w) ? setting.lease() : 0);
                hold.set(s, n, w, isFirst(w) ? setting.lease() : 0);
                request.set(s, n, w, Count.NONE);
                answer.set(s, n, w, Count.NONE);
            }
        }
        for (int v = 0; v < setting.vms(); v++) {
            phase.set(s, v, Phase.PLACED);
            owner.set(s, v, v % setting.leased());
            current.set(s, v, true);
            guest.set(s, v % setting.leased(), v, Guest.RUNNING);
            target.set(s, v, Count.NONE);
        }
        for (int w = 0; w < setting.voters(); w++) {
            knows.set(s, w, isFirst(w) ? 0 : Count.NONE);
        }
        leader.set(s, 0, 0);
        leads.set(s, 0, true);
        setKnown.set(s, 0, true);
        return s;
    }

    private boolean isFirst(int w) {
        return (setting.voterSets().get(0) >> w & 1) != 0;
    }
}
