package io.drover.cli.node;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.problem.RefusalCode;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.Rack;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover node replace}. */
@Command(
        name = "replace",
        description = {
            "Replaces a failed node: evicts it, revokes its certificates, and prints a join"
                    + " token for the new node.",
            "Safe to run again after an interruption."
        })
final class NodeReplaceCommand extends WriteCommand.OfNode {
    @Option(
            names = "--with",
            paramLabel = "NAME",
            description = "Name of the new node. Default: the name of the old node.")
    private @Nullable String successor;

    private String token = "";

    @Override
    protected ExitCode run(ClusterClient client) {
        NodeRemoval removal = NodeRemoval.ofFailed(this, client, name);
        name = removal.name();
        String next = successor == null ? name : successor;
        Optional<String> manualJoin = joinWithoutToken(client, next);
        // Asked now, because the caller's credentials may be revoked by the end.
        List<Rack> racks = client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                .getRacksList();
        List<String> leftOut =
                Inheritance.leftOut(name, next, racks, client.status().getVmsList());
        if (manualJoin.isEmpty()) {
            removal.plan(
                    "create a token for 'drover node join' on " + next, () -> token = createToken(client, next, false));
        }
        removal.planAdministratorRevocation();
        if (!removal.carryOut(isDryRun())) {
            return ExitCode.FAILED;
        }
        leftOut.forEach(program()::note);
        removal.notes().forEach(program()::note);
        manualJoin.ifPresent(program()::note);
        program()
                .printer()
                .print(
                        () -> removal.effects().put("token", token),
                        () -> token.lines().toList());
        return ExitCode.DONE;
    }

    /** Says how the new host joins a cluster that issues no tokens; empty if a token can be created. */
    private Optional<String> joinWithoutToken(ClusterClient client, String next) {
        try {
            createToken(client, next, true);
            return Optional.empty();
        } catch (CommandException e) {
            if (e.refusal() != RefusalCode.UNKNOWN_CALL && e.refusal() != RefusalCode.EXTERNAL_PKI) {
                throw e;
            }
            return Optional.of("this cluster has no join tokens: configure the agent of " + next
                    + " like the others, and start it");
        }
    }

    private String createToken(ClusterClient client, String next, boolean isDry) {
        CreateJoinTokenRequest.Builder request =
                CreateJoinTokenRequest.newBuilder().setNode(next).setReplacesNode(name);
        return write(
                        client,
                        (stub, context) -> ClusterClient.access(stub)
                                .createJoinToken(request.setContext(context).build()),
                        isDry)
                .getToken();
    }
}
