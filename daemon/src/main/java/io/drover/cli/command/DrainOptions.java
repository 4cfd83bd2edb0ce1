package io.drover.cli.command;

import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Immovable;
import picocli.CommandLine.Option;

/** The options that say what a drain does about the VMs that it does not move. */
public final class DrainOptions {
    @Option(
            names = "--leave-others",
            description = "Treat a host as drained even if monitor-only or unclustered VMs are still running on it."
                    + " This does not cover the roles of a Windows cluster.")
    private boolean leaveOthers;

    @Option(
            names = "--prefer-planned-failover",
            description = "Apply --immovable only to the VMs that cannot leave by a planned failover.")
    private boolean prefersPlannedFailover;

    @Option(
            names = "--immovable",
            paramLabel = "CHOICE",
            converter = Choices.IfImmovable.class,
            description = "What to do with VMs that cannot be migrated."
                    + " fail: the drain fails; run: leave them running; save or shut-down: save them or"
                    + " shut them down until the node is resumed. A role of a Windows cluster needs the setting"
                    + " stopForMaintenance. Default: fail.")
    private Immovable immovable = Immovable.FAIL;

    public DrainPolicy policy() {
        return new DrainPolicy(false, leaveOthers, immovable).preferringPlannedFailovers(prefersPlannedFailover);
    }
}
