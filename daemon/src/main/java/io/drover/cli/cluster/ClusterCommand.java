package io.drover.cli.cluster;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.setup.HostDiscovery;
import io.drover.cli.setup.NewHost;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.config.ConfigFile;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.text.NameMatch;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.CreateJoinTokenRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.JoinRequest;
import io.drover.proto.v1.JoinResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.tls.CertificateAuthority;
import io.drover.tls.JoinToken;
import io.drover.tls.TlsFolder;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover cluster}, and the two commands of {@code drover node} that add a host. */
@Command(
        name = "cluster",
        description = "Creates a cluster, or stops and starts all of its VMs.",
        subcommands = {ClusterCommand.Create.class, ClusterPowerCommands.Stop.class, ClusterPowerCommands.Start.class})
public final class ClusterCommand {
    /** {@code drover cluster create}. */
    @Command(
            name = "create",
            description = "Creates a secured cluster with this host as its first node."
                    + " Writes the host's configuration and keys, starts the agent, and waits until the"
                    + " node is up. Safe to run again.")
    static final class Create extends SetupCommand {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "Name of the cluster. Default: drover.")
        private String cluster = "drover";

        @Option(names = "--node", paramLabel = "NAME", description = "Name of this node. Default: the host's name.")
        private @Nullable String node;

        @Option(
                names = "--hosts",
                split = ",",
                paramLabel = "HOST",
                description = "The other hosts. A join command is printed for each of them.")
        private List<String> hosts = List.of();

        @Option(
                names = "--witness",
                paramLabel = "HOST",
                description = "The witness of a two-host cluster: a third machine that votes and runs no VMs."
                        + " A join command is printed for it.")
        private @Nullable String witness;

        @Mixin
        private NameOptions names = new NameOptions();

        @Override
        boolean isMeant(AgentFile existing) {
            return ConfigFile.read(existing.file()).cluster().equals(cluster);
        }

        @Override
        void whatNext(ClusterClient client, GetStatusResponse status) {
            if (hosts.isEmpty()) {
                super.whatNext(client, status);
            }
            if (hosts.size() == 1
                    && witness == null
                    && status.getNodesCount() < 2
                    && !status.getQuorum().getUnneeded()) {
                program().warn(RemedyText.of(FaultRemedies.NO_WITNESS));
            }
            for (String other : others()) {
                String name = other.matches("[0-9.]+") ? other : other.replaceFirst("\\..*", "");
                if (NameMatch.ofNode(name, Lookup.nodeNames(status)).isEmpty()) {
                    CreateJoinTokenRequest request = CreateJoinTokenRequest.newBuilder()
                            .setContext(RequestContext.newBuilder()
                                    .setActor(program().surroundings().account()))
                            .setNode(name)
                            .build();
                    String token = client.write(
                                    stub -> ClusterClient.access(stub).createJoinToken(request))
                            .getToken();
                    program()
                            .note("on " + name + ", within an hour: drover node join " + token
                                    + (other.equals(witness) ? " --witness" : ""));
                }
            }
        }

        private List<String> others() {
            return Stream.concat(hosts.stream(), Stream.ofNullable(witness)).toList();
        }

        @Override
        JoinResponse preview(NewHost host) {
            return super.preview(host).toBuilder()
                    .setCluster(cluster)
                    .setNode(node == null ? HostDiscovery.shortName() : node)
                    .build();
        }

        @Override
        JoinResponse admit(NewHost host) {
            CertificateAuthority authority = CertificateAuthority.create(
                    cluster,
                    names.including(Stream.concat(Stream.of(host.address()), others().stream())
                            .toList()),
                    program().surroundings().clock().instant());
            return preview(host).toBuilder()
                    .setAuthority(authority.root().toPem())
                    .build();
        }
    }

    /** {@code drover node token}. */
    @Command(
            name = "token",
            description = "Prints a secret token that lets one new host join the cluster."
                    + " The token is valid for one hour.")
    public static final class Token extends WriteCommand.OfNode {
        @Option(
                names = "--replaces",
                paramLabel = "HOST",
                description = "The address of a failed host. The new host replaces that host's ZooKeeper server.")
        private String replaces = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutAtOnce(
                    client,
                    "create a join token for " + name,
                    (stub, context) -> ClusterClient.access(stub)
                            .createJoinToken(CreateJoinTokenRequest.newBuilder()
                                    .setContext(context)
                                    .setNode(name)
                                    .setReplaces(replaces)
                                    .build()),
                    answer -> {
                        program().note("on the new host, run 'drover node join' with this token:");
                        return List.of(answer.getToken());
                    });
        }
    }

    /** {@code drover node join}. */
    @Command(
            name = "join",
            description = "Adds this host to a cluster. Writes the host's configuration and keys, starts the"
                    + " agent, and waits until the node is up. Safe to run again.")
    public static final class Join extends SetupCommand {
        @Parameters(
                paramLabel = "TOKEN",
                description = "The token from 'drover node token', or @FILE to read the token from a file.")
        private String text = "";

        @Option(
                names = "--witness",
                description =
                        "Join as a witness, which votes and runs no VMs. Two hosts need one for Drover to fail VMs over.")
        private boolean witness;

        @Override
        boolean isWitness() {
            return witness;
        }

        private JoinToken token() {
            return parse(text);
        }

        static JoinToken parse(String text) {
            return JoinToken.parse(text)
                    .orElseThrow(() -> CommandException.of(
                            ExitCode.USAGE,
                            "the token is not valid",
                            "it is incomplete or mistyped",
                            "copy the whole line that 'drover node token' printed"));
        }

        /** The token's agent is of this node's cluster if it takes this node's certificate, which the first start makes. */
        @Override
        boolean isMeant(AgentFile existing) {
            if (existing.content()
                    .tls()
                    .map(TlsFolder::identity)
                    .filter(Files::exists)
                    .isEmpty()) {
                return true;
            }
            AgentList issuer =
                    existing.other(token().address(), program().surroundings().clock());
            try (ClusterClient client = program().client(issuer)) {
                return !client.status().getCluster().isEmpty();
            } catch (CommandException e) {
                return false;
            }
        }

        @Override
        JoinResponse admit(NewHost host) {
            return redeem(program(), token(), JoinRequest.newBuilder().setServer(host.server()));
        }

        static JoinResponse redeem(RootCommand program, JoinToken token, JoinRequest.Builder request) {
            try (ClusterClient client =
                    program.client(AgentList.single(token.address(), "the token", token.channelCredentials()))) {
                return client.write(stub -> ClusterClient.access(stub)
                        .join(request.setSecret(token.secret()).build()));
            }
        }
    }
}
