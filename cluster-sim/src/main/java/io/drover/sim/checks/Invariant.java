package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Truth;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A condition that must hold after every step. */
abstract class Invariant {
    final SimCluster cluster;
    private final String name;
    private final BiConsumer<String, String> report;

    /**
     * Creates an invariant, which holds until {@link #broken} is called.
     *
     * @param report receives the name and a description of the violation
     */
    Invariant(String name, SimCluster cluster, BiConsumer<String, String> report) {
        this.name = name;
        this.cluster = cluster;
        this.report = report;
    }

    /** Reports a violation. */
    final void broken(String text) {
        report.accept(name, text);
    }

    /** Called when a guest starts or stops running. */
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isUnforeseen) {}

    /** Called on every change of a guest's state. */
    void changes(Truth.Change change) {}

    /** Called when a guest could not run because another host has its disks open. */
    void refusedByLock(VmId vm, NodeId host, NodeId holder, String what, boolean isUnforeseen) {}

    /** Called when a transaction is stored. */
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {}

    /** Called periodically while the simulation is active. */
    void look(long now) {}
}
