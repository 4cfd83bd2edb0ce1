package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.Table;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.IssueCertificateRequest;
import io.drover.proto.v1.IssueCertificateResponse;
import io.drover.proto.v1.ListCertificatesRequest;
import io.drover.proto.v1.RenewCertificateRequest;
import io.drover.proto.v1.RenewCertificateResponse;
import io.drover.proto.v1.RevokeCertificateRequest;
import io.drover.proto.v1.RevokeCertificateResponse;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover certs}. */
@Command(
        name = "certs",
        description = "Issues, lists and revokes the certificates of a secured cluster.",
        subcommands = {
            CertsCommand.ListAll.class,
            CertsCommand.Issue.class,
            CertsCommand.Revoke.class,
            CertsCommand.Renew.class,
            ReplaceCaCommand.class,
            RejoinCommand.class,
            CertsCommand.Init.class
        })
public final class CertsCommand {
    /** {@code drover certs list}. */
    @Command(name = "list", description = "Lists the certificates that the cluster has issued or revoked.")
    static final class ListAll extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            List<CertificateStatus> all = client.read(stub ->
                            ClusterClient.access(stub).listCertificates(ListCertificatesRequest.getDefaultInstance()))
                    .getCertificatesList();
            Table table = new Table()
                    .column("NAME")
                    .column("ROLE")
                    .column("SERIAL")
                    .column("EXPIRES")
                    .column("REVOKED");
            all.forEach(each -> table.row(
                    each.getName(),
                    each.getRole(),
                    each.getSerial(),
                    Quantities.date(each.getExpires(), program().surroundings().zone()),
                    each.getRevoked() ? "yes" : "no"));
            program()
                    .printer()
                    .print(
                            () -> ProtoJson.array(all),
                            () -> table.lines(program().colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover certs issue}. */
    @Command(name = "issue", description = "Issues credentials for a user or a program, and writes them to a new file.")
    static final class Issue extends WriteCommand {
        @Parameters(paramLabel = "NAME", description = "The name of the user or program, as it will appear in events.")
        private String name = "";

        @Option(
                names = "--role",
                required = true,
                paramLabel = "ROLE",
                description = "viewer, operator or administrator.")
        private String role = "";

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "How long the credentials are valid. Default: 365d.")
        private Duration lifetime = CertificateAuthority.LIFETIME;

        @Option(names = "--out", paramLabel = "FILE", description = "The file to write. Default: NAME.pem.")
        private @Nullable Path out;

        @Override
        protected ExitCode run(ClusterClient client) {
            Path file = newFile(out == null ? Path.of(name.replaceAll("[^\\w.@-]", "_") + ".pem") : out);
            return carryOutAtOnce(
                    client,
                    "issue credentials for " + name + " as " + role,
                    (stub, context) -> {
                        IssueCertificateResponse issued = ClusterClient.access(stub)
                                .issueCertificate(IssueCertificateRequest.newBuilder()
                                        .setContext(context)
                                        .setName(name)
                                        .setRole(role)
                                        .setLifetime(Quantities.toProto(lifetime))
                                        .build());
                        if (!context.getDryRun()) {
                            writeSecret(file, issued.getCredentials());
                        }
                        return issued.getCertificate();
                    },
                    issued -> List.of(
                            "wrote " + file + " with certificate " + issued.getSerial(),
                            "it expires on "
                                    + Quantities.date(
                                            issued.getExpires(),
                                            program().surroundings().zone())
                                    + "; 'drover status' warns from 30 days before that",
                            "keep the file secret, and put its path in " + AgentList.CREDENTIALS_VARIABLE));
        }
    }

    /** {@code drover certs revoke}. */
    @Command(name = "revoke", description = "Revokes certificates permanently. All agents reject them within seconds.")
    static final class Revoke extends WriteCommand {
        @Parameters(
                paramLabel = "CERTIFICATE",
                description = "A certificate's serial number, or a holder's name to revoke all of that"
                        + " holder's certificates.")
        private String certificate = "";

        @Option(
                names = "--force",
                description = "Revoke the certificate even if a running node uses it, or the cluster did not issue it.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "revoke " + certificate,
                    (stub, context) -> ClusterClient.access(stub)
                            .revokeCertificate(RevokeCertificateRequest.newBuilder()
                                    .setContext(context)
                                    .setCertificate(certificate)
                                    .setForce(force)
                                    .build()),
                    RevokeCertificateResponse::getEffectsList);
        }
    }

    /** {@code drover certs renew}. */
    @Command(
            name = "renew",
            description = {
                "Renews the keys and certificates of one agent and of its host's administrator,"
                        + " without a restart. Select the agent with --agents.",
                "Agents renew these certificates automatically four months before they expire."
            })
    static final class Renew extends WriteCommand {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "renew the certificates of the connected agent",
                    (stub, context) -> ClusterClient.access(stub)
                            .renewCertificate(RenewCertificateRequest.newBuilder()
                                    .setContext(context)
                                    .build()),
                    RenewCertificateResponse::getEffectsList);
        }
    }

    /** {@code drover certs init}. */
    @Command(name = "init", description = "Creates a certificate authority for a cluster that was configured manually.")
    static final class Init extends BaseCommand {
        @Parameters(paramLabel = "CLUSTER", description = "Name of the cluster.")
        private String cluster = "";

        @Option(names = "--out", paramLabel = "FILE", description = "The file to write. Default: authority.pem.")
        private Path out = Path.of("authority.pem");

        @Mixin
        private NameOptions names = new NameOptions();

        @Override
        protected ExitCode run() {
            Path file = newFile(out);
            writeSecret(
                    file,
                    CertificateAuthority.create(
                                    cluster,
                                    names.including(List.of()),
                                    program().surroundings().clock().instant())
                            .root()
                            .toPem());
            program().note("wrote " + file + "; keep it secret, and copy it into every node's tls folder");
            return ExitCode.DONE;
        }
    }

    private static Path newFile(Path wanted) {
        Path file = wanted.toAbsolutePath();
        if (Files.exists(file) || !Files.isWritable(file.resolveSibling("."))) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    file + " was not written",
                    Files.exists(file) ? "the file already exists" : "its folder is missing or cannot be written",
                    "specify another file with --out");
        }
        return file;
    }

    private static void writeSecret(Path file, String text) {
        try {
            PrivateFiles.write(file, text);
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED, file + " was not written", e.toString(), "specify another file with --out");
        }
    }
}
