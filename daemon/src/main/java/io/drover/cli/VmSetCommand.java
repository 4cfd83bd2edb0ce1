package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.ExitCode;
import io.drover.model.SettingDefinition;
import io.drover.model.VmSpec;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code drover vm set}. */
@Command(
        name = "set",
        description = "Changes a VM's settings, all of them or none. An empty value, 'NAME=', stands for the default.",
        modelTransformer = VmSetCommand.Help.class)
final class VmSetCommand extends WriteCommand {
    @Parameters(index = "0", paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME=VALUE",
            completionCandidates = Completions.class,
            description = "A setting and its new value.")
    private List<String> assignments = List.of();

    /** Adds the settings to the help. */
    static final class Help implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            Stream<String> settings = VmSpec.SETTINGS.all().stream()
                    .map(setting -> setting.name() + ": " + setting.meaning() + "." + byDefault(setting));
            command.usageMessage()
                    .description(Stream.concat(Stream.of(command.usageMessage().description()), settings)
                            .toArray(String[]::new));
            return command;
        }

        private static String byDefault(SettingDefinition setting) {
            return setting.defaultText().isEmpty() ? "" : " Default: " + setting.defaultText() + ".";
        }
    }

    /** Shell completions. */
    static final class Completions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return VmSpec.SETTINGS.all().stream()
                    .map(setting -> setting.name() + "=")
                    .iterator();
        }
    }

    @Override
    ExitCode run(ClusterClient client) {
        Map<String, String> values = SettingArguments.of(assignments);
        String what = values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
        return carryOutChange(
                client,
                "set VM " + name + ": " + what,
                (stub, context) -> stub.setVm(SetVmRequest.newBuilder()
                        .setContext(context)
                        .setVm(name)
                        .putAllValues(values)
                        .build()),
                SetVmResponse::getEffectsList);
    }
}
