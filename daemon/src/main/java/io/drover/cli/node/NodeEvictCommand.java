package io.drover.cli.node;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover node evict}. */
@Command(
        name = "evict",
        description = {
            "Evicts a failed node for good: removes its vote and its record, and revokes its certificates.",
            "The node must be down, and own no VMs. To evict a host that still works, run 'drover node leave"
                    + " --for-good' on it. Safe to run again after an interruption."
        })
final class NodeEvictCommand extends WriteCommand.OfNode {
    @Override
    protected ExitCode run(ClusterClient client) {
        NodeRemoval removal = NodeRemoval.ofFailed(this, client, name);
        removal.planAdministratorRevocation();
        if (!removal.carryOut(isDryRun())) {
            return ExitCode.FAILED;
        }
        removal.notes().forEach(program()::note);
        program()
                .printer()
                .print(removal::effects, () -> isDryRun() ? List.of() : List.of(removal.name() + " was evicted"));
        return ExitCode.DONE;
    }
}
