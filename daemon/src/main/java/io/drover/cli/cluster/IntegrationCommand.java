package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.SettingArguments;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Table;
import io.drover.client.ClusterClient;
import io.drover.model.settings.IntegrationType;
import io.drover.model.text.Words;
import io.drover.platform.files.SecretText;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.IntegrationRecord;
import io.drover.proto.v1.RemoveIntegrationRequest;
import io.drover.proto.v1.RemoveIntegrationResponse;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetIntegrationResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import io.drover.tls.CaFiles;
import io.drover.tls.Pem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover integration}. */
@Command(
        name = "integration",
        description = "Sets up BMCs, email, webhooks and domain logins for all hosts.",
        subcommands = {
            IntegrationCommand.ListAll.class,
            IntegrationCommand.SetUp.class,
            IntegrationCommand.RunTest.class,
            IntegrationCommand.Remove.class
        })
public final class IntegrationCommand {
    static String title(IntegrationRecord integration) {
        return integration.getType() + " " + integration.getName();
    }

    /** {@code drover integration list}. */
    @Command(
            name = "list",
            description = "Lists the integrations, without their secrets. Entries in agent.yaml are not listed.")
    static final class ListAll extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            List<IntegrationRecord> all = client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                    .getIntegrationsList();
            Table table =
                    new Table().column("TYPE").column("NAME").column("SECRETS").column("SETTINGS");
            all.forEach(each -> table.row(
                    each.getType(), each.getName(), String.join(", ", each.getSecretNamesList()), settings(each)));
            Printer printer = program().printer();
            printer.print(() -> ProtoJson.array(all), () -> table.lines(printer.colours()));
            return ExitCode.DONE;
        }

        private static String settings(IntegrationRecord integration) {
            return integration.getValuesMap().entrySet().stream()
                    .map(value -> value.getKey() + "=" + (value.getKey().equals("ca") ? "(set)" : value.getValue()))
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    }

    /** A command about one integration. */
    abstract static class OfOne extends WriteCommand {
        @Parameters(index = "0", paramLabel = "TYPE", description = "bmc, email, webhook or domain.")
        String type = "";

        @Parameters(
                index = "1",
                paramLabel = "NAME",
                description = "The host of a BMC, a name for a notification target, or the DNS name of a domain.")
        String name = "";

        final SetIntegrationResponse send(ClusterClient client, SetIntegrationRequest.Builder request, boolean isDry) {
            return write(
                    client,
                    (stub, context) -> stub.setIntegration(request.setContext(context)
                            .setType(type)
                            .setName(name)
                            .build()),
                    isDry,
                    WITH_HOSTS);
        }

        final ExitCode finish(ClusterClient client, String verb, SetIntegrationRequest.Builder request) {
            SetIntegrationResponse answer = send(client, request, isDryRun());
            if (isDryRun()) {
                return dryRun(verb + " " + type + " " + name, answer);
            }
            program().printer().print(() -> ProtoJson.tree(answer), answer::getEffectsList);
            return ExitCode.DONE;
        }
    }

    /** {@code drover integration set}. */
    @Command(
            name = "set",
            description = {
                "Tests an integration, and adds or changes it if the test passes. A new address requires the secrets again.",
                "A BMC without 'fingerprint' or 'caFile' shows its certificate's fingerprint for confirmation; --yes does not confirm it."
            })
    static final class SetUp extends OfOne {
        @Parameters(
                index = "2..*",
                paramLabel = "KEY=VALUE",
                description =
                        "The settings to change; an empty value removes one."
                                + " bmc: url, user. email: server, from, to, user, encryption. domain: administrators, operators, viewers."
                                + " The command reads passwordFile, urlFile, tokenFile and caFile on this computer. docs/monitoring.md lists all keys.")
        private List<String> settings = List.of();

        @Option(
                names = "--ask",
                split = ",",
                paramLabel = "SECRET",
                description =
                        "Prompt for a secret, or read it from standard input: password, or a webhook's url or token.")
        private List<String> asked = List.of();

        @Override
        protected ExitCode run(ClusterClient client) {
            SetIntegrationRequest.Builder request = request();
            if (request.getSecretsMap().values().stream().anyMatch(secret -> !secret.isEmpty())
                    && !client.hasCredentials()) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "nothing was sent",
                        "secrets need a secured cluster and an administrator's credentials",
                        "secure the cluster as SECURITY.md describes, or use agent.yaml");
            }
            // Only a person who has seen a fingerprint can trust it. Without one, the cluster refuses and names it.
            if (!isDryRun() && program().asks()) {
                SetIntegrationResponse preview = send(client, request, true);
                preview.getEffectsList().forEach(program()::note);
                if (!confirmed()) {
                    return ExitCode.FAILED;
                }
                if (!preview.getFingerprint().isEmpty()) {
                    request.putValues("fingerprint", preview.getFingerprint());
                }
            }
            return finish(client, "set", request);
        }

        private SetIntegrationRequest.Builder request() {
            SetIntegrationRequest.Builder request = SetIntegrationRequest.newBuilder();
            try {
                List<String> secrets = IntegrationType.named(type).secretKeys();
                for (Map.Entry<String, String> setting :
                        SettingArguments.of(settings).entrySet()) {
                    put(request, secrets, setting.getKey(), setting.getValue());
                }
                return request.putAllSecrets(Surroundings.askSecrets(asked));
            } catch (IOException | IllegalArgumentException e) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "nothing was sent",
                        (e instanceof NoSuchFileException ? "there is no file " : "") + e.getMessage(),
                        "drover integration set --help");
            }
        }

        private static String secretIn(Path file) throws IOException {
            try {
                return SecretText.read(file);
            } catch (SecretText.NoSecretException e) {
                throw new IOException(file + " " + e.getMessage(), e);
            }
        }

        private static void put(SetIntegrationRequest.Builder request, List<String> secrets, String typed, String value)
                throws IOException {
            String key = typed.replaceFirst("(?i)-?file$", "");
            boolean isFile = !key.equals(typed) && !value.isEmpty();
            if (Words.find(key, secrets).isPresent()) {
                if (!isFile && !value.isEmpty()) {
                    throw new IllegalArgumentException(
                            "others can read a command line (expected: --ask " + key + ", or " + key + "File=FILE)");
                }
                request.putSecrets(key, isFile ? secretIn(Path.of(value)) : "");
            } else if (key.equalsIgnoreCase("ca")) {
                request.putValues(
                        key,
                        isFile
                                ? Pem.format(CaFiles.read(Path.of(value)).stream()
                                        .map(X509Certificate.class::cast)
                                        .toList())
                                : value);
            } else {
                request.putValues(typed, value);
            }
        }
    }

    /** {@code drover integration test}. */
    @Command(
            name = "test",
            description = "Tests an integration from the coordinator. It never switches a host's power.")
    static final class RunTest extends OfOne {
        @Override
        protected ExitCode run(ClusterClient client) {
            return finish(client, "test", SetIntegrationRequest.newBuilder());
        }
    }

    /** {@code drover integration remove}. */
    @Command(name = "remove", description = "Removes an integration from all hosts.")
    static final class Remove extends OfOne {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "remove " + type + " " + name,
                    (stub, context) -> stub.removeIntegration(RemoveIntegrationRequest.newBuilder()
                            .setContext(context)
                            .setType(type)
                            .setName(name)
                            .build()),
                    RemoveIntegrationResponse::getEffectsList);
        }
    }
}
