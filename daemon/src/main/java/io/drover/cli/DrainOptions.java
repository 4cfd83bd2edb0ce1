package io.drover.cli;

import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.Immovable;
import picocli.CommandLine.Option;

/** The options that say what a drain does about the VMs that it does not move. */
final class DrainOptions {
    @Option(
            names = "--leave-others",
            description =
                    "Count a host as drained although VMs that are only watched, or are not in the cluster, still run on it.")
    boolean leaveOthers;

    @Option(
            names = "--immovable",
            paramLabel = "CHOICE",
            converter = Choices.IfImmovable.class,
            description =
                    "For VMs that cannot leave. fail: the drain fails; run: they run on; save or shut-down: until the node is resumed. Default: fail.")
    Immovable immovable = Immovable.IMMOVABLE_FAIL;

    /** Begins a request. The default is left out, because older agents refuse fields that they do not know. */
    DrainNodeRequest.Builder request(String node, Immovable choice) {
        DrainNodeRequest.Builder request =
                DrainNodeRequest.newBuilder().setNode(node).setLeaveOthers(leaveOthers);
        return choice == Immovable.IMMOVABLE_FAIL ? request : request.setImmovable(choice);
    }
}
