package io.drover.cli.cluster;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Quiet;
import io.drover.config.AgentConfig;
import io.drover.config.ConfigFile;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.JoinResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.CertificateLedger;
import io.drover.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover certs rejoin}. */
@Command(
        name = "rejoin",
        description = "Gives this host the cluster's new certificate authority, if the host was down during"
                + " 'drover certs replace-ca'. The agent needs no restart.")
final class RejoinCommand extends BaseCommand {

    private static final String NOT_DONE = "this host did not get the new CA";

    @Parameters(
            paramLabel = "TOKEN",
            description = "The token from 'drover node token NAME', where NAME is this node's name.")
    private String token = "";

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The configuration file of this host's agent.")
    private @Nullable Path config;

    @Override
    protected ExitCode run() {
        Quiet.libraries(program().surroundings());
        AgentFile file = AgentFile.read(Objects.requireNonNull(config));
        AgentConfig agent = ConfigFile.read(file.file());
        String node = file.content().node().orElse(agent.node().value());
        TlsFolder folder = file.content()
                .tls()
                .filter(tls -> Files.isReadable(tls.authority()) && Files.isWritable(tls.path()))
                .orElseThrow(() -> CommandException.of(
                        ExitCode.USAGE,
                        NOT_DONE,
                        "the node has no tls/authority.pem, or this account cannot change it",
                        "run this on the node's host, as an administrator"));
        JoinResponse keys = ClusterCommand.Join.redeem(
                program(),
                ClusterCommand.Join.parse(token),
                JoinRequest.newBuilder().setReturningNode(node));
        if (!keys.getCluster().equals(agent.cluster())) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    NOT_DONE,
                    "the token is from cluster " + keys.getCluster() + " (expected: " + agent.cluster() + ")",
                    "create the token on a host of " + agent.cluster());
        }
        try {
            folder.catchUp(
                    CertificateAuthority.parse(keys.getAuthority()),
                    Optional.of(keys.getNextAuthority())
                            .filter(pem -> !pem.isEmpty())
                            .map(CertificateAuthority::parse),
                    CertificateLedger.parse(keys.getLedger()));
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED, NOT_DONE, e.toString(), "fix the cause, then run this command with a new token");
        }
        program()
                .note("wrote the new CA to " + folder.path() + "; if its agent is running, " + node
                        + " rejoins within a minute");
        return ExitCode.DONE;
    }
}
