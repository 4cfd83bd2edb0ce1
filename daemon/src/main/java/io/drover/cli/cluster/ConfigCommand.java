package io.drover.cli.cluster;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.SettingArguments;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.ConfigView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetConfigResponse;
import io.drover.proto.v1.Setting;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code drover config}. */
@Command(
        name = "config",
        description = "Shows and changes cluster-wide settings.",
        subcommands = {ConfigCommand.Get.class, ConfigCommand.Set.class, ConfigCommand.CheckFile.class})
public final class ConfigCommand {
    /** {@code drover config get}. */
    @Command(name = "get", description = "Shows all settings, or one setting with its description.")
    static final class Get extends BaseCommand.Client {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "The setting to show. Default: all.")
        private @Nullable String name;

        @Override
        protected ExitCode run(ClusterClient client) {
            List<Setting> settings = client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                    .getSettingsList();
            Printer printer = program().printer();
            if (name == null) {
                printer.print(() -> ProtoJson.array(settings), () -> ConfigView.list(settings, printer.colours()));
                return ExitCode.DONE;
            }
            Setting setting = named(name, settings);
            printer.print(() -> ProtoJson.tree(setting), () -> ConfigView.show(setting));
            return ExitCode.DONE;
        }

        private static Setting named(String name, List<Setting> settings) {
            return ConfigView.find(name, settings)
                    .orElseThrow(() -> CommandException.of(
                            ExitCode.USAGE,
                            "unknown setting '" + name + "'",
                            "the settings are "
                                    + settings.stream().map(ConfigView::term).collect(Collectors.joining(", ")),
                            "list them with: drover config get"));
        }
    }

    /** {@code drover config set}. */
    @Command(
            name = "set",
            description = {
                "Changes cluster-wide settings. If one value is rejected, no setting is changed.",
                "An empty value, 'NAME=', restores the default. 'drover config get' lists the settings."
            })
    static final class Set extends WriteCommand {
        @Parameters(paramLabel = "NAME=VALUE", arity = "1..*", description = "A setting and its new value.")
        private List<String> assignments = List.of();

        @Override
        protected ExitCode run(ClusterClient client) {
            Map<String, String> values = SettingArguments.of(assignments);
            // Retry for as long as the write below does, because a coordinator election may be in progress.
            GetConfigResponse now = client.write(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()));
            return carryOutChange(
                    client,
                    "change settings of the cluster" + ConfigView.changes(values, now.getSettingsList()),
                    (stub, context) -> stub.setConfig(SetConfigRequest.newBuilder()
                            .setContext(context)
                            .putAllValues(values)
                            .build()),
                    SetConfigResponse::getEffectsList);
        }
    }

    /** {@code drover config check}. */
    @Command(
            name = "check",
            description = {
                "Checks an agent's configuration file and its TLS keys, without contacting the cluster.",
                "Exit code 2: the file or the keys have errors."
            })
    static final class CheckFile extends BaseCommand {
        @Parameters(paramLabel = "FILE", description = "The configuration file.")
        private @Nullable Path file;

        @Override
        protected ExitCode run() {
            AgentFile checked = AgentFile.read(RequiredPath.of(file));
            checked.checkKeys(program().surroundings().clock());
            boolean hasTls = checked.content().tls().isPresent();
            program()
                    .printer()
                    .print(
                            () -> JsonNodeFactory.instance
                                    .objectNode()
                                    .put("file", checked.file().toString())
                                    .put("tls", hasTls),
                            () -> List.of(
                                    checked.file() + " is valid"
                                            + (hasTls
                                                    ? ""
                                                    : "; without 'tls' the node is unauthenticated, so anyone who can reach it controls the cluster")));
            return ExitCode.DONE;
        }
    }
}
