package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.update.RollingUpdate;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.List;
import java.util.Optional;

/** A condition that must hold after every step. */
abstract class Invariant {
    final SimCluster cluster;
    private final String name;
    private final Judgements judgements;

    /** Creates an invariant, which holds until {@link #broken} is called. */
    Invariant(String name, SimCluster cluster, Judgements judgements) {
        this.name = name;
        this.cluster = cluster;
        this.judgements = judgements;
        judgements.tally().list(name);
    }

    /** Counts a case in which the invariant could be broken. */
    final void judges() {
        judgements.tally().judged(name);
    }

    /** Returns whether an excuse applies, and counts it if so. Ask only about what would otherwise be a violation. */
    final boolean excuses(Excuse excuse, boolean applies) {
        if (applies) {
            judgements.tally().excused(excuse);
        }
        return applies;
    }

    /** Reports a violation. */
    final void broken(String text) {
        judgements.broken().accept(name, text);
    }

    /** Called when a guest starts or stops running. */
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {}

    /** Called on every change of a guest's state. */
    void changes(Truth.Change change) {}

    /** Called when a guest could not run because another host has its disks open. */
    void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isUnforeseen) {}

    /** Called just before a host's handles on a VM's files are closed. */
    void closesHandles(VmId vm, NodeId holder) {}

    /** Called when a fencing device is told to power its host off. */
    void ordersPowerOff(NodeId host) {}

    /** See {@link Truth#turnsOffForLease}. */
    void turnsOffForLease(Truth.TurnOff request) {}

    /** See {@link Truth#cutsShutdown}. */
    void cutsShutdown(Truth.Work shutdown) {}

    /** See {@link Truth#cancelsMigration}. */
    void cancelsMigration(Truth.Work migration, NodeId target) {}

    /** See {@link Truth#promotesReplica}. */
    void promotesReplica(VmId vm, NodeId host) {}

    /** See {@link Truth#savesOldCopy}. */
    void savesOldCopy(VmId vm, NodeId host) {}

    /** See {@link Truth#cancelsPreparation}. */
    void cancelsPreparation(VmId vm, NodeId host) {}

    /** See {@link Truth#reversesReplication}. */
    void reversesReplication(VmId vm, NodeId host) {}

    /** See {@link Truth#touchesCopy}. */
    void touchesCopy(VmId vm, NodeId host, String call) {}

    /** Called when a transaction is stored. */
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {}

    /** Called when a new rolling update is stored. */
    void updateBegins() {}

    /** Called when a rolling update stores that it will drain a host. It may begin the same turn again. */
    void turnBegins(NodeId host) {}

    /**
     * Called when a rolling update stores the result of a host.
     *
     * @param setback empty if the host counts as updated
     */
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {}

    /** Called periodically while the simulation is active. */
    void poll(long now) {}

    /** Called at the end of a history. */
    void conclude() {}
}
