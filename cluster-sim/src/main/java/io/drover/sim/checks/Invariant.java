package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Something that must be so after every step. */
abstract class Invariant {
    final SimCluster cluster;
    private final String name;
    private final BiConsumer<String, String> report;

    /**
     * One that holds until {@link #broken}.
     *
     * @param report takes the name, and what is not so
     */
    Invariant(String name, SimCluster cluster, BiConsumer<String, String> report) {
        this.name = name;
        this.cluster = cluster;
        this.report = report;
    }

    /** It does not hold. */
    final void broken(String text) {
        report.accept(name, text);
    }

    /** A guest begins or ceases to execute. */
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isLate) {}

    /** A guest was not let execute, because another host has its disks open. */
    void refusedByLock(VmId vm, NodeId host, NodeId holder, String what, boolean isLate) {}

    /** A transaction is stored. */
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {}

    /** Some time has passed in which things have happened. */
    void look(long now) {}
}
