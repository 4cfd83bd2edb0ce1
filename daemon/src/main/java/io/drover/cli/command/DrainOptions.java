package io.drover.cli.command;

import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Immovable;
import picocli.CommandLine.Option;

/** The options that say what a drain does about the VMs that it does not move. */
public final class DrainOptions {
    @Option(
            names = "--leave-others",
            description =
                    "Count a host as drained although VMs that are only watched, or are not in the cluster, still run on it.")
    private boolean leaveOthers;

    @Option(
            names = "--immovable",
            paramLabel = "CHOICE",
            converter = Choices.IfImmovable.class,
            description =
                    "For VMs that cannot leave. fail: the drain fails; run: they run on; save or shut-down: until the node is resumed. Default: fail.")
    private Immovable immovable = Immovable.FAIL;

    public DrainPolicy policy() {
        return new DrainPolicy(false, leaveOthers, immovable);
    }
}
