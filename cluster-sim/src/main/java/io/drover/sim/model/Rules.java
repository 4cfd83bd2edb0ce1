package io.drover.sim.model;

import io.drover.sim.model.ClusterVariables.Fencing;
import io.drover.sim.model.ClusterVariables.Guest;
import io.drover.sim.model.ClusterVariables.Note;
import io.drover.sim.model.ClusterVariables.Phase;
import io.drover.sim.model.ClusterVariables.Plan;
import io.drover.sim.model.ClusterVariables.Source;
import io.drover.sim.model.ClusterVariables.Stream;
import io.drover.sim.model.ClusterVariables.Target;
import io.drover.sim.model.ClusterVariables.Write;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Shared by the rule groups: state predicates, and effects that apply wherever a change is made. */
abstract class Rules {
    final ClusterVariables c;
    final ModelSetting setting;
    final int nodes = ClusterVariables.NODES;
    final int leased;
    final int voters;
    final int vms;
    final int coordinators;
    private final List<Command> commands;

    Rules(ClusterVariables cluster, List<Command> commands) {
        this.c = cluster;
        this.setting = cluster.setting;
        this.leased = setting.leased();
        this.voters = setting.voters();
        this.vms = setting.vms();
        this.coordinators = setting.coordinators();
        this.commands = commands;
    }

    final void command(String name, Predicate<State> watchdog, Consumer<State> effect) {
        commands.add(new Command(name, watchdog, effect));
    }

    /** Returns whether the node's agent is running and has joined as the current incarnation. */
    final boolean acts(State s, int n) {
        return c.up.is(s, n) && c.joined.is(s, n);
    }

    /** Returns the lease ticks left in the node's view, from its voter set or left over from the previous one. */
    final int counted(State s, int n) {
        return Math.max(promised(s, n), c.earlier.get(s, n));
    }

    /** Returns how many ticks the node has promises for from a majority of its voter set. */
    final int promised(State s, int n) {
        int members = setting.voterSets().get(c.counts.get(s, n));
        int needed = c.is(Mutant.MINORITY) ? 1 : majority(members);
        for (int ticks = setting.lease(); ticks > 0; ticks--) {
            int promising = 0;
            for (int w = 0; w < voters; w++) {
                if (isIn(members, w) && c.hold.get(s, n, w) >= ticks) {
                    promising++;
                }
            }
            if (promising >= needed) {
                return ticks;
            }
        }
        return 0;
    }

    /** Returns whether the agent holds its incarnation's lease. Nodes that never fail always do. */
    final boolean holdsLease(State s, int n) {
        return acts(s, n) && (n >= leased || counted(s, n) > 0);
    }

    /** Returns whether the node is recorded as having lost its lease or its power. */
    final boolean isGone(State s, int n) {
        return n < leased && c.fencing.is(s, n, Fencing.FENCED);
    }

    final boolean isClear(State s, int n) {
        return n >= leased || c.fencing.is(s, n, Fencing.CLEAR);
    }

    /** Returns whether the node runs, or is about to run, anything that must stop when the lease ends. */
    final boolean mustSelfFence(State s, int n) {
        for (int v = 0; v < vms; v++) {
            boolean isSwitching = c.guest.is(s, n, v, Guest.SWITCHING) && !c.is(Mutant.SWITCHING_SPARED);
            boolean isPlanned = !c.plan.is(s, n, v, Plan.NOTHING) && !c.is(Mutant.GUARD_SPARES_AGENT);
            if (runsUnderLease(s, n, v) || isSwitching || isPlanned || isReceiving(s, n, v)) {
                return true;
            }
        }
        return false;
    }

    private boolean runsUnderLease(State s, int n, int v) {
        return c.guest.is(s, n, v, Guest.RUNNING) && !c.unlisted.is(s, n, v);
    }

    /** Returns whether a session has a copy here that has not run yet but might. */
    private boolean isReceiving(State s, int n, int v) {
        boolean hasSession = c.targetSide.is(s, v, Target.RECEIVING) || c.targetSide.is(s, v, Target.ENTITLED);
        boolean isHere = c.guest.is(s, n, v, Guest.INCOMING) || c.guest.is(s, n, v, Guest.ARRIVED);
        return isTarget(s, n, v) && hasSession && isHere && !c.is(Mutant.RECEPTION_OUTLIVES_LEASE);
    }

    /** Returns whether the record names the node's current incarnation as owner. */
    final boolean owns(State s, int n, int v) {
        return c.phase.is(s, v, Phase.PLACED) && c.owner.get(s, v) == n && c.current.is(s, v);
    }

    final boolean isSource(State s, int n, int v) {
        return c.phase.is(s, v, Phase.MIGRATING) && c.owner.get(s, v) == n;
    }

    final boolean isTarget(State s, int n, int v) {
        return c.phase.is(s, v, Phase.MIGRATING) && c.target.get(s, v) == n;
    }

    final boolean isNamed(State s, int n, int v) {
        return (c.phase.is(s, v, Phase.PLACED) && c.owner.get(s, v) == n) || isSource(s, n, v) || isTarget(s, n, v);
    }

    final boolean hasDisksOpen(State s, int n, int v) {
        return c.orphaned.is(s, n, v) || (!c.guest.is(s, n, v, Guest.NONE) && !c.dropped.is(s, n, v));
    }

    final boolean isLockedElsewhere(State s, int n, int v) {
        boolean isLocked = false;
        for (int other = 0; other < nodes; other++) {
            isLocked |= other != n && hasDisksOpen(s, other, v);
        }
        return isLocked && c.hasStorageLocks() && !c.is(Mutant.NO_STORAGE_LOCK);
    }

    static int majority(int members) {
        return Integer.bitCount(members) / 2 + 1;
    }

    static boolean isIn(int members, int voter) {
        return (members >> voter & 1) != 0;
    }

    /** Starts or resumes the guest on a node, which makes all other copies stale. */
    final void execute(State s, int n, int v) {
        c.guest.set(s, n, v, Guest.RUNNING);
        c.orphaned.set(s, n, v, false);
        c.dropped.set(s, n, v, false);
        for (int other = 0; other < nodes; other++) {
            if (other != n && !c.guest.is(s, other, v, Guest.NONE)) {
                c.old.set(s, other, v, true);
            }
        }
    }

    final void remove(State s, int n, int v) {
        c.guest.set(s, n, v, Guest.NONE);
        c.old.set(s, n, v, false);
        c.reopened.set(s, n, v, false);
        c.dropped.set(s, n, v, false);
    }

    /** Self-fences the node: nothing runs on it any more, and nothing is about to. */
    final void selfFence(State s, int n) {
        for (int v = 0; v < vms; v++) {
            c.plan.set(s, n, v, Plan.NOTHING);
            stopExecuting(s, n, v);
            if (isReceiving(s, n, v)) {
                giveUpCopy(s, n, v);
            }
        }
    }

    /** The target destroys a copy that has not run yet, and will never commit this attempt. */
    final void giveUpCopy(State s, int n, int v) {
        remove(s, n, v);
        c.copying.set(s, v, false);
        c.targetSide.set(s, v, Target.GAVE_UP);
    }

    /** Pauses a guest, or turns it off during switch-over, when pausing is unreliable. */
    final void stopExecuting(State s, int n, int v) {
        if (runsUnderLease(s, n, v)) {
            c.guest.set(s, n, v, Guest.PAUSED);
            stopSending(s, n, v);
        } else if (c.guest.is(s, n, v, Guest.SWITCHING) && !c.is(Mutant.SWITCHING_SPARED)) {
            remove(s, n, v);
            stopSending(s, n, v);
        }
    }

    final void stopSending(State s, int n, int v) {
        if (isSource(s, n, v)) {
            c.copying.set(s, v, false);
        }
    }

    /** Kills the agent. Its guests keep running. */
    final void agentDies(State s, int n) {
        c.up.set(s, n, false);
        c.joined.set(s, n, false);
        forgetPromises(s, n);
        for (int v = 0; v < vms; v++) {
            c.plan.set(s, n, v, Plan.NOTHING);
            if (isSource(s, n, v)) {
                c.source.set(s, v, Source.LOST);
                c.stream.set(s, v, Stream.CLOSED);
            } else if (isTarget(s, n, v)) {
                c.targetSide.set(s, v, Target.LOST);
                c.stream.set(s, v, Stream.CLOSED);
            }
        }
    }

    final void forgetPromises(State s, int n) {
        c.earlier.set(s, n, 0);
        for (int w = 0; w < voters; w++) {
            c.hold.set(s, n, w, 0);
            c.request.set(s, n, w, Count.NONE);
            c.answer.set(s, n, w, Count.NONE);
        }
    }

    /** Cuts the host's power, killing everything that runs on it. */
    final void powerFails(State s, int n) {
        agentDies(s, n);
        c.on.set(s, n, false);
        c.lease.set(s, n, -ModelSetting.KILL_TIME);
        c.unguarded.set(s, n, false);
        for (int v = 0; v < vms; v++) {
            c.orphaned.set(s, n, v, c.has(Feature.UNGUARDED) && hasDisksOpen(s, n, v));
            if (isSource(s, n, v) || isTarget(s, n, v)) {
                c.copying.set(s, v, false);
            }
            if (!c.is(Mutant.AUTOSTART) && !(c.is(Mutant.UNLEASED_AUTOSTART) && c.unlisted.is(s, n, v))) {
                remove(s, n, v);
            }
        }
    }

    /** Fails pending writes that were based on the VM's old record. */
    final void vmWritten(State s, int v) {
        for (int k = 0; k < coordinators; k++) {
            Write write = c.write.get(s, k);
            boolean isAboutVm = write == Write.ASSIGN || write == Write.MIGRATE || write == Write.NOTE;
            if (isAboutVm && c.writeVm.get(s, k) == v) {
                outdate(s, k);
            }
        }
    }

    /** Fails pending writes that were based on the node's old record. */
    final void nodeWritten(State s, int n) {
        for (int k = 0; k < coordinators; k++) {
            Write write = c.write.get(s, k);
            boolean isAboutNode = (write == Write.FENCING || write == Write.FENCED) && c.writeNode.get(s, k) == n;
            // A write that relies on a node being gone also compares that node's record.
            boolean reliesOnNode = (write == Write.ASSIGN || write == Write.NOTE)
                    && isNamed(s, n, c.writeVm.get(s, k))
                    && !c.is(Mutant.NODE_UNCOMPARED);
            if (isAboutNode || reliesOnNode) {
                outdate(s, k);
            }
        }
    }

    private void outdate(State s, int k) {
        if (c.is(Mutant.NO_VERSION)) {
            c.writeFresh.set(s, k, false);
        } else {
            dropWrite(s, k);
        }
    }

    final void dropWrite(State s, int k) {
        c.write.set(s, k, Write.NONE);
        c.writeVm.set(s, k, Count.NONE);
        c.writeNode.set(s, k, Count.NONE);
        c.writeFresh.set(s, k, false);
    }

    /** Places a VM on a node's current incarnation. */
    final void place(State s, int n, int v) {
        c.phase.set(s, v, Phase.PLACED);
        c.owner.set(s, v, n);
        c.current.set(s, v, true);
        endAttempt(s, v);
        vmWritten(s, v);
    }

    /** Ends the record's migration attempt, which voids its sessions. */
    final void endAttempt(State s, int v) {
        c.target.set(s, v, Count.NONE);
        c.note.set(s, v, Note.NONE);
        c.source.set(s, v, Source.NONE);
        c.targetSide.set(s, v, Target.NONE);
        c.stream.set(s, v, Stream.CLOSED);
        c.copying.set(s, v, false);
    }

    /** Drops the voters' answers to coordinators, which apply to one incarnation only. */
    final void forgetRevocations(State s, int n) {
        for (int k = 0; k < coordinators; k++) {
            for (int w = 0; w < voters; w++) {
                c.wait.set(s, k, n, w, Count.NONE);
            }
        }
    }

    /** Drops the device's reports, which also apply to one incarnation only. */
    final void forgetPower(State s, int n) {
        for (int k = 0; k < coordinators; k++) {
            c.seenOff.set(s, k, n, false);
        }
    }
}
